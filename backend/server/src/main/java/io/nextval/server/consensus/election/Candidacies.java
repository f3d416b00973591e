package io.nextval.server.consensus.election;

import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedSupplier;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives a thread exclusive access to a replica's term, vote, role and log. Thread-safe; blocks.
 *
 * <p><b>Why the monitor is not enough.</b> Ratis' election thread locks a wrapper instead of the
 * replica. Without the replica's monitor it raises the term, votes for itself and writes both to
 * disk, and it becomes the leader without checking the term again. A concurrent vote could be
 * overwritten, and an election of one term could make the node the leader of another.
 *
 * <p><b>The rule.</b> While a replica is a candidate, only its election thread changes its term,
 * vote or role. Any other thread first stops the election and waits until that thread has ended.
 * The replica stays a candidate meanwhile, so no second election can begin.
 */
public final class Candidacies {
    private final Map<RaftGroupId, Gate> gates = new ConcurrentHashMap<>();

    /** Its monitor admits one thread at a time to a group. It is taken before the replica's. */
    private static final class Gate {
        volatile boolean ending;
    }

    /** Whether a thread is waiting for this replica's election to end. Never blocks. */
    public boolean isEnding(RaftServer.Division member) {
        return gate(member).ending;
    }

    /**
     * Handles a message from the leader of a term, while holding the replica's monitor. Unless the
     * term is outdated, a candidate or an earlier leader becomes a follower first. Ratis would do
     * that itself, but then wait for threads that need the monitor.
     */
    public <T> T asFollower(
            RaftServer.Division member, long term, CheckedSupplier<T, IOException> work)
            throws IOException {
        DivisionInfo info = member.getInfo();
        if (term < info.getCurrentTerm()) {
            synchronized (member) {
                return work.get(); // Ratis refuses the message and changes nothing
            }
        }
        return withoutElection(
                member,
                term,
                () -> {
                    if (info.isLeader() && term > info.getCurrentTerm()) {
                        RatisInternals.becomeFollower(member, term, false, "a later leader");
                        RatisInternals.persistTermAndVote(member);
                    }
                    return work.get();
                });
    }

    /**
     * Ends the replica's candidacy, if it has one, and handles a message while holding its monitor.
     * A message that has become outdated while it waited for the monitor ends no candidacy: during
     * a leadership transfer, that would leave the group without a leader for an election timeout.
     *
     * @param term the message's term
     * @param work must change nothing if that term is outdated
     */
    <T> T withoutElection(
            RaftServer.Division member, long term, CheckedSupplier<T, IOException> work)
            throws IOException {
        Gate gate = gate(member);
        synchronized (gate) {
            try {
                while (true) {
                    CompletableFuture<?> ended;
                    synchronized (member) {
                        boolean outdated = !gate.ending && term < member.getInfo().getCurrentTerm();
                        if (outdated || !member.getInfo().isCandidate()) {
                            gate.ending = false;
                            return work.get();
                        }
                        ended = RatisInternals.stopElection(member);
                        if (ended.isDone()) {
                            RatisInternals.becomeFollower(
                                    member, member.getInfo().getCurrentTerm(), false, "a rival");
                            continue;
                        }
                    }
                    gate.ending = true;
                    ended.join();
                }
            } finally {
                gate.ending = false;
            }
        }
    }

    private Gate gate(RaftServer.Division member) {
        return gates.computeIfAbsent(member.getMemberId().getGroupId(), group -> new Gate());
    }
}

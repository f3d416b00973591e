package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.replication.MemberEntries;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Proposes the configurations of the groups that this node leads. Thread-safe; blocks.
 *
 * <p>A step either adds and removes learners, or changes the role of one node. It begins only after
 * the leader has committed an entry of its own term and the previous configuration. Without that
 * rule, two leaders could start different changes from one configuration, and the results could
 * have disjoint quorums. Every step has a deadline.
 */
final class ConfigurationChanges {
    private static final long COMMIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Function<List<String>, List<RaftPeer>> withAddresses;

    ConfigurationChanges(Function<List<String>, List<RaftPeer>> withAddresses) {
        this.withAddresses = withAddresses;
    }

    /** See {@link RaftNode#change}. */
    void change(RaftServer.Division leader, GroupPeers before, GroupPeers after)
            throws IOException {
        boolean sameVoters = Set.copyOf(before.voters()).equals(Set.copyOf(after.voters()));
        if (!sameVoters && !members(before).equals(members(after))) {
            throw new IllegalArgumentException(
                    "only learners may join or leave, but " + before + " would become " + after);
        }
        long term;
        long index;
        synchronized (leader) {
            if (!leader.getInfo().isLeaderReady()
                    || !GroupPeers.of(leader)
                            .equals(new GroupPeers(before.voters(), before.learners(), true))) {
                throw new IOException(
                        leader.getMemberId() + " is not the leader of a stable " + before);
            }
            term = leader.getInfo().getCurrentTerm();
            index =
                    sameVoters
                            ? MemberEntries.appendLearners(
                                    leader, withAddresses.apply(after.learners()))
                            : MemberEntries.append(leader, withAddresses.apply(after.voters()));
            RatisInternals.notifyAppenders(leader);
        }
        awaitCommit(leader, term, index, after);
    }

    private static Set<String> members(GroupPeers peers) {
        Set<String> members = new HashSet<>(peers.voters());
        members.addAll(peers.learners());
        return members;
    }

    private static void awaitCommit(
            RaftServer.Division leader, long term, long index, GroupPeers after)
            throws IOException {
        long end = System.nanoTime() + COMMIT_NANOS_MAX;
        while (true) {
            boolean committed = leader.getRaftLog().getLastCommittedIndex() >= index;
            boolean sameTerm = leader.getInfo().getCurrentTerm() == term;
            if (committed && sameTerm) {
                return;
            } else if (!sameTerm
                    || !leader.getInfo().isLeader()
                    || System.nanoTime() - end > 0
                    || Thread.currentThread().isInterrupted()) {
                throw new IOException(
                        leader.getMemberId() + " has not committed " + after + " yet");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}

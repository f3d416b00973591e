package io.nextval.server.consensus.replication;

import io.nextval.server.config.StartupException;

import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Asserts those invariants of Raft that one node can check cheaply, and stops the node at a
 * violation. Thread-safe.
 *
 * <ul>
 *   <li>The term and the commit index never decrease, and the log contains the commit index.
 *   <li>The node votes for one candidate in a term.
 *   <li>A leader's match index for a follower never decreases, and is within the leader's log.
 *   <li>A committed entry is never truncated.
 * </ul>
 *
 * <p>Votes and truncations are checked before they take effect, and the rest at each tick.
 */
public final class ReplicaAssertions {
    private final Consumer<StartupException> stop;
    private final Map<RaftGroupId, Position> positions = new HashMap<>();
    private final Map<RaftGroupId, Vote> votes = new HashMap<>();

    /**
     * A replica at one moment.
     *
     * @param lastIndex read after the other indexes, all of which it must reach
     * @param matches by the leader's record of the follower, which each term renews; empty unless
     *     the replica leads
     */
    record Position(long term, long commitIndex, Map<?, Long> matches, long lastIndex) {
        /** What is wrong with this position after the other; empty if nothing. */
        String violation(Position before) {
            if (term < before.term) {
                return "its term went back from " + before.term + " to " + term;
            } else if (commitIndex < before.commitIndex) {
                return "its commit index went back from "
                        + before.commitIndex
                        + " to "
                        + commitIndex;
            } else if (commitIndex > lastIndex) {
                return "its log ends at entry "
                        + lastIndex
                        + ", before the commit index "
                        + commitIndex;
            }
            for (Map.Entry<?, Long> match : matches.entrySet()) {
                Long earlier = before.matches.get(match.getKey());
                if (match.getValue() > lastIndex) {
                    return "a follower's match index "
                            + match.getValue()
                            + " is beyond its last entry "
                            + lastIndex;
                } else if (earlier != null && match.getValue() < earlier) {
                    return "a follower's match index went back from "
                            + earlier
                            + " to "
                            + match.getValue();
                }
            }
            return "";
        }
    }

    private record Vote(long term, ByteString candidate) {}

    ReplicaAssertions(Consumer<StartupException> stop) {
        this.stop = stop;
    }

    /**
     * @param followers what the latest leader on this node knows of its followers
     */
    void check(RaftServer.Division member, Collection<FollowerInfo> followers) {
        RaftLog log = member.getRaftLog();
        long term = member.getInfo().getCurrentTerm();
        long committed = log.getLastCommittedIndex();
        Map<FollowerInfo, Long> matches = new HashMap<>();
        if (member.getInfo().isLeaderReady()) {
            // An earlier term may have left the records of nodes that are no longer followers.
            followers.stream()
                    .filter(f -> member.getRaftConf().getPeer(f.getId()) != null)
                    .forEach(f -> matches.put(f, f.getMatchIndex()));
        }
        long last = Math.max(log.getNextIndex() - 1, log.getSnapshotIndex());
        if (term != member.getInfo().getCurrentTerm()) {
            matches.clear(); // the next leader may have truncated the log
        }
        check(member.getMemberId().getGroupId(), new Position(term, committed, matches, last));
    }

    void check(RaftGroupId group, Position now) {
        Position before;
        synchronized (this) {
            before = positions.put(group, now);
        }
        String violation = now.violation(before == null ? now : before);
        if (!violation.isEmpty()) {
            throw violated(group, violation);
        }
    }

    /** Called before a vote for this request leaves the node, be it its own or a granted one. */
    void voting(RequestVoteRequestProto request) {
        if (request.getPreVote()) {
            return;
        }
        RaftGroupId group =
                RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId());
        Vote vote =
                new Vote(request.getCandidateTerm(), request.getServerRequest().getRequestorId());
        Vote latest;
        synchronized (this) {
            latest =
                    votes.merge(
                            group, vote, (before, now) -> now.term > before.term ? now : before);
        }
        if (latest.term == vote.term && !latest.equals(vote)) {
            throw violated(
                    group,
                    "it would vote for both "
                            + latest.candidate.toStringUtf8()
                            + " and "
                            + vote.candidate.toStringUtf8()
                            + " in term "
                            + vote.term);
        }
    }

    /** Called before the entries from this index on are removed from the disk. */
    public void truncating(RaftServer.Division member, long index) {
        long committed = member.getRaftLog().getLastCommittedIndex();
        if (index <= committed) {
            throw violated(
                    member.getMemberId().getGroupId(),
                    "its log would be truncated at entry "
                            + index
                            + ", but is committed up to "
                            + committed);
        }
    }

    private IllegalStateException violated(RaftGroupId group, String what) {
        String text =
                "this node's replica of " + group + " has violated an invariant of Raft: " + what;
        stop.accept(
                new StartupException(
                        StartupException.EXIT_DATA,
                        text
                                + ". This is a bug in Nextval or a hardware fault; keep the data directory, report it, and replace this node"));
        return new IllegalStateException(text);
    }
}

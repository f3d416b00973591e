package io.nextval.server.consensus.replication;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the log of a node that gains or loses its vote from getting ahead of the other voters'. One
 * {@link PipelinedAppender} calls it, under its lock.
 *
 * <p>During such a change, an election may need that node's vote, but Ratis 3.3.0 does not let it
 * campaign. If the leader is lost while that node has the longest log, it refuses every candidate,
 * and the group has no leader until the old one returns. So it gets each entry only after the
 * voters of both configurations have it. Delaying entries cannot affect safety.
 *
 * <p>A voter that is down or far behind is not waited for, provided that the nodes which respond
 * can complete the change. Otherwise sending would gain nothing.
 */
final class RoleChangeGate {
    /** Two heartbeats. Less than the next, so that nodes that are lost together count as such. */
    private static final long RESPONDING_MILLIS_MAX = 600;

    private static final long DOWN_MILLIS_MIN = 1_000;
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final RaftServer.Division leader;
    private final RaftPeerId follower;
    private final Map<RaftPeerId, FollowerInfo> followers;

    private long configurationIndex = Long.MIN_VALUE;
    private List<RaftPeerId> voters = List.of();

    /** Empty unless the configuration is joint. */
    private List<RaftPeerId> oldVoters = List.of();

    private long sinceNanos;

    /**
     * @param followers a live view of what the leader knows of all its followers
     */
    RoleChangeGate(
            RaftServer.Division leader,
            RaftPeerId follower,
            Map<RaftPeerId, FollowerInfo> followers) {
        this.leader = leader;
        this.follower = follower;
        this.followers = followers;
    }

    /** The index of the last entry that the follower may get now. */
    long lastIndexToSend() {
        RaftConfiguration now = leader.getRaftConf();
        if (now.getLogEntryIndex() != configurationIndex) {
            configurationIndex = now.getLogEntryIndex();
            voters = ids(now.getCurrentPeers());
            oldVoters = ids(now.getPreviousPeers());
            sinceNanos = System.nanoTime();
        }
        if (oldVoters.isEmpty()) {
            // Voters that lack the change's last entry still need the vote of a demoted node.
            boolean complete = configurationIndex <= leader.getRaftLog().getLastCommittedIndex();
            return complete || voters.contains(follower)
                    ? Long.MAX_VALUE
                    : RaftLog.INVALID_LOG_INDEX;
        }
        return voters.contains(follower) == oldVoters.contains(follower)
                ? Long.MAX_VALUE
                : lastIndexOfContinuingVoters();
    }

    private long lastIndexOfContinuingVoters() {
        boolean canComplete = quorumResponds(voters) && quorumResponds(oldVoters);
        if (canComplete && System.nanoTime() - sinceNanos > WAIT_NANOS_MAX) {
            return Long.MAX_VALUE;
        }
        return voters.stream()
                .filter(voter -> oldVoters.contains(voter) && !voter.equals(leader.getId()))
                .filter(voter -> !canComplete || silenceMillis(voter) < DOWN_MILLIS_MIN)
                .mapToLong(this::matchIndex)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private boolean quorumResponds(List<RaftPeerId> of) {
        long responding =
                of.stream().filter(voter -> silenceMillis(voter) < RESPONDING_MILLIS_MAX).count();
        return responding * 2 > of.size();
    }

    private long silenceMillis(RaftPeerId voter) {
        if (voter.equals(leader.getId())) {
            return 0;
        }
        FollowerInfo known = followers.get(voter);
        return known == null ? Long.MAX_VALUE : known.getLastRpcResponseTime().elapsedTimeMs();
    }

    private long matchIndex(RaftPeerId voter) {
        FollowerInfo known = followers.get(voter);
        return known == null ? RaftLog.INVALID_LOG_INDEX : known.getMatchIndex();
    }

    private static List<RaftPeerId> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(RaftPeer::getId).toList();
    }
}

package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.election.StepDown;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Monitors the flush index of each log for {@link DiskWatch}, and makes a leader with a stalled
 * disk step down. Ratis commits no entry before the leader has flushed it, yet keeps sending
 * heartbeats, so the group would stall for as long as the disk does. Runs on the event loop of the
 * Raft port.
 *
 * <p><b>Only if it may help.</b> The leader steps down when another voter has had entries on disk
 * for half a second that it has not flushed itself. It must not wait for a quorum of such voters:
 * one may be cut off from the leader alone, and the others refuse to vote while they hear the
 * leader. The leader stays if the other voters are too few for a quorum, and so do all leaders when
 * all disks hang: they continue as soon as the disks do, without an election. A voter whose own
 * disk is overdue does not count. It can be ahead by chance, because one of its fsyncs covered two
 * entries, but it could not win an election. Staying the leader cannot affect safety.
 *
 * <p><b>A flushed log can stall too.</b> Ratis calls fsync while it applies a configuration entry,
 * and every term begins with one. A leader that hangs there may never get another entry, so no
 * voter can overtake it. It steps down if another voter responds, which one with a stalled disk
 * does not. That is weaker evidence, so the leader waits longer: disks that are all slow must not
 * depose each new leader in turn.
 */
final class StalledLogs {
    private static final Logger LOG = LoggerFactory.getLogger(StalledLogs.class);

    private static final int OVERTAKEN_TICKS_MIN = 5;
    private static final int UNAPPLIED_TICKS_MIN = 25;

    /** Two heartbeats. */
    private static final long RESPONDING_MILLIS_MAX = 600;

    /** A node whose disk is overdue refuses calls again after 1.6 s at the latest. */
    private static final long OVERDUE_MILLIS_MAX = 2_000;

    private final RaftServer server;
    private final DiskWatch disk;
    private final StepDown stepDown;
    private final Map<RaftGroupId, Progress> groups = new HashMap<>();

    /** What the latest leader on this node knows of its followers. */
    private final Map<RaftGroupId, Map<RaftPeerId, FollowerInfo>> followers =
            new ConcurrentHashMap<>();

    /** When each peer last refused a call because its disk was stalled. */
    private final Map<RaftPeerId, Timestamp> refusals = new ConcurrentHashMap<>();

    private static final class Progress {
        private long flushed = RaftLog.INVALID_LOG_INDEX;
        private int waitingTicks;
        private int overtakenTicks;
        private long applied = RaftLog.INVALID_LOG_INDEX;
        private int unappliedTicks;
    }

    StalledLogs(RaftServer server, DiskWatch disk, StepDown stepDown) {
        this.server = server;
        this.disk = disk;
        this.stepDown = stepDown;
    }

    void opened(RaftGroupId group) {
        groups.put(group, new Progress());
    }

    /** What this node knows of a group's followers. Each appender adds its own. Thread-safe. */
    Map<RaftPeerId, FollowerInfo> followers(RaftGroupId group) {
        return followers.computeIfAbsent(group, id -> new ConcurrentHashMap<>());
    }

    /** The last entry that a follower of this leader has on disk. Thread-safe. */
    long matchIndex(RaftGroupId group, RaftPeerId peer) {
        FollowerInfo follower = followers.getOrDefault(group, Map.of()).get(peer);
        return follower == null ? RaftLog.INVALID_LOG_INDEX : follower.getMatchIndex();
    }

    /** Records that a peer refused a call because its disk is stalled. Thread-safe. */
    void refusedBy(RaftPeerId peer) {
        refusals.put(peer, Timestamp.currentTime());
    }

    void tick() {
        int waitingTicks = 0;
        boolean flushed = false;
        boolean replicated = false;
        for (Map.Entry<RaftGroupId, Progress> group : groups.entrySet()) {
            try {
                RaftServer.Division member = server.getDivision(group.getKey());
                if (member.getInfo().isAlive()) {
                    flushed |= checkFlushing(member, group.getValue());
                    checkApplying(member, group.getValue());
                    waitingTicks = Math.max(waitingTicks, group.getValue().waitingTicks);
                    replicated |= member.getRaftConf().getCurrentPeers().size() > 1;
                }
            } catch (IOException | IllegalStateException e) {
                LOG.debug("{}: the group is closing", group.getKey(), e);
            }
        }
        disk.logs(waitingTicks, flushed, replicated);
    }

    /** Returns whether the log has flushed entries since the last tick. */
    private boolean checkFlushing(RaftServer.Division member, Progress progress) {
        RaftLog log = member.getRaftLog();
        long flushed = log.getFlushIndex();
        boolean moved = flushed != progress.flushed;
        progress.flushed = flushed;
        if (moved || flushed >= log.getNextIndex() - 1) {
            progress.waitingTicks = 0;
            progress.overtakenTicks = 0;
            return moved;
        }
        progress.waitingTicks++;
        List<RaftPeer> ahead =
                otherVoters(member, voter -> voter.getMatchIndex() > flushed && !overdue(voter));
        progress.overtakenTicks = ahead.isEmpty() ? 0 : progress.overtakenTicks + 1;
        if (progress.overtakenTicks >= OVERTAKEN_TICKS_MIN && disk.stalled()) {
            progress.overtakenTicks = 0;
            stepDown(member, ahead);
        }
        return false;
    }

    private void checkApplying(RaftServer.Division member, Progress progress) {
        long applied = member.getInfo().getLastAppliedIndex();
        boolean stuck =
                applied == progress.applied
                        && applied < member.getRaftLog().getLastCommittedIndex();
        progress.applied = applied;
        progress.unappliedTicks = stuck ? progress.unappliedTicks + 1 : 0;
        if (progress.unappliedTicks >= UNAPPLIED_TICKS_MIN && disk.stalled()) {
            List<RaftPeer> responding = otherVoters(member, StalledLogs::responds);
            if (!responding.isEmpty()) {
                progress.unappliedTicks = 0;
                stepDown(member, responding);
            }
        }
    }

    private boolean overdue(FollowerInfo follower) {
        Timestamp refused = refusals.get(follower.getId());
        return refused != null && refused.elapsedTimeMs() < OVERDUE_MILLIS_MAX;
    }

    private static boolean responds(FollowerInfo follower) {
        return follower.getLastRpcResponseTime().elapsedTimeMs() < RESPONDING_MILLIS_MAX;
    }

    private void stepDown(RaftServer.Division member, List<RaftPeer> healthy) {
        // A successor skips the pre-vote. If it reaches no quorum, it only delays the others.
        boolean quorum = healthy.size() * 2 > member.getRaftConf().getCurrentPeers().size();
        stepDown.begin(
                member.getMemberId().getGroupId(),
                "an fsync is overdue",
                quorum ? healthy : List.of());
    }

    /**
     * The other voters that meet a condition; none if this node is not the leader, or if every
     * quorum needs it.
     */
    private List<RaftPeer> otherVoters(
            RaftServer.Division member, Predicate<FollowerInfo> condition) {
        if (!member.getInfo().isLeader()) {
            return List.of();
        }
        Map<RaftPeerId, FollowerInfo> known =
                followers.getOrDefault(member.getMemberId().getGroupId(), Map.of());
        Collection<RaftPeer> voters = member.getRaftConf().getCurrentPeers();
        List<RaftPeer> matching = new ArrayList<>();
        for (RaftPeer voter : voters) {
            FollowerInfo follower = known.get(voter.getId());
            if (follower != null && condition.test(follower)) {
                matching.add(voter);
            }
        }
        long others = voters.stream().filter(v -> !v.getId().equals(member.getId())).count();
        return others * 2 > voters.size() ? matching : List.of();
    }
}

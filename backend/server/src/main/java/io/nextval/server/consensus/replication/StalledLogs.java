package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.election.StepDown;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Follows the flush index of each log for {@link DiskWatch}, and makes a leader with a stalled disk
 * step down. Ratis commits no entry before the leader has flushed it, yet keeps sending heartbeats,
 * so the group would stand still for as long as the disk does. The event loop of the Raft port
 * only.
 *
 * <p><b>Only if it may help.</b> The leader steps down when another voter has had entries on disk
 * for half a second that it has not flushed itself. It must not wait for a quorum of such voters:
 * one may be cut off from the leader alone, and the others refuse to vote while they hear the
 * leader. The leader stays if the other voters are too few for a quorum, and so do all leaders when
 * all disks hang: they continue as soon as the disks do, without an election.
 */
final class StalledLogs {
    private static final Logger LOG = LoggerFactory.getLogger(StalledLogs.class);

    private static final int OVERTAKEN_LOOKS_MIN = 5;

    private final RaftServer server;
    private final DiskWatch disk;
    private final StepDown stepDown;
    private final Map<RaftGroupId, Progress> groups = new HashMap<>();

    /** What the latest leader on this node knows of its followers. */
    private final Map<RaftGroupId, Map<RaftPeerId, FollowerInfo>> followers =
            new ConcurrentHashMap<>();

    private static final class Progress {
        private long flushed = RaftLog.INVALID_LOG_INDEX;
        private int waitingLooks;
        private int overtakenLooks;
    }

    StalledLogs(RaftServer server, DiskWatch disk, StepDown stepDown) {
        this.server = server;
        this.disk = disk;
        this.stepDown = stepDown;
    }

    void opened(RaftGroupId group) {
        groups.put(group, new Progress());
    }

    /** What this node knows of a group's followers. Each appender adds its own. Any thread. */
    Map<RaftPeerId, FollowerInfo> followers(RaftGroupId group) {
        return followers.computeIfAbsent(group, id -> new ConcurrentHashMap<>());
    }

    /** The last entry that a follower of this leader has on disk. Any thread. */
    long matchIndex(RaftGroupId group, RaftPeerId peer) {
        FollowerInfo follower = followers.getOrDefault(group, Map.of()).get(peer);
        return follower == null ? RaftLog.INVALID_LOG_INDEX : follower.getMatchIndex();
    }

    void tick() {
        int waitingLooks = 0;
        boolean flushed = false;
        boolean replicated = false;
        for (Map.Entry<RaftGroupId, Progress> group : groups.entrySet()) {
            try {
                RaftServer.Division member = server.getDivision(group.getKey());
                if (member.getInfo().isAlive()) {
                    flushed |= tick(member, group.getValue());
                    waitingLooks = Math.max(waitingLooks, group.getValue().waitingLooks);
                    replicated |= member.getRaftConf().getCurrentPeers().size() > 1;
                }
            } catch (IOException | IllegalStateException e) {
                LOG.debug("{}: the group is closing", group.getKey(), e);
            }
        }
        disk.logs(waitingLooks, flushed, replicated);
    }

    /** Returns whether the log has flushed entries since the last look. */
    private boolean tick(RaftServer.Division member, Progress progress) {
        RaftLog log = member.getRaftLog();
        long flushed = log.getFlushIndex();
        boolean moved = flushed != progress.flushed;
        progress.flushed = flushed;
        if (moved || flushed >= log.getNextIndex() - 1) {
            progress.waitingLooks = 0;
            progress.overtakenLooks = 0;
            return moved;
        }
        progress.waitingLooks++;
        List<RaftPeer> ahead = votersAhead(member, flushed);
        progress.overtakenLooks = ahead.isEmpty() ? 0 : progress.overtakenLooks + 1;
        if (progress.overtakenLooks >= OVERTAKEN_LOOKS_MIN && disk.stalled()) {
            progress.overtakenLooks = 0;
            // A successor skips the pre-vote. If it reaches no quorum, it only delays the others.
            boolean quorum = ahead.size() * 2 > member.getRaftConf().getCurrentPeers().size();
            stepDown.begin(
                    member.getMemberId().getGroupId(),
                    "an fsync is overdue",
                    quorum ? ahead : List.of());
        }
        return false;
    }

    /** The voters that have more on disk than this leader; none if every quorum needs it. */
    private List<RaftPeer> votersAhead(RaftServer.Division member, long flushed) {
        if (!member.getInfo().isLeader()) {
            return List.of();
        }
        Map<RaftPeerId, FollowerInfo> known =
                followers.getOrDefault(member.getMemberId().getGroupId(), Map.of());
        Collection<RaftPeer> voters = member.getRaftConf().getCurrentPeers();
        List<RaftPeer> ahead = new ArrayList<>();
        for (RaftPeer voter : voters) {
            FollowerInfo follower = known.get(voter.getId());
            if (follower != null && follower.getMatchIndex() > flushed) {
                ahead.add(voter);
            }
        }
        long others = voters.stream().filter(v -> !v.getId().equals(member.getId())).count();
        return others * 2 > voters.size() ? ahead : List.of();
    }
}

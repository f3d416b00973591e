package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.election.StepDown;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes a leader step down if it commits nothing although a quorum answers. Its heartbeats would
 * keep every other voter from campaigning, whatever the cause of the stall. Stepping down cannot
 * affect safety. Runs on the event loop of the Raft port.
 *
 * <p>A voter that is catching up counts as progress, because a new leader would have to start that
 * again. A leader that has not fsynced the entry itself is left to {@link StalledLogs}, and one
 * whose voters do not answer to {@code CheckQuorum}.
 */
final class StalledCommits {
    private static final Logger LOG = LoggerFactory.getLogger(StalledCommits.class);

    /** Five seconds: longer than a lost request takes to time out and be sent again. */
    private static final int TICKS_MAX = 50;

    private final RaftServer server;
    private final StalledLogs logs;
    private final StepDown stepDown;
    private final Map<RaftGroupId, Stall> groups = new ConcurrentHashMap<>();

    private static final class Stall {
        final AtomicLong chunks = new AtomicLong();
        long progress;
        int ticks;
    }

    StalledCommits(RaftServer server, StalledLogs logs, StepDown stepDown) {
        this.server = server;
        this.logs = logs;
        this.stepDown = stepDown;
    }

    void opened(RaftGroupId group) {
        groups.put(group, new Stall());
    }

    /** Records that a follower has accepted a part of a snapshot. Thread-safe. */
    void sentChunk(RaftServer.Division leader, RaftPeerId follower) {
        Stall stall = groups.get(leader.getMemberId().getGroupId());
        if (stall != null && leader.getRaftConf().getPeer(follower) != null) {
            stall.chunks.incrementAndGet();
        }
    }

    void tick() {
        groups.forEach(
                (group, stall) -> {
                    try {
                        tick(server.getDivision(group), stall);
                    } catch (IOException e) {
                        LOG.debug("{}: the group is closing", group, e);
                    }
                });
    }

    private void tick(RaftServer.Division member, Stall stall) {
        RaftGroupId group = member.getMemberId().getGroupId();
        long next = member.getRaftLog().getLastCommittedIndex() + 1;
        if (!member.getInfo().isLeader() || member.getRaftLog().getFlushIndex() < next) {
            stall.ticks = 0;
            return;
        }
        long progress = next + stall.chunks.get();
        for (RaftPeer voter : member.getRaftConf().getCurrentPeers()) {
            progress += Math.min(logs.matchIndex(group, voter.getId()), next);
        }
        stall.ticks = progress == stall.progress ? stall.ticks + 1 : 0;
        stall.progress = progress;
        if (stall.ticks >= TICKS_MAX) {
            stall.ticks = 0;
            LOG.warn("{}: entry {} is not committed, although a quorum answers", group, next);
            stepDown.begin(group, "nothing is committed", List.of());
        }
    }
}

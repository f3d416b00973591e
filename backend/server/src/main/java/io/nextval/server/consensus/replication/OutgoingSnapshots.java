package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.transport.RaftTiming;
import io.nextval.server.security.tls.LogRateLimiter;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Sends a leader's snapshot to one follower, chunk by chunk. Used by the appender's own thread. */
final class OutgoingSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(OutgoingSnapshots.class);

    /** Each attempt reads the snapshot, and new entries wake the thread all the time. */
    private static final long SNAPSHOT_RETRY_NANOS =
            TimeUnit.MILLISECONDS.toNanos(RaftTiming.millis(500));

    private final LogRateLimiter gate = new LogRateLimiter();
    private final LogAppender appender;
    private final StalledCommits commits;
    private final LongConsumer installed;
    private long snapshotNotBefore = System.nanoTime();

    /**
     * @param installed receives the index of each snapshot that the follower has acknowledged
     */
    OutgoingSnapshots(LogAppender appender, StalledCommits commits, LongConsumer installed) {
        this.appender = appender;
        this.commits = commits;
        this.installed = installed;
    }

    /** Blocks until the follower has answered. Does nothing shortly after a failure. */
    void send(SnapshotInfo snapshot) throws IOException {
        if (System.nanoTime() - snapshotNotBefore < 0) {
            return;
        }
        LOG.atLevel(gate.opens("sending") ? Level.INFO : Level.DEBUG)
                .log(
                        "{}: the follower needs entry {}, which the log does not have; sending {}",
                        appender,
                        appender.getFollower().getNextIndex(),
                        snapshot);
        @Nullable InstallSnapshotReplyProto reply = null;
        try {
            for (InstallSnapshotRequestProto chunk :
                    appender.newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot)) {
                if (!appender.isRunning()) {
                    return;
                }
                appender.getFollower().updateLastRpcSendTime(false);
                reply = appender.getServerRpc().installSnapshot(withCommittedConfiguration(chunk));
                appender.getFollower().updateLastRpcResponseTime();
                if (!reply.getServerReply().getSuccess()) {
                    break;
                }
                commits.sentChunk(appender.getServer(), appender.getFollowerId());
            }
        } catch (IOException | RuntimeException e) {
            snapshotNotBefore = System.nanoTime() + SNAPSHOT_RETRY_NANOS;
            LOG.atLevel(gate.opens("snapshot") ? Level.WARN : Level.DEBUG)
                    .log("{}: cannot send the snapshot; retrying: {}", appender, e.toString());
            return;
        }
        if (reply != null) {
            onSnapshotReply(reply, snapshot);
        }
    }

    /** Ratis attaches the latest configuration, which a later leader may discard. */
    private InstallSnapshotRequestProto withCommittedConfiguration(
            InstallSnapshotRequestProto chunk) throws IOException {
        LogEntryProto committed = ReceivedConfiguration.saved(appender.getServer());
        if (committed == null) {
            throw new IOException("the Raft configuration file is missing");
        }
        return chunk.toBuilder().setLastRaftConfigurationLogEntryProto(committed).build();
    }

    private void onSnapshotReply(InstallSnapshotReplyProto reply, SnapshotInfo snapshot) {
        switch (reply.getResult()) {
            case SUCCESS, ALREADY_INSTALLED -> {
                // A follower that already has the snapshot, because its last reply was lost, does
                // not report the index.
                long index = snapshot.getTermIndex().getIndex();
                installed.accept(index);
                LOG.info("{}: the follower has the snapshot up to entry {}", appender, index);
            }

            case NOT_LEADER -> appender.onFollowerTerm(reply.getTerm());
            default -> LOG.info("{}: snapshot: {}", appender, reply.getResult());
        }
    }
}

package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.storage.SnapshotPolicy;
import io.nextval.server.consensus.transport.RaftTiming;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * The configuration of Ratis. {@code docs/internals/ratis-settings.md} gives the reason for each
 * setting that differs from Ratis' default.
 */
final class RaftSettings {

    private RaftSettings() {}

    /**
     * The properties of a server that stores its groups in this directory.
     *
     * @param single whether this is the only node, so that no other can be a candidate
     */
    static RaftProperties server(Path storage, boolean single) {
        RaftProperties p = storedIn(storage);
        RaftConfigKeys.Rpc.setType(p, new PeerRpcType());
        elections(p, single);
        log(p);
        snapshots(p);
        threads(p);
        return p;
    }

    /** Ratis' own setter stores text, which it splits at commas and searches for variables. */
    private static RaftProperties storedIn(Path storage) {
        List<File> directories = List.of(storage.toFile().getAbsoluteFile());
        return new RaftProperties() {
            @Override
            public List<File> getFiles(String name, List<File> defaultValue) {
                return name.equals(RaftServerConfigKeys.STORAGE_DIR_KEY)
                        ? directories
                        : super.getFiles(name, defaultValue);
            }
        };
    }

    /**
     * Sets the election timeout of a group that has had no leader since this node opened it. Ratis
     * reads it at each election, and also waits only this long for the votes. So the value for a
     * single node is too short once that node has peers.
     */
    static void firstElection(RaftProperties p, boolean single) {
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, scaled(single ? 20 : 600));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, scaled(single ? 10 : 200));
    }

    private static void elections(RaftProperties p, boolean single) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, scaled(2_000));
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, scaled(3_000));
        firstElection(p, single);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, scaled(2_000));

        RaftServerConfigKeys.setCloseThreshold(p, TimeDuration.ONE_DAY);
        RaftServerConfigKeys.RetryCache.setExpiryTime(p, millis(5_000));
    }

    private static void log(RaftProperties p) {
        SizeInBytes entryMax = SizeInBytes.valueOf("1MB");
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(p, false);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
        RaftServerConfigKeys.Log.setWriteBufferSize(
                p, SizeInBytes.valueOf(entryMax.getSizeInt() + 8));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, entryMax);

        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(p, TimeDuration.ZERO);
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(p, true);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(p, entryMax);
        RaftServerConfigKeys.Log.setPreallocatedSize(p, SizeInBytes.valueOf("512KB"));
        RaftServerConfigKeys.Log.setSegmentSizeMax(p, SizeInBytes.valueOf("512KB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(p, 8);
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(p, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(p, false);
        RaftServerConfigKeys.Log.setPurgeGap(p, 1);
    }

    /** The number of entries that forces a snapshot; null if {@link SnapshotPolicy} decides. */
    static @Nullable Long snapshotThreshold() {
        return Long.getLong("nextval.raft.snapshotThreshold");
    }

    private static void snapshots(RaftProperties p) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
                p, Objects.requireNonNullElse(snapshotThreshold(), Long.MAX_VALUE));
        RaftServerConfigKeys.Snapshot.setCreationGap(p, 1);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(p, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(p, SnapshotPolicy.SNAPSHOTS_KEPT);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(p, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(
                p, Long.getLong("nextval.raft.logPreserve", 10_000));
    }

    private static void threads(RaftProperties p) {
        RaftServerConfigKeys.ThreadPool.setServerCached(p, false);
        RaftServerConfigKeys.ThreadPool.setServerSize(p, 4);
        RaftServerConfigKeys.ThreadPool.setClientCached(p, false);
        RaftServerConfigKeys.ThreadPool.setClientSize(p, 4);
    }

    private static TimeDuration scaled(long millis) {
        return millis(RaftTiming.millis(millis));
    }

    private static TimeDuration millis(long n) {
        return TimeDuration.valueOf(n, java.util.concurrent.TimeUnit.MILLISECONDS);
    }
}

package io.nextval.server.consensus.raft;

import io.nextval.server.monitoring.instruments.DurationHistogram;

import java.util.function.LongSupplier;

/**
 * When the latest entries of one group's log were on this node's disk, and when a majority had
 * them. Ratis' threads tell, see {@link RatisTimers}; the thread that applies the log asks.
 */
final class LogTimes {
    private final DurationHistogram syncs;
    private final LongSupplier lastCommitted;
    private final Progress onDisk = new Progress();
    private final Progress committed = new Progress();
    private long syncing;

    /**
     * @param syncs where the time is counted that it takes to force the log to the disk
     * @param lastCommitted the last entry that this node knows to be committed
     */
    LogTimes(DurationHistogram syncs, LongSupplier lastCommitted) {
        this.syncs = syncs;
        this.lastCommitted = lastCommitted;
    }

    /** The log is about to be forced to the disk up to this entry. The log's thread. */
    void syncing(long entry) {
        syncing = entry;
    }

    /** That is done; returns how long it took. The log's thread. */
    long synced(long fromNanos, long nowNanos) {
        syncs.add(nowNanos - fromNanos);
        onDisk.passed(syncing, nowNanos);
        return nowNanos - fromNanos;
    }

    /** This node leads, and one more entry is committed. The leader's thread. */
    void committed(long nowNanos) {
        committed.passed(lastCommitted.getAsLong(), nowNanos);
    }

    /** When the entry was on this node's disk, or {@code otherwise} if that is not known here. */
    long onDisk(long entry, long otherwise) {
        return onDisk.when(entry, otherwise);
    }

    /** When a majority had the entry, or {@code otherwise} if that is not known here. */
    long committed(long entry, long otherwise) {
        return committed.when(entry, otherwise);
    }
}

package io.nextval.server.consensus.timing;

import io.nextval.server.instruments.DurationHistogram;

import java.util.function.LongSupplier;

/**
 * Records when the latest entries of a group's log were fsynced on this node, and when they were
 * committed. Ratis' threads write the times, see {@link RatisTimers}; the apply thread reads them.
 */
public final class LogTimes {
    private final DurationHistogram syncs;
    private final LongSupplier lastCommitted;
    private final Progress onDisk = new Progress();
    private final Progress committed = new Progress();
    private long syncing;

    /**
     * @param syncs receives the duration of each fsync of the log
     * @param lastCommitted the last entry that this node knows to be committed
     */
    public LogTimes(DurationHistogram syncs, LongSupplier lastCommitted) {
        this.syncs = syncs;
        this.lastCommitted = lastCommitted;
    }

    /** Called by the log's worker thread before it fsyncs the log up to this entry. */
    public void syncing(long entry) {
        syncing = entry;
    }

    /** Called by the log's worker thread after the fsync. Returns its duration in nanoseconds. */
    long synced(long fromNanos, long nowNanos) {
        syncs.add(nowNanos - fromNanos);
        onDisk.passed(syncing, nowNanos);
        return nowNanos - fromNanos;
    }

    /** Called by the leader's thread for each entry that it commits. */
    void committed(long nowNanos) {
        committed.passed(lastCommitted.getAsLong(), nowNanos);
    }

    /** When the entry was fsynced on this node, or {@code otherwise} if that is not known. */
    public long onDisk(long entry, long otherwise) {
        return onDisk.when(entry, otherwise);
    }

    /** When the entry was committed, or {@code otherwise} if that is not known. */
    public long committed(long entry, long otherwise) {
        return committed.when(entry, otherwise);
    }
}

package io.nextval.server.instruments;

import java.util.concurrent.atomic.LongAdder;

/** A node's metrics for one group, since the node started. Thread-safe. */
public final class GroupMeters {
    private final int group;
    private final LongAdder numbers = new LongAdder();
    private final LongAdder blockNumbers = new LongAdder();
    private final LongAdder commands = new LongAdder();
    private final LongAdder leaderChanges = new LongAdder();
    private final LongAdder snapshotFailures = new LongAdder();
    private final SizeHistogram batches = new SizeHistogram();
    private final DurationHistogram commits = new DurationHistogram();
    private final DurationHistogram syncs = new DurationHistogram();
    private volatile Snapshots snapshots = new Snapshots(0, 0, 0, 0);

    /**
     * The snapshots that this node has saved.
     *
     * @param count the number of snapshots
     * @param bytes the size of the last one
     * @param pauseNanos how long the last one blocked the log
     * @param nanos how long the last one took to reach the disk, including the pause
     */
    public record Snapshots(long count, long bytes, long pauseNanos, long nanos) {}

    public GroupMeters(int group) {
        this.group = group;
    }

    /** The group's number, 0 for the catalog. */
    public int group() {
        return group;
    }

    /** Counts numbers that this node issued through the log as the group's leader. */
    public void handedOut(long count) {
        numbers.add(count);
    }

    /** How many numbers this node issued as the group's leader. */
    public long numbers() {
        return numbers.sum() + blockNumbers.sum();
    }

    /** Counts numbers that this node served from a block, without the log. */
    public void servedFromBlock(long count) {
        blockNumbers.add(count);
    }

    /** How many of the {@link #numbers} came from its blocks. */
    public long blockNumbers() {
        return blockNumbers.sum();
    }

    /**
     * Counts the commands of an applied entry, in any role, and the draws that its takes report.
     */
    public void applied(int count) {
        commands.add(count);
    }

    /** How many commands this node has applied. */
    public long commands() {
        return commands.sum();
    }

    /** Counts a leader change, including the recovery from having no leader. */
    public void leaderChanged() {
        leaderChanges.increment();
    }

    public long leaderChanges() {
        return leaderChanges.sum();
    }

    /** The calls per log entry that this node proposed as leader. */
    public SizeHistogram batches() {
        return batches;
    }

    /** The latency from proposing an entry as leader to applying it. */
    public DurationHistogram commits() {
        return commits;
    }

    /** The fsync latency of this node's log. */
    public DurationHistogram syncs() {
        return syncs;
    }

    /** Records a saved snapshot. Called by one thread at a time. */
    public void saved(long bytes, long pauseNanos, long nanos) {
        snapshots = new Snapshots(snapshots.count() + 1, bytes, pauseNanos, nanos);
    }

    /** Counts a snapshot that could not be saved. */
    public void snapshotFailed() {
        snapshotFailures.increment();
    }

    public long snapshotFailures() {
        return snapshotFailures.sum();
    }

    public Snapshots snapshots() {
        return snapshots;
    }
}

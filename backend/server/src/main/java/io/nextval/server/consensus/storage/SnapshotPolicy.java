package io.nextval.server.consensus.storage;

/**
 * Decides when a group writes a snapshot. A pure function.
 *
 * <p>A snapshot rewrites the whole state, so it is due only when the log since the last one weighs
 * a sixteenth of that snapshot. The snapshots then add at most 16 times its weight to each entry,
 * however large the state is. The same share bounds the log on disk, its index in the heap, and the
 * replay at a restart, which grow further only while the next snapshot is being written.
 *
 * <p>Some entries, such as keyed draws, are long but quick to apply. At full load, their snapshots
 * would cost more than the entries themselves, and save a restart almost nothing. So a log that has
 * taken only a moment to apply may grow to the size of the snapshot.
 */
public final class SnapshotPolicy {
    /** How many snapshots a group keeps. */
    public static final int SNAPSHOTS_KEPT = 2;

    /** The least weight of an entry: replaying and indexing it have a fixed cost. */
    static final int ENTRY_BYTES = 200;

    private static final int SHARE = 16;

    /** A log that was applied in less than this may grow to the size of the snapshot. */
    private static final long QUICK_NANOS = 600_000_000;

    /** 10,000 short entries, which a restart replays in about 0.3 seconds. */
    private static final long BUSY_LOG_BYTES = 10_000L * ENTRY_BYTES;

    /** Writing a snapshot of this size costs no more than the fsyncs of a few entries. */
    private static final long SMALL_SNAPSHOT_BYTES = 16 << 10;

    private SnapshotPolicy() {}

    /**
     * Whether to write a snapshot now.
     *
     * @param entries the number of log entries since the last snapshot
     * @param logBytes their total length
     * @param applyNanos how long it took to apply them
     * @param snapshotBytes the size of the last snapshot; 0 if there is none
     * @param periodic true when the timer asks, which also compacts a short log; false after an
     *     entry
     */
    public static boolean isDue(
            long entries, long logBytes, long applyNanos, long snapshotBytes, boolean periodic) {
        long weight = Math.max(entries * ENTRY_BYTES, logBytes);
        int share = !periodic && applyNanos < QUICK_NANOS ? 1 : SHARE;
        boolean fairShare = weight >= snapshotBytes / share;
        return periodic
                ? entries > 0 && (fairShare || snapshotBytes <= SMALL_SNAPSHOT_BYTES)
                : fairShare && weight >= BUSY_LOG_BYTES;
    }
}

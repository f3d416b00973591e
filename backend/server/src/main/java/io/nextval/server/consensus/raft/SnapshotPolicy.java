package io.nextval.server.consensus.raft;

/**
 * Decides when a group writes a snapshot. A pure function.
 *
 * <p>A snapshot rewrites the whole state, so it is due only when the log since the last one weighs
 * a sixteenth of that snapshot. The snapshots then add at most 16 times its weight to each entry,
 * however large the state is. The same share bounds the log on disk, its index in the heap, and the
 * replay at a restart.
 */
public final class SnapshotPolicy {
    /** The least weight of an entry: replaying and indexing it have a fixed cost. */
    static final int ENTRY_BYTES = 200;

    private static final int SHARE = 16;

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
     * @param snapshotBytes the size of the last snapshot; 0 if there is none
     * @param periodic true when the timer asks, which also compacts a short log; false after an
     *     entry
     */
    public static boolean isDue(long entries, long logBytes, long snapshotBytes, boolean periodic) {
        long weight = Math.max(entries * ENTRY_BYTES, logBytes);
        boolean fairShare = weight >= snapshotBytes / SHARE;
        return periodic
                ? entries > 0 && (fairShare || snapshotBytes <= SMALL_SNAPSHOT_BYTES)
                : fairShare && weight >= BUSY_LOG_BYTES;
    }
}

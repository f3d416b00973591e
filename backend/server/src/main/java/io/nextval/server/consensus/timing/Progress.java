package io.nextval.server.consensus.timing;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Records when the latest entries of a log completed one stage, such as fsync or commit. Entries
 * complete a stage in order. One thread writes, and any number of threads may read.
 */
final class Progress {
    /** Far more records than are added while one entry is in flight. */
    private static final int KEPT = 16;

    private final AtomicLongArray entries = new AtomicLongArray(KEPT);
    private final AtomicLongArray nanos = new AtomicLongArray(KEPT);
    private int next;

    /** Records that all entries up to this one have now completed the stage. */
    void passed(long entry, long nowNanos) {
        nanos.set(next, nowNanos);
        entries.set(next, entry);
        next = (next + 1) % KEPT;
    }

    /** When this entry completed the stage; {@code otherwise} if there is no record of that. */
    long when(long entry, long otherwise) {
        long first = Long.MAX_VALUE;
        long when = otherwise;
        for (int i = 0; i < KEPT; i++) {
            long known = entries.get(i);
            if (known >= entry && known < first) {
                first = known;
                when = nanos.get(i);
            }
        }
        return when;
    }
}

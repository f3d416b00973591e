package io.nextval.server.consensus.raft;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * When the latest entries of a log passed one station, which they pass in order. One thread tells,
 * any other may ask.
 */
final class Progress {
    /** Far more than there are while an entry is under way. */
    private static final int KEPT = 16;

    private final AtomicLongArray entries = new AtomicLongArray(KEPT);
    private final AtomicLongArray nanos = new AtomicLongArray(KEPT);
    private int next;

    /** All entries up to this one have passed now. */
    void passed(long entry, long nowNanos) {
        nanos.set(next, nowNanos);
        entries.set(next, entry);
        next = (next + 1) % KEPT;
    }

    /** When this entry passed; {@code otherwise} if it has not, as far as is known here. */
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

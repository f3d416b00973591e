package io.nextval.client.blocks;

/** The limits for reserving blocks. */
final class BlockLimits {
    /**
     * The most blocks of CACHE values in one reservation. A JVM that crashes loses at most two
     * reservations, the current and the next, plus one block for each client but the first. The
     * loss is thus bounded by a multiple of the sequence's CACHE. The limit lets CACHE 1000 serve
     * 10 million values per second with a round trip of 25 ms.
     */
    static final long RESERVATION_BLOCKS_MAX = 256;

    /** The largest factor by which a reservation may exceed the previous one. */
    static final long GROWTH = 4;

    /** How long a reservation should last at the current rate, to cover short server pauses. */
    static final long COVER_NANOS = 100_000_000L;

    /**
     * The next reservation is due when the remaining values last this long, or four round trips if
     * that is longer.
     */
    static final long LEAD_NANOS = COVER_NANOS / 2;

    /** The next reservation is also due in the last of this many equal parts of a lease. */
    static final long VALIDITY_PARTS = 5;

    /** The timeout of a background reservation. After it, callers reserve for themselves. */
    static final long AHEAD_TIMEOUT_NANOS = 5_000_000_000L;

    /** How long a caller waits for another client's reservation. */
    static final long PATIENCE_NANOS = 1_000_000_000L;

    /**
     * The most background reservations in flight per client. Beyond it, callers reserve on demand.
     */
    static final int THREADS_MAX = 8;

    private BlockLimits() {}
}

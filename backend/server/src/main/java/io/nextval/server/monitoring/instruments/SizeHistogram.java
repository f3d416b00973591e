package io.nextval.server.monitoring.instruments;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/** How large something was, counted in buckets that double: 1, 2, 4… 1,024. Any thread. */
public final class SizeHistogram {
    private static final int BOUNDS = 11;

    private final LongAdder[] counts = new LongAdder[BOUNDS + 1];
    private final LongAdder sum = new LongAdder();

    public SizeHistogram() {
        Arrays.setAll(counts, i -> new LongAdder());
    }

    /** The buckets' upper bounds, each inclusive; one more bucket has none. */
    public static long[] bounds() {
        long[] bounds = new long[BOUNDS];
        Arrays.setAll(bounds, i -> 1L << i);
        return bounds;
    }

    /** One more was of this size, at least 1. */
    public void add(int size) {
        int bucket = Integer.SIZE - Integer.numberOfLeadingZeros(size - 1);
        counts[Math.min(BOUNDS, bucket)].increment();
        sum.add(size);
    }

    /** How many were how large, by the buckets of {@link #bounds} and the one beyond them. */
    public long[] counts() {
        return Arrays.stream(counts).mapToLong(LongAdder::sum).toArray();
    }

    /** All sizes together. */
    public long sum() {
        return sum.sum();
    }
}

package io.nextval.server.instruments;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/** A histogram of sizes with the bucket bounds 1, 2, 4… 1,024. Thread-safe. */
public final class SizeHistogram {
    private static final int BOUNDS = 11;

    private final LongAdder[] counts = new LongAdder[BOUNDS + 1];
    private final LongAdder sum = new LongAdder();

    public SizeHistogram() {
        Arrays.setAll(counts, i -> new LongAdder());
    }

    /** Returns the inclusive upper bounds. An overflow bucket follows the last bound. */
    public static long[] bounds() {
        long[] bounds = new long[BOUNDS];
        Arrays.setAll(bounds, i -> 1L << i);
        return bounds;
    }

    /** Records one size, which must be at least 1. */
    public void add(int size) {
        int bucket = Integer.SIZE - Integer.numberOfLeadingZeros(size - 1);
        counts[Math.min(BOUNDS, bucket)].increment();
        sum.add(size);
    }

    /** Returns the count of each bucket of {@link #bounds}, then of the overflow bucket. */
    public long[] counts() {
        return Arrays.stream(counts).mapToLong(LongAdder::sum).toArray();
    }

    /** Returns the sum of all sizes. */
    public long sum() {
        return sum.sum();
    }
}

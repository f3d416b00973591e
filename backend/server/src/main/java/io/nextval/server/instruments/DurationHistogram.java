package io.nextval.server.instruments;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/**
 * A latency histogram whose bucket bounds are at most a third apart. Thread-safe; a reader may or
 * may not see a concurrent update.
 */
public final class DurationHistogram {
    private static final long FIRST_NANOS = 10_000;
    private static final int DECADES = 7;
    private static final int[] STEPS = {10, 12, 15, 20, 25, 30, 40, 50, 60, 80};
    private static final long[] BOUNDS = bounds();

    private final LongAdder[] counts = new LongAdder[BOUNDS.length + 1];
    private final LongAdder nanos = new LongAdder();

    public DurationHistogram() {
        Arrays.setAll(counts, i -> new LongAdder());
    }

    /** Returns the bounds 10, 12, 15… microseconds, up to 80 seconds. */
    private static long[] bounds() {
        long[] bounds = new long[DECADES * STEPS.length];
        long decade = FIRST_NANOS / STEPS[0];
        for (int i = 0; i < bounds.length; i++) {
            bounds[i] = decade * STEPS[i % STEPS.length];
            if ((i + 1) % STEPS.length == 0) {
                decade *= 10;
            }
        }
        return bounds;
    }

    /** Returns the inclusive upper bounds. An overflow bucket follows the last bound. */
    public static long[] boundsNanos() {
        return BOUNDS.clone();
    }

    /** Records one duration, in nanoseconds. */
    public void add(long durationNanos) {
        int found = Arrays.binarySearch(BOUNDS, durationNanos);
        counts[found < 0 ? -found - 1 : found].increment();
        nanos.add(durationNanos);
    }

    /** Returns the count of each bucket of {@link #boundsNanos}, then of the overflow bucket. */
    public long[] counts() {
        long[] now = new long[counts.length];
        addTo(now);
        return now;
    }

    void addTo(long[] sums) {
        for (int i = 0; i < counts.length; i++) {
            sums[i] += counts[i].sum();
        }
    }

    /** Returns the sum of all durations. */
    public long sumNanos() {
        return nanos.sum();
    }

    /**
     * Estimates a quantile by interpolating within its bucket. Returns -1 if all counts are zero.
     *
     * @param counts bucket counts, such as the difference of two results of {@link #counts}
     * @param quantile 0.5 for the median
     */
    public static long quantileNanos(long[] counts, double quantile) {
        long all = Arrays.stream(counts).sum();
        if (all <= 0) {
            return -1;
        }
        double rank = quantile * all;
        long below = 0;
        int last = BOUNDS.length - 1;
        for (int i = 0; i <= last; i++) {
            if (counts[i] > 0 && below + counts[i] >= rank) {
                long from = i == 0 ? 0 : BOUNDS[i - 1];
                return from + Math.round((BOUNDS[i] - from) * (rank - below) / counts[i]);
            }
            below += counts[i];
        }
        return BOUNDS[last];
    }
}

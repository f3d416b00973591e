package io.nextval.server.monitoring.instruments;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/**
 * How long something took, counted in buckets that are at most a third apart. Any thread may add or
 * read; whoever reads while others add sees each of them or not.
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

    /** 10, 12, 15… microseconds, up to 80 seconds. */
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

    /** The buckets' upper bounds in nanoseconds, each inclusive; one more bucket has none. */
    public static long[] boundsNanos() {
        return BOUNDS.clone();
    }

    /** One more took this long. */
    public void add(long took) {
        int found = Arrays.binarySearch(BOUNDS, took);
        counts[found < 0 ? -found - 1 : found].increment();
        nanos.add(took);
    }

    /** How many took how long, by the buckets of {@link #boundsNanos} and the one beyond them. */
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

    /** How long all of them took together. */
    public long sumNanos() {
        return nanos.sum();
    }

    /**
     * The time that this share of the calls did not exceed, in nanoseconds, as exact as the buckets
     * are; -1 if there were none.
     *
     * @param counts of the buckets, such as the difference between two of {@link #counts}
     * @param share 0.5 for the median
     */
    public static long quantileNanos(long[] counts, double share) {
        long all = Arrays.stream(counts).sum();
        if (all <= 0) {
            return -1;
        }
        double rank = share * all;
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

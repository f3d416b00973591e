package io.nextval.server.monitoring.clusterstatus;

import io.nextval.server.monitoring.instruments.DurationHistogram;

import java.util.Arrays;

/**
 * What one node or all of them did for callers in one second. Immutable, though its array is not
 * copied.
 *
 * @param numbers handed out
 * @param durations how many calls for numbers took how long, by the buckets of {@link
 *     DurationHistogram}; empty for none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ActivitySecond(long numbers, long[] durations) {
    static final ActivitySecond IDLE = new ActivitySecond(0, new long[0]);

    /** How many calls for numbers were answered. */
    public long calls() {
        return Arrays.stream(durations).sum();
    }

    /** What half of the calls did not exceed, in nanoseconds; -1 if there were none. */
    public long medianNanos() {
        return nanos(0.5);
    }

    /** What 99 of 100 calls did not exceed, in nanoseconds; -1 if there were none. */
    public long p99Nanos() {
        return nanos(0.99);
    }

    private long nanos(double share) {
        return durations.length == 0 ? -1 : DurationHistogram.quantileNanos(durations, share);
    }

    boolean isIdle() {
        return numbers == 0 && durations.length == 0;
    }

    /** Both together. */
    ActivitySecond and(ActivitySecond other) {
        if (isIdle()) {
            return other;
        } else if (other.isIdle()) {
            return this;
        }
        long[] sums = Arrays.copyOf(durations, Math.max(durations.length, other.durations.length));
        for (int i = 0; i < other.durations.length; i++) {
            sums[i] += other.durations[i];
        }
        return new ActivitySecond(numbers + other.numbers, sums);
    }
}

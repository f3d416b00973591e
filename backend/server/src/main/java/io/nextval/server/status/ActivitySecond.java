package io.nextval.server.status;

import io.nextval.server.instruments.DurationHistogram;

import java.util.Arrays;

/**
 * The numbers issued and calls served in one second, by one node or by the cluster. Immutable,
 * although the array is not copied.
 *
 * @param numbers the numbers issued
 * @param durations the calls for numbers in each bucket of {@link DurationHistogram}; may be empty
 *     if there were none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ActivitySecond(long numbers, long[] durations) {
    static final ActivitySecond IDLE = new ActivitySecond(0, new long[0]);

    /** Returns the count of completed calls for numbers. */
    public long calls() {
        return Arrays.stream(durations).sum();
    }

    /** Returns the median latency, or -1 if there were no calls. */
    public long medianNanos() {
        return nanos(0.5);
    }

    /** Returns the 99th percentile latency, or -1 if there were no calls. */
    public long p99Nanos() {
        return nanos(0.99);
    }

    private long nanos(double share) {
        return durations.length == 0 ? -1 : DurationHistogram.quantileNanos(durations, share);
    }

    boolean isIdle() {
        return numbers == 0 && durations.length == 0;
    }

    /** Returns the sum of both. */
    ActivitySecond plus(ActivitySecond other) {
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

package io.nextval.server.instruments;

import java.util.Arrays;

/**
 * A node's draw totals at one instant; the difference of two samples gives rates. Immutable,
 * although the array is not copied.
 *
 * @param nanoTime the {@link System#nanoTime} of the sample
 * @param numbers the numbers issued so far
 * @param calls the calls for numbers in each bucket of {@link DurationHistogram}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Sample(long nanoTime, long numbers, long[] calls) {

    /** Returns the throughput and latency since an earlier sample. */
    public Rates since(Sample earlier) {
        long[] between = new long[calls.length];
        Arrays.setAll(between, i -> calls[i] - earlier.calls[i]);
        double seconds = Math.max(1, nanoTime - earlier.nanoTime) / 1e9;
        return new Rates(
                (numbers - earlier.numbers) / seconds,
                Arrays.stream(between).sum() / seconds,
                DurationHistogram.quantileNanos(between, 0.5),
                DurationHistogram.quantileNanos(between, 0.99));
    }

    /**
     * The throughput and latency between two samples.
     *
     * @param numbers the numbers issued per second
     * @param calls the calls for numbers answered per second
     * @param medianNanos the median latency, or -1 if there were no calls
     * @param p99Nanos the 99th percentile latency, or -1 if there were no calls
     */
    public record Rates(double numbers, double calls, long medianNanos, long p99Nanos) {}
}

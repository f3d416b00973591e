package io.nextval.server.instruments;

import java.util.Arrays;

/**
 * What a node had done for callers that want numbers at one moment. Two of them tell what it did in
 * between. Immutable, though its array is not copied.
 *
 * @param nanoTime when, by {@link System#nanoTime}
 * @param numbers how many it had handed out
 * @param calls how many calls for numbers had taken how long, by the buckets of {@link
 *     DurationHistogram}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Sample(long nanoTime, long numbers, long[] calls) {

    /** What was done since an earlier sample. */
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
     * What was done between two samples.
     *
     * @param numbers handed out in a second
     * @param calls for numbers that were answered in a second
     * @param medianNanos what half of these calls did not exceed, -1 if there were none
     * @param p99Nanos what 99 of 100 did not exceed, -1 if there were none
     */
    public record Rates(double numbers, double calls, long medianNanos, long p99Nanos) {}
}

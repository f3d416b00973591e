package io.nextval.server.instruments;

/**
 * A node's draw totals at one instant; the difference of two samples gives rates. Immutable,
 * although the array is not copied.
 *
 * @param nanoTime the {@link System#nanoTime} of the sample
 * @param numbers the numbers issued so far
 * @param calls the calls for numbers in each bucket of {@link DurationHistogram}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Sample(long nanoTime, long numbers, long[] calls) {}

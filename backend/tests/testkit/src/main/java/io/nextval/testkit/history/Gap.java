package io.nextval.testkit.history;

/**
 * Consecutive values of an ordered sequence that no caller got, without those that an {@code
 * advance} may have skipped.
 *
 * @param seenNanos when the first greater value arrived
 */
public record Gap(String sequence, long values, long seenNanos) {}

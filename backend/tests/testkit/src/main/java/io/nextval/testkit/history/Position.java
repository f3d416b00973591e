package io.nextval.testkit.history;

/**
 * What a caller has learned about a sequence without a draw, in the sequence's first epoch. Times
 * are as in {@link Operation}.
 */
public sealed interface Position {
    String sequence();

    long invokeNanos();

    long returnNanos();

    /** A read of {@code last_value}, which must be exact. */
    record Read(String sequence, long invokeNanos, long returnNanos, long lastValue)
            implements Position {}

    /**
     * An {@code advance} or a forward {@code setval}.
     *
     * @param after a value that was issued before the call began
     * @param target the sequence skips those values up to this one that it has not issued yet
     */
    record Advance(String sequence, long invokeNanos, long returnNanos, long after, long target)
            implements Position {}
}

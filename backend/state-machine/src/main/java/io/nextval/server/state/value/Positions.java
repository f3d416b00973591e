package io.nextval.server.state.value;

import java.math.BigInteger;

/**
 * Compares positions. A position is the last value of a sequence or counter, and whether that value
 * was issued.
 */
public final class Positions {
    private Positions() {}

    /** Whether a position never issues the number again, whatever the size of its steps becomes. */
    public static boolean hasPassed(long lastValue, boolean isCalled, long increment, long number) {
        return number == lastValue ? isCalled : number < lastValue == increment > 0;
    }

    /**
     * Whether moving from the first position to the second is a move forward: the next value comes
     * later, and the last value is one that the first position has not passed.
     */
    public static boolean isForward(
            long from, boolean fromCalled, long to, boolean toCalled, long increment) {
        return !hasPassed(from, fromCalled, increment, to)
                && next(to, toCalled, increment).compareTo(next(from, fromCalled, increment))
                        == Long.signum(increment);
    }

    /** The value that a position issues next; it may lie beyond 64 bits. */
    public static BigInteger next(long lastValue, boolean isCalled, long increment) {
        return BigInteger.valueOf(lastValue).add(BigInteger.valueOf(isCalled ? increment : 0));
    }
}

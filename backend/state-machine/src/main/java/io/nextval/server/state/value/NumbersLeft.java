package io.nextval.server.state.value;

import io.nextval.sql.model.SequenceDefinition;

import java.math.BigInteger;

/**
 * Computes how far a sequence is from exhaustion, exactly up to 2^64 numbers. Stateless. Steps are
 * counted as in {@link io.nextval.server.state.sequences.Sequence}: unsigned, as numbers after the
 * first.
 */
public final class NumbersLeft {
    /** The warning thresholds, in percent of the range. */
    private static final int[] MARKS = {80, 90, 99};

    /** A sequence with fewer numbers is meant to run out, and causes no warning. */
    private static final int NUMBERS_MIN = 100;

    private NumbersLeft() {}

    /** How many steps fit between the value and the end of its run, unsigned. */
    public static long steps(SequenceDefinition d, long from) {
        long increment = d.increment();
        return increment < 0
                ? Long.divideUnsigned(from - d.minValue(), -increment)
                : Long.divideUnsigned(d.maxValue() - from, increment);
    }

    /** The steps from one bound of the range to the other, unsigned. */
    private static long allSteps(SequenceDefinition d) {
        return steps(d, d.increment() < 0 ? d.maxValue() : d.minValue());
    }

    /** How many numbers are left before the sequence is exhausted, or cycles. */
    public static BigInteger count(SequenceDefinition d, long lastValue, boolean isCalled) {
        BigInteger after = unsigned(steps(d, lastValue));
        return isCalled ? after : after.add(BigInteger.ONE);
    }

    /** The fraction of the range that is used, from 0 to 1. */
    public static double used(SequenceDefinition d, long lastValue, boolean isCalled) {
        double all = toDouble(allSteps(d)) + 1;
        double left = toDouble(steps(d, lastValue)) + (isCalled ? 0 : 1);
        return Math.max(0, (all - left) / all);
    }

    /**
     * The highest threshold, in percent, that this last value has passed; 0 if it has passed none,
     * or if the sequence cycles or is very short.
     */
    public static int markPassed(SequenceDefinition d, long lastValue) {
        long steps = allSteps(d);
        long all = steps == -1 ? steps : steps + 1;
        if (d.cycle() || Long.compareUnsigned(all, NUMBERS_MIN) < 0) {
            return 0;
        }
        long left = steps(d, lastValue);
        int passed = 0;
        for (int mark : MARKS) {
            if (Long.compareUnsigned(left, Long.divideUnsigned(all, 100 / (100 - mark))) <= 0) {
                passed = mark;
            }
        }
        return passed;
    }

    private static BigInteger unsigned(long value) {
        return value >= 0 ? BigInteger.valueOf(value) : BigInteger.valueOf(value).add(TWO_TO_64);
    }

    private static final BigInteger TWO_TO_64 = BigInteger.ONE.shiftLeft(64);

    static double toDouble(long unsigned) {
        return unsigned >= 0 ? unsigned : unsigned + 0x1p64;
    }
}

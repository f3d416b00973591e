package io.nextval.server.cli.backup.position;

import io.nextval.sql.model.SequenceDefinition;

import java.math.BigInteger;

/**
 * The position at which a recreated sequence continues, after a margin.
 *
 * @param value the first value to be drawn, or the sequence's last value if {@code ended}
 * @param ended whether the sequence is exhausted, so that {@code value} counts as drawn too
 * @param cut whether some values were left, but fewer than the margin
 */
public record Position(long value, boolean ended, boolean cut) {

    /**
     * Returns the position after skipping {@code margin} values, wrapping around with CYCLE.
     *
     * @param lastValue the value drawn last, or the next one unless {@code called}
     * @param margin 0 or more
     */
    static Position of(SequenceDefinition definition, long lastValue, boolean called, long margin) {
        BigInteger step = BigInteger.valueOf(definition.increment());
        BigInteger least = BigInteger.valueOf(definition.minValue());
        BigInteger greatest = BigInteger.valueOf(definition.maxValue());
        boolean ascending = definition.increment() > 0;
        BigInteger end = ascending ? greatest : least;
        BigInteger again = ascending ? least : greatest;
        BigInteger last = BigInteger.valueOf(lastValue);
        BigInteger steps =
                BigInteger.valueOf(margin).add(called ? BigInteger.ONE : BigInteger.ZERO);
        BigInteger left = end.subtract(last).divide(step);
        if (steps.compareTo(left) <= 0) {
            return new Position(last.add(steps.multiply(step)).longValueExact(), false, false);
        } else if (definition.cycle()) {
            BigInteger cycle = end.subtract(again).divide(step).add(BigInteger.ONE);
            BigInteger over = steps.subtract(left).subtract(BigInteger.ONE).mod(cycle);
            return new Position(again.add(over.multiply(step)).longValueExact(), false, false);
        }
        boolean some = !called || left.signum() > 0;
        return new Position(last.add(left.multiply(step)).longValueExact(), true, some);
    }
}

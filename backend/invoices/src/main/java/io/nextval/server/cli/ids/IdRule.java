package io.nextval.server.cli.ids;

import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.optimizers.IdOptimizer;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;

/** Decides where a sequence continues after its stored ids. Pure. */
final class IdRule {
    /*
     * An optimizer turns a value into a block of ids. A pooled block ends at its value, a pooled-lo
     * block begins there, and neither is longer than the increment. So a value that is a whole
     * increment past the last stored id is safe for both, in either direction, and for a client
     * that uses the value itself. It stays safe if the increment and the blocks grow later.
     *
     * hilo and legacy-hilo multiply the value. Away from zero, that only takes their ids further,
     * so the same rule holds, although it multiplies the ids once more. If the sequence records
     * such an optimizer, its own blocks decide instead. That is safe because the cluster then
     * refuses any other optimizer, or first moves the sequence past the ids of the recorded one.
     */

    private final SequenceDefinition definition;
    private final List<IdOptimizer> recorded;
    private final BigInteger step;
    private final BigInteger next;
    private final long knownValue;
    private final boolean knownCalled;

    /**
     * Begins at a known position.
     *
     * @param recorded the optimizers in the sequence's comment
     */
    IdRule(SequenceDefinition definition, List<IdOptimizer> recorded, long value, boolean called) {
        this.definition = definition;
        this.recorded = recorded;
        this.step = BigInteger.valueOf(definition.increment());
        this.next = BigInteger.valueOf(value).add(called ? step : BigInteger.ZERO);
        this.knownValue = value;
        this.knownCalled = called;
    }

    boolean ascends() {
        return step.signum() > 0;
    }

    /** The furthest id that a client can make of the sequence's values. */
    BigInteger reach() {
        BigInteger reach = bound().add(step).subtract(BigInteger.valueOf(step.signum()));
        for (IdOptimizer each : recorded) {
            reach = further(reach, ascends() ? each.highest(bound()) : each.lowest(bound()));
        }
        return reach;
    }

    boolean isOutOfReach(BigInteger id) {
        return ahead(id, reach()).signum() > 0;
    }

    /** The bound that the sequence counts to, in SQL. */
    String boundInSql() {
        return (ascends() ? "MAXVALUE " : "MINVALUE ") + bound();
    }

    /** Whether the ids leave the sequence no value, although it had one. */
    boolean exhausts(List<StoredIds> stored) {
        return steps(next, stored).compareTo(valuesLeft()) >= 0 && valuesLeft().signum() > 0;
    }

    /** Returns the position after the ids, or the last value if they leave none. */
    IdEvidence after(List<StoredIds> stored, List<String> report) {
        BigInteger steps = steps(next, stored).min(valuesLeft());
        BigInteger following = next.add(step.multiply(steps));
        IdEvidence.Room room = room(stored, following);
        return steps.signum() == 0
                ? new IdEvidence(knownValue, knownCalled, room, report)
                : new IdEvidence(following.subtract(step).longValueExact(), true, room, report);
    }

    /** A column that the sequence has already left behind, such as an archive's, is no limit. */
    private IdEvidence.@Nullable Room room(List<StoredIds> stored, BigInteger following) {
        BigInteger block =
                recorded.stream().map(IdRule::scale).reduce(BigInteger.ONE, BigInteger::max);
        IdEvidence.Room least = null;
        for (StoredIds ids : stored) {
            BigInteger limit =
                    (ascends() ? ids.range().greatest() : ids.range().least()).divide(block);
            BigInteger values = ahead(limit, following).divide(step.abs());
            if (ahead(limit, following.subtract(step)).signum() >= 0
                    && ahead(bound(), limit).signum() > 0
                    && values.bitLength() < Long.SIZE
                    && (least == null || values.longValue() < least.values())) {
                least = new IdEvidence.Room(ids.range().words(), Math.max(0, values.longValue()));
            }
        }
        return least;
    }

    /**
     * Whether a running sequence could repeat an id. Only its recorded optimizers count, if it has
     * any, because a healthy pooled-lo always has ids beyond the last value.
     */
    boolean mayRepeat(List<StoredIds> stored) {
        return steps(next, stored, !recorded.isEmpty()).min(valuesLeft()).signum() > 0;
    }

    private BigInteger steps(BigInteger value, List<StoredIds> stored) {
        return steps(
                value,
                stored,
                !recorded.isEmpty() && recorded.stream().allMatch(IdRule::multiplies));
    }

    /** How many values must be skipped, from this one on, until no block has a stored id. */
    private BigInteger steps(BigInteger value, List<StoredIds> stored, boolean onlyRecorded) {
        BigInteger last =
                stored.stream()
                        .map(StoredIds::lastInReach)
                        .filter(Objects::nonNull)
                        .reduce(this::further)
                        .orElse(null);
        if (last == null) {
            return BigInteger.ZERO;
        }
        BigInteger blockStart = value.subtract(step).add(BigInteger.valueOf(step.signum()));
        BigInteger steps = onlyRecorded ? BigInteger.ZERO : stepsPast(last, blockStart, step);
        for (IdOptimizer each : recorded) {
            BigInteger first = ascends() ? each.lowest(value) : each.highest(value);
            steps = steps.max(stepsPast(last, first, step.multiply(scale(each))));
        }
        return steps;
    }

    private BigInteger stepsPast(BigInteger id, BigInteger from, BigInteger stride) {
        BigInteger distance = ahead(id, from);
        return distance.signum() < 0
                ? BigInteger.ZERO
                : distance.divide(stride.abs()).add(BigInteger.ONE);
    }

    private BigInteger valuesLeft() {
        return stepsPast(bound(), next, step);
    }

    private static boolean multiplies(IdOptimizer optimizer) {
        return !scale(optimizer).equals(BigInteger.ONE);
    }

    private static BigInteger scale(IdOptimizer optimizer) {
        return optimizer.lowest(BigInteger.ONE).subtract(optimizer.lowest(BigInteger.ZERO));
    }

    private BigInteger bound() {
        return BigInteger.valueOf(ascends() ? definition.maxValue() : definition.minValue());
    }

    /** How far the first number is past the second, in the sequence's direction. */
    private BigInteger ahead(BigInteger one, BigInteger other) {
        return ascends() ? one.subtract(other) : other.subtract(one);
    }

    private BigInteger further(BigInteger one, BigInteger other) {
        return ascends() ? one.max(other) : one.min(other);
    }
}

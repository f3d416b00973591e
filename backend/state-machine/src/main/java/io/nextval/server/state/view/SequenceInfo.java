package io.nextval.server.state.view;

import io.nextval.server.state.value.NumbersLeft;
import io.nextval.server.state.value.Positions;
import io.nextval.server.state.value.SequenceName;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.List;

/**
 * A sequence at the time when the state was read. Immutable.
 *
 * @param id identifies this incarnation of the sequence, and is never reused
 * @param schema name of its schema
 * @param name its name in the schema
 * @param definition its options, all filled in
 * @param lastValue the last value issued, or the next one while {@code isCalled} is false
 * @param isCalled whether {@code lastValue} was issued
 * @param epoch how often ALTER SEQUENCE or SETVAL changed it since it was created
 * @param comment of COMMENT ON SEQUENCE, null if there is none
 * @param owner the user who may alter, drop, grant and revoke; 0 if only superusers may
 * @param grants by user; none for the owner unless privileges were revoked from it
 * @param drawnLastHour how many numbers were drawn in the last hour of log time, those reserved by
 *     drivers included; 0 until all replicas support this count
 * @param drawnLastDay the same for the last day
 * @param sequenceUsage the counts of its idempotency keys and accounts
 */
public record SequenceInfo(
        long id,
        String schema,
        String name,
        SequenceDefinition definition,
        long lastValue,
        boolean isCalled,
        long epoch,
        @Nullable String comment,
        long owner,
        List<Grant> grants,
        long drawnLastHour,
        long drawnLastDay,
        SequenceUsage sequenceUsage) {
    public SequenceInfo {
        grants = List.copyOf(grants);
    }

    /** Null unless the numbers come from counters; the sequence's own position is then unused. */
    public @Nullable CounterSummary counters() {
        return sequenceUsage.counters();
    }

    /** Whether it breaks an invariant, so that it or one of its counters refuses draws. */
    public boolean isDamaged() {
        return !sequenceUsage.violations().isEmpty();
    }

    /** The violation of a counter, or of {@link Violation#WHOLE}; null if there is none. */
    public @Nullable Violation violation(long counter) {
        for (Violation violation : sequenceUsage.violations()) {
            if (violation.counter() == counter && violation.rule() != Violation.Rule.DEFINITION) {
                return violation;
            }
        }
        return null;
    }

    /** The same sequence at another position. */
    public SequenceInfo at(long value, boolean called) {
        return new SequenceInfo(
                id,
                schema,
                name,
                definition,
                value,
                called,
                epoch,
                comment,
                owner,
                grants,
                drawnLastHour,
                drawnLastDay,
                sequenceUsage);
    }

    /** The same sequence with other violations. */
    public SequenceInfo with(List<Violation> violations) {
        SequenceUsage usage = sequenceUsage;
        return new SequenceInfo(
                id,
                schema,
                name,
                definition,
                lastValue,
                isCalled,
                epoch,
                comment,
                owner,
                grants,
                drawnLastHour,
                drawnLastDay,
                new SequenceUsage(
                        usage.keys(),
                        usage.accounts(),
                        usage.forgotten(),
                        usage.quota(),
                        usage.counters(),
                        violations));
    }

    /** The same sequence at the position that a repair would give it. */
    public SequenceInfo repaired() {
        Violation violation = violation(Violation.WHOLE);
        return violation == null
                        || (violation.rule() != Violation.Rule.WITHIN_BOUNDS
                                && Positions.hasPassed(
                                        lastValue,
                                        isCalled,
                                        definition.increment(),
                                        violation.reached()))
                ? this
                : at(violation.reached(), true);
    }

    public SequenceName fullName() {
        return new SequenceName(schema, name);
    }

    /** How many numbers are left; in a sequence that cycles, before it begins again. */
    public BigInteger numbersLeft() {
        return NumbersLeft.count(definition, lastValue, isCalled);
    }

    /** The fraction of the range that is used, from 0 to 1. */
    public double usedRatio() {
        return NumbersLeft.used(definition, lastValue, isCalled);
    }

    /**
     * The seconds until exhaustion at the last hour's rate; null if there were no draws, or if the
     * sequence cycles.
     */
    public @Nullable Long secondsLeftByHour() {
        return secondsLeft(drawnLastHour, 3_600);
    }

    /** Like {@link #secondsLeftByHour}, at the last day's rate. */
    public @Nullable Long secondsLeftByDay() {
        return secondsLeft(drawnLastDay, 86_400);
    }

    private @Nullable Long secondsLeft(long drawn, long periodSeconds) {
        if (definition.cycle()) {
            return null;
        }
        double left = numbersLeft().doubleValue();
        return left == 0
                ? (Long) 0L
                : drawn == 0 ? null : (Long) (long) (left / drawn * periodSeconds);
    }

    /**
     * Whether the user, assumed not to be a superuser, has at least one of the privileges.
     *
     * @param anyOf bits of {@link io.nextval.server.command.value.Privileges}
     */
    public boolean allows(long userId, int anyOf) {
        return Access.allows(owner, grants, userId, anyOf);
    }
}

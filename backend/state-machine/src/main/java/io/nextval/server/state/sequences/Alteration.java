package io.nextval.server.state.sequences;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.sql.DataType;
import io.nextval.sql.Numbering;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SequenceOptions;
import io.nextval.sql.SequenceOptions.Bound;

import org.jspecify.annotations.Nullable;

/**
 * The result of ALTER SEQUENCE. It follows PostgreSQL's {@code init_params} for an existing
 * sequence, with the same steps and checks in the same order.
 *
 * <p>PostgreSQL has no ORDER. As in CREATE SEQUENCE, it follows from CACHE unless it is specified.
 * A definition in which the two disagree must have specified ORDER, and keeps it.
 *
 * @param problem why the alteration is refused, null if it is not
 */
record Alteration(
        SequenceDefinition definition, long lastValue, boolean isCalled, @Nullable String problem) {

    /**
     * @param enforced see {@link Damage#enforced}
     */
    static Alteration of(Sequence sequence, AlterSequenceCommand command, boolean enforced) {
        SequenceDefinition definition = merge(sequence.definition(), command.options());
        long lastValue = sequence.lastValue();
        boolean isCalled = sequence.isCalled();
        if (command.restart()) {
            Long with = command.restartWith();
            lastValue = with == null ? definition.start() : with;
            isCalled = false;
        } else if (sequence.counters() != null) {
            lastValue = definition.start();
        }
        String problem = problemOf(definition, lastValue, enforced);
        return new Alteration(
                definition,
                lastValue,
                isCalled,
                problem == null && enforced
                        ? DefinitionCheck.ambiguity(sequence.definition(), definition)
                        : problem);
    }

    /** Whether the altered sequence issues only numbers that follow all these accounts. */
    boolean goesOn(Accounts accounts) {
        return accounts.last() == null
                || (definition.increment() < 0 == accounts.downwards()
                        && accounts.goOn(lastValue, isCalled));
    }

    private static SequenceDefinition merge(SequenceDefinition now, SequenceOptions options) {
        DataType type = options.dataType() == null ? now.dataType() : options.dataType();
        boolean typeGiven = options.dataType() != null;
        boolean resetMax = typeGiven && now.maxValue() == now.dataType().max();
        boolean resetMin = typeGiven && now.minValue() == now.dataType().min();
        long increment = options.increment() == null ? now.increment() : options.increment();

        long max = now.maxValue();
        Bound maxOption = options.maxValue();
        if (maxOption != null && maxOption.value() != null) {
            max = maxOption.value();
        } else if (maxOption != null || resetMax) {
            max = increment > 0 || resetMax ? type.max() : -1;
        }
        Numbering numbering = options.numbering().applyTo(now.numbering());
        // The default of MAXVALUE follows the width of {X}.
        long defaultBefore = Math.min(type.max(), now.numbering().largestNumber());
        if ((maxOption == null || maxOption.value() == null)
                && (max == type.max() || max == defaultBefore)) {
            max = Math.min(type.max(), numbering.largestNumber());
        }
        long min = now.minValue();
        Bound minOption = options.minValue();
        if (minOption != null && minOption.value() != null) {
            min = minOption.value();
        } else if (minOption != null || resetMin) {
            min = increment < 0 || resetMin ? type.min() : 1;
        }
        long cache = options.cache() == null ? now.cache() : options.cache();
        boolean accounts = options.accounts() == null ? now.accounts() : options.accounts();
        long summarizeAfter = accounts ? now.summarizeAfterSeconds() : 0;
        return new SequenceDefinition(
                type,
                options.start() == null ? now.start() : options.start(),
                increment,
                min,
                max,
                options.cycle() == null ? now.cycle() : options.cycle(),
                cache,
                ordered(now, options.ordered(), cache),
                options.keepKeysSeconds() == null
                        ? now.keepKeysSeconds()
                        : options.keepKeysSeconds(),
                accounts,
                numbering,
                options.loading() == null ? now.loading() : options.loading(),
                options.isProtected() == null ? now.isProtected() : options.isProtected(),
                options.summarizeAfterSeconds() == null
                        ? summarizeAfter
                        : options.summarizeAfterSeconds());
    }

    private static boolean ordered(
            SequenceDefinition now, @Nullable Boolean specified, long cache) {
        if (specified != null) {
            return specified;
        }
        boolean followsCache = now.ordered() == (now.cache() == 1);
        return followsCache ? cache == 1 : now.ordered();
    }

    private static @Nullable String problemOf(
            SequenceDefinition d, long lastValue, boolean enforced) {
        String problem = DefinitionCheck.problemOfRange(d);
        if (problem != null) {
            return problem;
        } else if (lastValue < d.minValue()) {
            return DefinitionCheck.relation(
                    "RESTART value", lastValue, "cannot be less than MINVALUE", d.minValue());
        } else if (lastValue > d.maxValue()) {
            return DefinitionCheck.relation(
                    "RESTART value", lastValue, "cannot be greater than MAXVALUE", d.maxValue());
        }
        return DefinitionCheck.problemOf(d, enforced);
    }
}

package io.nextval.server.state.sequences;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.sql.model.AlteredDefinition;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

/**
 * The result of ALTER SEQUENCE. It follows PostgreSQL's {@code init_params} for an existing
 * sequence, with the same steps and checks in the same order.
 *
 * @param problem why the alteration is refused, null if it is not
 */
public record Alteration(
        SequenceDefinition definition, long lastValue, boolean isCalled, @Nullable String problem) {

    /** Computes what the command would do to a sequence of the table, without changing it. */
    public static Alteration of(
            Sequence sequence, AlterSequenceCommand command, SequenceTable table) {
        boolean enforced = table.damage().enforced();
        SequenceDefinition definition =
                AlteredDefinition.of(sequence.definition(), command.options());
        if (!table.knowsLeaderBlocks()) {
            definition = definition.withLeaderBlocks(sequence.definition().leaderBlocks());
        }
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
    public boolean goesOn(Accounts accounts) {
        return accounts.last() == null
                || (definition.increment() < 0 == accounts.downwards()
                        && accounts.goOn(lastValue, isCalled));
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

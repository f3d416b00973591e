package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.sequences.Alteration;
import io.nextval.server.state.sequences.CounterRefusals;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceRefusals;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Positions;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.Caller;
import io.nextval.sql.model.AlteredDefinition;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Commands that an application sends on behalf of its database, see {@link ForDatabaseCommand}.
 * While other databases use a sequence, these commands do not drop it, move it back or recreate it.
 * They answer with a notice instead, because schema generation tools would stop at an error. {@link
 * SequenceCommands} handles all other cases, including refusals. The applying thread only.
 */
public final class DatabaseCommands {
    private static final String OWNER_HINT =
            "; who owns the sequence does it on a direct connection to the cluster, or with"
                    + " nextval.owner=true in the application's URL";

    private final SequenceTable table;
    private final SequenceCommands commands;

    public DatabaseCommands(SequenceTable table, SequenceCommands commands) {
        this.table = table;
        this.commands = commands;
    }

    /** Records that a database draws from a sequence. Requires the privilege to draw. */
    public Answer use(UseSequenceCommand command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailableToDraw(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        } else if (!caller.may(SequenceCommands.DRAW, sequence.access())) {
            return AccessRefusals.denied("sequence " + name.name());
        }
        note(name, command.database(), isDrawn(sequence), nowMillis);
        return Answers.DONE;
    }

    private void note(SequenceName name, String database, boolean drawn, long nowMillis) {
        long bytesMax = table.memory().budget().databaseBytesMax();
        table.databases().add(name, database, drawn, nowMillis, bytesMax);
    }

    public Answer execute(ForDatabaseCommand asked, Caller caller, long nowMillis) {
        String database = asked.database();
        if (asked.command() instanceof CreateSequenceCommand create) {
            return create(create, database, caller, nowMillis);
        } else if (asked.command() instanceof AlterSequenceCommand alter) {
            return alter(alter, database, caller, nowMillis);
        } else if (asked.command() instanceof SetValueCommand set) {
            return set(set, database, caller, nowMillis);
        }
        return drop((DropSequenceCommand) asked.command(), database, caller, nowMillis);
    }

    /** Creates the sequence. Also succeeds if other databases use it with the same definition. */
    private Answer create(
            CreateSequenceCommand create, String database, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(create.schema(), create.name());
        Sequence there = available(create.schema(), create.name());
        String others = there == null ? null : others(there, database, nowMillis);
        boolean same = there != null && satisfies(there.definition(), create.definition());
        if (others != null && !same && !create.ifNotExists()) {
            return SequenceRefusals.existsOtherwise(name, others);
        }
        Answer answer =
                commands.create(
                        others == null
                                ? create
                                : new CreateSequenceCommand(
                                        create.ticket(),
                                        create.schema(),
                                        create.name(),
                                        create.definition(),
                                        true,
                                        create.schemaId()),
                        caller,
                        nowMillis);
        if (unwrapped(answer) instanceof Answer.Done) {
            boolean drawn = there != null && isDrawn(there);
            note(name, database, drawn, nowMillis);
        }
        return answer;
    }

    /**
     * Whether a repeated CREATE accepts the existing definition. A tool or the owner may have
     * chosen another kind than the migration, so a strict and an ordered sequence stand in for each
     * other. A cached one does not, because it gives up the order. Entries before the cluster
     * version of leader blocks require equal definitions.
     */
    private boolean satisfies(SequenceDefinition existing, SequenceDefinition requested) {
        if (existing.withLeaderBlocks(false).equals(requested)) {
            return true;
        }
        boolean acceptsKind =
                existing.ordered()
                        && requested.ordered()
                        && (existing.cache() == 1 || requested.cache() == 1);
        SequenceOptions kind =
                SequenceOptions.builder()
                        .cache(requested.cache())
                        .ordered(requested.ordered())
                        .build();
        return table.knowsLeaderBlocks()
                && acceptsKind
                && AlteredDefinition.of(existing, kind).withLeaderBlocks(false).equals(requested);
    }

    private static boolean isDrawn(Sequence sequence) {
        return sequence.counters() == null ? sequence.isCalled() : sequence.isUsed();
    }

    private static Answer unwrapped(Answer answer) {
        return answer instanceof Answer.Held held ? held.answer() : answer;
    }

    private Answer alter(
            AlterSequenceCommand alter, String database, Caller caller, long nowMillis) {
        Sequence sequence = available(alter.schema(), alter.name());
        if (sequence != null && caller.owns(sequence.access())) {
            Alteration to = Alteration.of(sequence, alter, table);
            SequenceDefinition definition = to.definition();
            boolean back =
                    (sequence.counters() == null
                                    && isBack(
                                            sequence,
                                            definition.increment(),
                                            to.lastValue(),
                                            to.isCalled()))
                            || isCloser(sequence.definition().increment(), definition.increment());
            String others = back ? others(sequence, database, nowMillis) : null;
            if (others != null && to.problem() == null) {
                return kept(sequence, "changed", others);
            }
        }
        return commands.alter(alter, caller, nowMillis);
    }

    /** Runs setval, but answers like a DDL statement, without the value. */
    private Answer set(SetValueCommand set, String database, Caller caller, long nowMillis) {
        Sequence sequence = available(set.schema(), set.name());
        if (sequence != null && caller.may(Privileges.UPDATE, sequence.access())) {
            if (sequence.counters() != null) {
                return CounterRefusals.wrongState(
                        CounterRefusals.shown(sequence)
                                + " has counters, which have no common position",
                        "Call setval with series and on_date on a direct connection to the cluster.");
            }
            SequenceDefinition now = sequence.definition();
            boolean inBounds = set.value() >= now.minValue() && set.value() <= now.maxValue();
            boolean back = isBack(sequence, now.increment(), set.value(), set.called());
            String others = inBounds && back ? others(sequence, database, nowMillis) : null;
            if (others != null) {
                return kept(sequence, "set back", others);
            }
        }
        Answer answer =
                new PositionCommands(table).setValue(set, CounterChoice.NONE, caller, nowMillis);
        return answer instanceof Answer.Held held
                ? new Answer.Held(held.untilLogMillis(), withoutValue(held.answer()))
                : withoutValue(answer);
    }

    private static Answer withoutValue(Answer answer) {
        if (answer instanceof Answer.Warned warned) {
            return new Answer.Done(List.of(warned.warning()));
        }
        return answer instanceof Answer.Granted ? Answers.DONE : answer;
    }

    private Answer drop(DropSequenceCommand drop, String database, Caller caller, long nowMillis) {
        Sequence sequence = available(drop.schema(), drop.name());
        if (sequence != null && caller.owns(sequence.access())) {
            String others = others(sequence, database, nowMillis);
            if (others != null) {
                return kept(sequence, "dropped", others);
            }
        }
        return commands.drop(drop, caller, nowMillis);
    }

    private @Nullable Sequence available(String schema, String name) {
        SequenceName wanted = new SequenceName(schema, name);
        return table.unavailable(wanted) == null ? table.find(wanted) : null;
    }

    private @Nullable String others(Sequence sequence, String database, long nowMillis) {
        return table.databases().others(sequence.name(), database, isDrawn(sequence), nowMillis);
    }

    /** Whether the new position would move the next number back. */
    private static boolean isBack(
            Sequence sequence, long increment, long lastValue, boolean isCalled) {
        long now = sequence.definition().increment();
        int order =
                Positions.next(lastValue, isCalled, increment)
                        .compareTo(Positions.next(sequence.lastValue(), sequence.isCalled(), now));
        return now > 0 ? order < 0 : order > 0;
    }

    /**
     * Whether the step shrinks or reverses. The sequence would then issue numbers from the gaps
     * between two draws, which applications may use locally.
     */
    private static boolean isCloser(long now, long then) {
        return now > 0 ? then < now : then > now;
    }

    private static Answer kept(Sequence sequence, String done, String others) {
        String text =
                "sequence \""
                        + sequence.name().display()
                        + "\" was not "
                        + done
                        + ": "
                        + others
                        + OWNER_HINT;
        return new Answer.Done(List.of(new NoticeText(Answer.KEPT, text)));
    }
}

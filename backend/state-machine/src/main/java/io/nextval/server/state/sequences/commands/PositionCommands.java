package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.sequences.CounterAccess.Use;
import io.nextval.server.state.sequences.CounterRefusals;
import io.nextval.server.state.sequences.Damage;
import io.nextval.server.state.sequences.Selection;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceRefusals;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.Skips;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.Caller;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/**
 * Moves a sequence or one counter: {@code setval}, {@code advance} and the margin of a recovery.
 * The first two are answered only when earlier CACHE leases have expired, and repair a sequence
 * that has {@link Damage}. The applying thread only.
 */
public final class PositionCommands {

    private final SequenceTable table;

    public PositionCommands(SequenceTable table) {
        this.table = table;
    }

    public Answer setValue(
            SetValueCommand command, CounterChoice choice, Caller caller, long nowMillis) {
        return run(
                command,
                choice,
                Use.SET,
                caller,
                nowMillis,
                one -> set(one, command.value(), command.called(), nowMillis));
    }

    /** Answers with the last value afterwards, or with none if nothing was drawn or skipped yet. */
    public Answer advance(
            AdvanceCommand command, CounterChoice choice, Caller caller, long nowMillis) {
        return run(
                command,
                choice,
                Use.ADVANCE,
                caller,
                nowMillis,
                one -> advance(one, command.value(), command.reason(), nowMillis));
    }

    private Answer run(
            Command.OnSequence command,
            CounterChoice choice,
            Use use,
            Caller caller,
            long nowMillis,
            Function<Sequence, Answer> move) {
        return table.change(
                new SequenceName(command.schema(), command.name()),
                sequence -> {
                    if (!caller.may(Privileges.UPDATE, sequence.access())) {
                        return AccessRefusals.denied("sequence " + command.name());
                    }
                    Answer answer = table.counterAccess().run(sequence, choice, use, move);
                    if (!(answer instanceof Answer.Rejected)) {
                        table.damage().recheck(sequence, nowMillis);
                    }
                    return answer;
                });
    }

    private Answer set(Sequence sequence, long value, boolean called, long nowMillis) {
        boolean damaged = Damage.of(sequence) != null;
        Answer refusal = damaged ? Damage.refusalToMove(sequence, value, called) : null;
        if (refusal == null) {
            refusal = sequence.refusalToSet(value, called);
        }
        if (refusal == null && damaged) {
            NoticeText loss = table.damage().repair(sequence);
            Skips.put(table, sequence, value, called, "setval");
            return held(sequence, sequence.set(value, called), loss, nowMillis);
        }
        if (refusal == null) {
            refusal = CounterRefusals.ofMoveBack(sequence, value);
        }
        if (refusal == null) {
            refusal = Skips.recordIfBegun(table, sequence, value, called, "setval");
        }
        if (refusal != null) {
            return refusal;
        }
        long before = sequence.lastValue();
        Answer.Granted set = sequence.set(value, called);
        long keys = 0;
        Selection counter = sequence.selection();
        if (counter == null && !table.keyOwners().surviveMoves(sequence)) {
            keys = sequence.keyCount();
            table.keyOwners().end(sequence);
        } else if (!sequence.hasPassed(before)
                && (counter == null ? table.damage().enforced() : counter.counter() != null)) {
            keys = table.keyOwners().forgetAhead(sequence);
        }
        table.exhaustionMarks().movedFrom(sequence, before, nowMillis);
        return held(sequence, set, SequenceCommands.loss(table, sequence, keys, 0), nowMillis);
    }

    private Answer advance(Sequence sequence, long value, String reason, long nowMillis) {
        SequenceDefinition definition = sequence.definition();
        if (definition.increment() > 0
                ? value > definition.maxValue()
                : value < definition.minValue()) {
            return SequenceRefusals.outOfBounds(
                    "advance", sequence.name().name(), value, definition);
        }
        Answer refusal = Damage.refusalToMove(sequence, value, true);
        if (refusal != null) {
            return refusal;
        }
        boolean damaged = Damage.of(sequence) != null;
        NoticeText loss = table.damage().repair(sequence);
        Grid ahead = sequence.ahead();
        Long last = ahead == null ? null : ahead.upTo(value);
        if (last != null) {
            if (damaged) { // a repair cannot be refused halfway, so it ignores the limits
                Skips.put(table, sequence, last, true, reason);
            } else if (definition.loading()) { // its accounts are loaded later
                refusal = Skips.recordIfBegun(table, sequence, last, true, reason);
            } else {
                refusal = Skips.record(table, sequence, last, true, reason);
            }
            if (refusal != null) {
                return refusal;
            }
            long before = sequence.lastValue();
            sequence.set(last, true);
            table.exhaustionMarks().movedFrom(sequence, before, nowMillis);
        }
        // Held even if it did not move: a driver's block may have values before this one.
        return sequence.isCalled()
                ? held(
                        sequence,
                        new Answer.Granted(sequence.id(), sequence.lastValue(), 1, 0, null),
                        loss,
                        nowMillis)
                : BlockLeases.hold(sequence.blockUntilMillis(), nowMillis, Answers.DONE);
    }

    private static Answer held(
            Sequence sequence, Answer.Granted value, @Nullable NoticeText warning, long nowMillis) {
        return BlockLeases.hold(
                sequence.blockUntilMillis(),
                nowMillis,
                warning == null ? value : new Answer.Warned(value, warning));
    }

    /**
     * Moves a sequence or counter for a recovery, which keeps its keys and ignores the limits.
     * Accounts that are out of order stay as they are, for the owner to inspect.
     */
    public Answer moveOn(Sequence sequence, long value, boolean called, String reason) {
        if (Damage.of(sequence) != null) {
            if (Damage.refusalOfAccounts(sequence) != null
                    || Damage.refusalToMove(sequence, value, called) != null) {
                return sequence.set(value, called);
            }
            table.damage().repair(sequence);
        }
        Answer refusal = sequence.refusalToSet(value, called);
        if (refusal != null) {
            return refusal;
        }
        table.accountBook().askedBy(0);
        Skips.put(table, sequence, value, called, reason);
        return sequence.set(value, called);
    }
}

package io.nextval.server.state.sequences.commands;

import io.nextval.rules.Per;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.sequences.Counter;
import io.nextval.server.state.sequences.CounterAccess;
import io.nextval.server.state.sequences.CounterRefusals;
import io.nextval.server.state.sequences.Counters;
import io.nextval.server.state.sequences.Damage;
import io.nextval.server.state.sequences.Selection;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceRefusals;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.Skips;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.Positions;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.Caller;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** The commands that concern many counters of a sequence at once. The applying thread only. */
public final class CounterCommands {
    private static final String REASON = "ADVANCE COUNTERS";

    /** An upper bound for the account of a range that is skipped with that reason. */
    private static final int RANGE_BYTES = 64;

    private final SequenceTable table;

    public CounterCommands(SequenceTable table) {
        this.table = table;
    }

    public Answer alter(AlterCountersCommand command, Caller caller, long nowMillis) {
        long value = command.value();
        return asOwner(
                command,
                caller,
                sequence -> {
                    Counters counters = Objects.requireNonNull(sequence.counters());
                    switch (command.setting()) {
                        case CLOSE_BEFORE -> {
                            Answer answer = close(sequence, counters, (int) value);
                            table.damage().recheck(sequence, nowMillis);
                            return answer;
                        }
                        case NEW_COUNTERS_SKIP -> counters.setSkip(value);
                        case QUOTA -> {
                            if (!caller.unchecked()) {
                                return Refusals.superusersOnly("set the quota of a sequence");
                            }
                            counters.setQuota(value);
                        }
                    }
                    return Answers.DONE;
                });
    }

    private Answer asOwner(
            Command.OnSequence command, Caller caller, Function<Sequence, Answer> action) {
        return table.change(
                new SequenceName(command.schema(), command.name()),
                sequence -> {
                    if (!caller.owns(sequence.access())) {
                        return AccessRefusals.mustOwn("sequence " + command.name());
                    }
                    return sequence.counters() == null
                            ? CounterRefusals.noCounters(sequence)
                            : action.apply(sequence);
                });
    }

    private Answer close(Sequence sequence, Counters counters, int day) {
        Numbering numbering = sequence.definition().numbering();
        if (!numbering.needsDate()) {
            return CounterRefusals.wrongState(
                    CounterRefusals.shown(sequence) + " has no dates to close",
                    "Only a sequence with PER or a date in its FORMAT has them.");
        } else if (day < counters.closedBefore()) {
            return CounterRefusals.wrongState(
                    CounterRefusals.shown(sequence)
                            + " is already closed before "
                            + Days.text(counters.closedBefore()),
                    "CLOSE BEFORE cannot move back, because the counters of closed periods may be gone.");
        }
        counters.setClosedBefore(day);
        List<Counter> closed = new ArrayList<>();
        for (Counter counter : counters.all()) {
            if (!counters.isClosed(counter.periodStart(), numbering)) {
                break;
            }
            closed.add(counter);
        }
        long before = counters.heapBytes();
        closed.forEach(counter -> table.counterAccess().freeIfDone(counters, counter));
        table.memory().countCounters(counters.heapBytes() - before);
        return Answers.DONE;
    }

    /** Answers how many counters were created or moved. */
    public Answer advance(AdvanceCountersCommand command, Caller caller, long nowMillis) {
        return asOwner(
                command,
                caller,
                sequence -> {
                    Answer refusal = refusal(sequence, command.positions(), caller);
                    if (refusal != null) {
                        return refusal;
                    }
                    int moved = 0;
                    for (AdvanceCounters.Position position : command.positions()) {
                        CounterChoice choice = AdvanceCountersCommand.choice(position);
                        Counter stored = Selection.of(sequence, choice).counter();
                        if (stored == null || isAhead(position, stored, sequence)) {
                            Answer unused =
                                    table.counterAccess()
                                            .run(
                                                    sequence,
                                                    choice,
                                                    CounterAccess.Use.RECOVER,
                                                    counter -> move(counter, position));
                            moved++;
                        } else if (sequence.definition().numbering().datesInOrder()
                                && choice.day() > stored.latestDay()) {
                            Answer unused =
                                    table.counterAccess()
                                            .run(
                                                    sequence,
                                                    choice,
                                                    CounterAccess.Use.RECOVER,
                                                    counter -> Answers.DONE);
                        }
                    }
                    table.damage().recheck(sequence, nowMillis);
                    return new Answer.Created(moved);
                });
    }

    /** Checks every position and the capacity for all of them, so that no move can fail. */
    private @Nullable Answer refusal(
            Sequence sequence, List<AdvanceCounters.Position> positions, Caller caller) {
        SequenceDefinition definition = sequence.definition();
        Set<Selection> created = new HashSet<>();
        long bytes = 0;
        for (AdvanceCounters.Position position : positions) {
            CounterChoice choice = AdvanceCountersCommand.choice(position);
            if (choice.day() == Days.NONE && definition.numbering().needsDate()) {
                return CounterRefusals.invalid(
                        "each counter of " + CounterRefusals.shown(sequence) + " requires a date",
                        "Give any date of the counter's period, as in '2026-04-01'.");
            }
            Answer refusal = CounterRefusals.of(sequence, choice);
            if (refusal != null) {
                return refusal;
            }
            Selection selection = Selection.of(sequence, choice);
            Counter stored = selection.counter();
            refusal = refusalOfDamaged(selection.asSequence(stored), position);
            if (refusal != null) {
                return refusal;
            } else if (position.value() < definition.minValue()
                    || position.value() > definition.maxValue()) {
                Answer.Rejected bounds =
                        SequenceRefusals.outOfBounds(
                                REASON, sequence.name().name(), position.value(), definition);
                String hint =
                        "Leave out an unused counter, or write its first value followed by false.";
                return CounterRefusals.naming(
                        selection,
                        Refusals.rejected(bounds.sqlState(), bounds.message(), "", hint));
            } else if (selection.isPeriodClosed()
                    && (stored == null || isAhead(position, stored, sequence))) {
                return CounterRefusals.closed(selection);
            } else if (stored != null) {
                bytes +=
                        stored.accounts() != null && isAhead(position, stored, sequence)
                                ? RANGE_BYTES
                                : 0;
            } else if (created.add(
                    new Selection(sequence, selection.series(), Days.NONE, selection.key()))) {
                bytes += Counter.heapBytes(selection.series(), false);
            }
        }
        // A superuser loads backups, which must load whole.
        return table.counterAccess().noRoom(sequence, created.size(), bytes, !caller.unchecked());
    }

    /** This statement has no warnings, so it repairs only what needs no account to be deleted. */
    private static @Nullable Answer refusalOfDamaged(
            Sequence counter, AdvanceCounters.Position to) {
        Answer refusal = Damage.refusalOfAccounts(counter);
        return refusal != null ? refusal : Damage.refusalToMove(counter, to.value(), to.called());
    }

    /** Whether the counter moves to the position. */
    private boolean isAhead(AdvanceCounters.Position to, Counter stored, Sequence sequence) {
        long increment = sequence.definition().increment();
        if (table.damage().enforced()) {
            return Positions.isForward(
                            stored.lastValue(),
                            stored.isCalled(),
                            to.value(),
                            to.called(),
                            increment)
                    || (Damage.of(sequence, stored.key()) != null
                            && !stored.hasPassed(to.value(), increment));
        }
        // Release 0.2.0 compared only the next values, and so could put the last value back.
        return Positions.next(to.value(), to.called(), increment)
                        .compareTo(Positions.next(stored.lastValue(), stored.isCalled(), increment))
                == Long.signum(increment);
    }

    /** Before a counter's first account, a move only chooses its start, as setval does. */
    private Answer move(Sequence counter, AdvanceCounters.Position position) {
        table.damage().repair(counter);
        Accounts accounts = counter.accounts();
        if (accounts != null && accounts.last() != null) {
            Skips.put(table, counter, position.value(), position.called(), REASON);
        }
        return counter.set(position.value(), position.called());
    }

    /** Why ALTER SEQUENCE may not give the sequence this definition; null if it may. */
    static @Nullable Answer refusalToAlter(
            Sequence sequence, SequenceDefinition to, boolean restart, boolean enforced) {
        Counters counters = sequence.counters();
        String shown = CounterRefusals.shown(sequence);
        Numbering numbering = sequence.definition().numbering();
        if (counters == null && numbering.scrambles() && !numbering.numbersLike(to.numbering())) {
            // After START and RESTART, a used sequence without counters looks like a new one.
            return CounterRefusals.wrongState(
                    "SECRET, FORMAT, SERIES and PER of "
                            + shown
                            + " cannot change, because it scrambles its numbers",
                    "A change could repeat earlier texts. Create another sequence with another prefix, or drop this one if it is unused.");
        }
        Answer refusal =
                sequence.isUsed() ? refusalToRenumber(sequence, to.numbering(), enforced) : null;
        if (refusal != null) {
            return refusal;
        } else if (restart && to.numbering().hasCounters()) {
            return CounterRefusals.wrongState(
                    shown + " has counters, and cannot RESTART",
                    "A new period starts a new counter by itself. To move one counter, call setval with series and on_date.");
        } else if (counters == null || counters.count() == 0) {
            return null;
        }
        SequenceDefinition now = sequence.definition();
        if (to.increment() < 0 != now.increment() < 0) {
            return CounterRefusals.wrongState(
                    shown + " has counters, so its INCREMENT cannot change sign", "");
        } else if (to.minValue() > now.minValue() || to.maxValue() < now.maxValue()) {
            for (Counter counter : counters.all()) {
                if (counter.lastValue() < to.minValue() || counter.lastValue() > to.maxValue()) {
                    String which =
                            new Selection(sequence, counter.series(), Days.NONE, counter.key())
                                    .shown();
                    return CounterRefusals.invalid(
                            which
                                    + " is at "
                                    + counter.lastValue()
                                    + ", outside MINVALUE ("
                                    + to.minValue()
                                    + ") and MAXVALUE ("
                                    + to.maxValue()
                                    + ")",
                            "");
                }
            }
        }
        return null;
    }

    /** A sequence that was used can change only the texts of periods that have no counter yet. */
    private static @Nullable Answer refusalToRenumber(
            Sequence sequence, Numbering to, boolean enforced) {
        Numbering now = sequence.definition().numbering();
        Counters counters = sequence.counters();
        String shown = CounterRefusals.shown(sequence);
        int from = now.firstDifference(to);
        if (now.numbersLike(to)) {
            return null;
        } else if (now.countsLike(to)
                && !now.secret().isNone()
                && !to.secret().isNone()
                && !now.secret().equals(to.secret())) {
            return CounterRefusals.wrongState(
                    "SECRET of " + shown + " cannot change after its first use",
                    "Another secret would repeat earlier texts. Create another sequence with another prefix.");
        } else if (now.datesInOrder() != to.datesInOrder() && now.needsDate() != to.needsDate()) {
            return CounterRefusals.wrongState(
                    "DATES IN ORDER of "
                            + shown
                            + " cannot change after its first use, because the sequence has no PER and no date in its FORMAT",
                    "");
        } else if (counters == null || !now.countsLike(to) || from == Days.NONE) {
            return CounterRefusals.wrongState(
                    "SERIES, PER and FORMAT of " + shown + " cannot change after its first use",
                    enforced
                                    && now.countsLike(to)
                                    && now.per() != Per.NONE
                                    && !now.format().isEmpty()
                            ? "A new FORMAT can begin with a period that has no numbers yet: add FROM and the first day of that period."
                            : "Create another sequence, and set its position with setval or ADVANCE COUNTERS.");
        }
        int used =
                counters.closedBefore() == Days.NONE
                        ? Days.NONE
                        : now.periodStart(counters.closedBefore()) - 1;
        for (Iterator<Counter> later = counters.from(CounterKeys.firstKey(from));
                later.hasNext(); ) {
            used = Math.max(used, later.next().periodStart());
        }
        return used < from
                ? null
                : CounterRefusals.wrongState(
                        shown
                                + " has numbers or closed periods from "
                                + Days.text(from)
                                + " on, which must keep their FORMAT",
                        "Write FROM '"
                                + Days.text(now.periodEnd(now.periodStart(used)) + 1)
                                + "', or the first day of a later period.");
    }

    /** Deletes the accounts of all counters, and frees those of closed periods. */
    static void dropAccounts(SequenceTable table, Sequence sequence, Counters counters) {
        List<Counter> all = new ArrayList<>();
        counters.all().forEach(all::add);
        long before = counters.heapBytes();
        for (Counter counter : all) {
            counters.countAccounts(counter.accounts(), -1);
            table.close(counter.accounts());
            if (counters.isClosed(counter.periodStart(), sequence.definition().numbering())) {
                counters.remove(counter);
            } else if (counter.accounts() != null) {
                counters.put(
                        counter.key(),
                        counter.series(),
                        counter.lastValue(),
                        counter.isCalled(),
                        counter.latestDay(),
                        null);
            }
        }
        table.memory().countCounters(counters.heapBytes() - before);
    }
}

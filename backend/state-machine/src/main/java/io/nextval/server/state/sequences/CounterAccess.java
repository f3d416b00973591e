package io.nextval.server.state.sequences;

import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.Objects;
import java.util.function.Function;

/**
 * Runs a command on one counter. The applying thread only.
 *
 * <p>A counter has all guarantees of a sequence because the same code serves both: for the length
 * of a command, the counter is a {@link Sequence} that shares the definition, privileges, keys and
 * quota of the whole. Its position is stored back only if the command succeeds, so a refused
 * command creates no counter.
 */
public final class CounterAccess {
    private static final String MARGIN = "margin of a restore that did not know this counter";

    /** What a command does with its counter. */
    public enum Use {
        /** Issues a number, so its date must be open. */
        DRAW,
        /** Moves forward. */
        ADVANCE,
        /** Sets the position explicitly, so a new counter skips no margin. */
        SET,
        /** Settles or voids numbers, also in a closed period. */
        END,
        /** Forgets accounts, also in a closed period. */
        FORGET,
        /** Adds the accounts of a backup or an application; quotas do not apply. */
        RESTORE,
        /** Like {@link #RESTORE} for a backup, whose accounts bring a closed counter back. */
        LOAD,
        /** Looks for conflicts with such accounts, and creates nothing. */
        CHECK,
        /** Like {@link #CHECK} for a backup, whose load states the position of a new counter. */
        CHECK_LOAD,
        /** Like {@link #SET}, for a caller that has checked the capacity, or is exempt from it. */
        RECOVER
    }

    private final SequenceTable table;

    CounterAccess(SequenceTable table) {
        this.table = table;
    }

    /** Runs a command on the chosen counter, or on the sequence itself if it has no counters. */
    public Answer run(
            Sequence sequence, CounterChoice choice, Use use, Function<Sequence, Answer> command) {
        Answer refusal = CounterRefusals.of(sequence, choice);
        if (refusal != null || sequence.counters() == null) {
            return refusal != null ? refusal : command.apply(sequence);
        }
        Selection selection = Selection.of(sequence, choice);
        Counter stored = selection.counter();
        if (isClosed(selection, use, stored != null)) {
            return CounterRefusals.closed(selection);
        }
        refusal =
                use == Use.DRAW
                        ? CounterRefusals.ofDraw(selection, stored, table.damage().enforced())
                        : null;
        refusal = refusal == null && stored == null ? noRoom(selection, use) : refusal;
        if (refusal != null) {
            return refusal;
        }
        Counters counters = selection.counters();
        Sequence counter = selection.asSequence(stored);
        Accounts accounts = stored == null ? null : counters.ownAccounts(stored);
        if (accounts != null) {
            counter.setAccounts(accounts);
        }
        long countBefore = accounts == null ? 0 : accounts.count();
        long bytesBefore = accounts == null ? 0 : accounts.heapBytes();
        boolean skips =
                stored == null
                        && skipsMargin(counters, use)
                        && !(use == Use.LOAD && selection.isPeriodClosed());
        if (skips) {
            skipMargin(counter, counters.skip());
        }
        Answer answer = command.apply(counter);
        if (answer instanceof Answer.Rejected rejected) {
            table.close(stored == null ? counter.accounts() : null);
            return CounterRefusals.naming(selection, rejected);
        } else if (stored == null && !creates(counters, use)) {
            table.close(counter.accounts());
        } else {
            counters.countAccounts(-countBefore, -bytesBefore);
            store(selection, counter, latestDay(selection, stored, counter, use));
        }
        return skips && use == Use.DRAW ? warned(answer, selection) : answer;
    }

    /**
     * Only a setval that does not move the counter forward can move the date back, so that the
     * owner can undo a mistyped one.
     */
    private static int latestDay(
            Selection selection, @Nullable Counter stored, Sequence after, Use use) {
        if (!selection.whole().definition().numbering().datesInOrder()) {
            return Days.NONE;
        }
        int before = stored == null ? Days.NONE : stored.latestDay();
        if (use == Use.SET
                && stored != null
                && Long.compare(after.lastValue(), stored.lastValue())
                        != Long.signum(after.definition().increment())) {
            return selection.day();
        }
        return use == Use.SET || use == Use.DRAW || use == Use.RECOVER
                ? Math.max(before, selection.day())
                : before;
    }

    private static boolean isClosed(Selection selection, Use use, boolean exists) {
        return switch (use) {
            case DRAW -> selection.day() < selection.counters().closedBefore();
            case ADVANCE, SET ->
                    selection.isPeriodClosed()
                            && Damage.of(selection.whole(), selection.key()) == null;
            case END, RESTORE, RECOVER -> !exists && selection.isPeriodClosed();
            case FORGET, LOAD, CHECK, CHECK_LOAD -> false;
        };
    }

    private static boolean skipsMargin(Counters counters, Use use) {
        return counters.skip() > 0
                && use != Use.SET
                && use != Use.RECOVER
                && use != Use.FORGET
                && use != Use.CHECK_LOAD;
    }

    /** An unknown counter has numbers to settle only within its margin. */
    private static boolean creates(Counters counters, Use use) {
        return use == Use.END
                ? counters.skip() > 0
                : use != Use.FORGET && use != Use.CHECK && use != Use.CHECK_LOAD;
    }

    private @Nullable Answer noRoom(Selection selection, Use use) {
        Sequence whole = selection.whole();

        long bytes = Counter.heapBytes(selection.series(), whole.definition().accounts());
        return creates(selection.counters(), use) && use != Use.RECOVER
                ? noRoom(whole, 1, bytes, use != Use.RESTORE && use != Use.LOAD)
                : null;
    }

    /** The refusal if these new counters would exceed the budget or quota; otherwise null. */
    public @Nullable Answer noRoom(Sequence whole, long count, long bytes, boolean withinQuota) {
        long more = bytes + (whole.counterBytes() == 0 && count > 0 ? HeapBytes.COUNTER_TABLE : 0);
        if (!table.memory().hasRoom(more)) {
            return Refusals.noMemory(count == 1 ? "another counter" : "more counters");
        }
        return withinQuota && count > 0
                ? Quotas.refusalOfCounters(table, whole, count, more)
                : null;
    }

    /** The last value that a new counter skips, capped at the last step within its range. */
    public static long endOfMargin(SequenceDefinition definition, long skip) {
        long step = definition.increment();
        BigInteger end =
                BigInteger.valueOf(step)
                        .multiply(BigInteger.valueOf(skip - 1))
                        .add(BigInteger.valueOf(definition.start()))
                        .min(BigInteger.valueOf(definition.maxValue()))
                        .max(BigInteger.valueOf(definition.minValue()));
        return Objects.requireNonNull(new Grid(definition.start(), step).upTo(end.longValue()));
    }

    private void skipMargin(Sequence counter, long skip) {
        long last = endOfMargin(counter.definition(), skip);
        Skips.put(table, counter, last, true, MARGIN);
        counter.set(last, true);
    }

    private Answer warned(Answer answer, Selection selection) {
        return answer instanceof Answer.Granted granted
                        && (granted.count() == 1 || table.damage().enforced())
                ? new Answer.Warned(
                        granted,
                        new NoticeText(
                                SqlState.COUNTER_SKIPPED,
                                selection.shown()
                                        + " skipped "
                                        + selection.counters().skip()
                                        + " values, because it may have been used before a restore; once all such counters are set, run ALTER SEQUENCE "
                                        + selection.whole().name().display()
                                        + " NEW COUNTERS SKIP 0"))
                : answer;
    }

    /** Stores the position, or frees a counter of a closed period that has no accounts left. */
    private void store(Selection selection, Sequence counter, int latestDay) {
        Counters counters = selection.counters();
        long before = counters.heapBytes();
        Accounts accounts = counter.accounts();
        accounts = accounts == null || accounts.last() == null ? null : accounts;
        counters.put(
                selection.key(),
                selection.series(),
                counter.lastValue(),
                counter.isCalled(),
                latestDay,
                accounts);
        counters.countAccounts(accounts, 1);
        if (selection.isPeriodClosed()) {
            freeIfDone(counters, Objects.requireNonNull(selection.counter()));
        }
        selection.whole().setDraws(counter.draws());
        table.memory().countCounters(counters.heapBytes() - before);
    }

    /** Frees a counter of a closed period, unless it has accounts. */
    public void freeIfDone(Counters counters, Counter counter) {
        if (counter.accountCount() == 0) {
            counters.countAccounts(counter.accounts(), -1);
            table.close(counter.accounts());
            counters.remove(counter);
        }
    }

    /** Adds to the margin of new counters, if the sequence exists and has counters. */
    public void skipMore(SequenceName name, long more) {
        Sequence sequence = table.find(name);
        Counters counters = sequence == null ? null : sequence.counters();
        if (counters != null) {
            counters.setSkip(counters.skip() + Math.min(more, Long.MAX_VALUE - counters.skip()));
        }
    }
}

package io.nextval.server.state.sequences.reads;

import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.sequences.Counter;
import io.nextval.server.state.sequences.CounterAccess;
import io.nextval.server.state.sequences.CounterRefusals;
import io.nextval.server.state.sequences.Counters;
import io.nextval.server.state.sequences.Damage;
import io.nextval.server.state.sequences.Selection;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.CounterReader;
import io.nextval.server.state.view.SequenceList;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** Reads one counter of a sequence, and changes nothing. The applying thread only. */
public final class CounterReads implements CounterReader {
    private static final int HALF_CENTURY_DAYS = 50 * 365;

    private final SequenceTable table;

    public CounterReads(SequenceTable table) {
        this.table = table;
    }

    @Override
    public Answer peek(long id, CounterChoice choice) {
        Sequence sequence = Objects.requireNonNull(table.look(id));
        Answer refusal = CounterRefusals.of(sequence, choice);
        if (refusal != null) {
            return refusal;
        } else if (sequence.counters() == null) {
            return Codes.of(preview(sequence), sequence, "", Days.NONE);
        }
        Selection selection = Selection.of(sequence, choice);
        if (selection.day() < selection.counters().closedBefore()) {
            return CounterRefusals.closed(selection);
        }
        Counter stored = selection.counter();
        refusal = CounterRefusals.ofDraw(selection, stored, table.damage().enforced());
        if (refusal != null) {
            return refusal;
        }
        Sequence counter = selection.asSequence(stored);
        long skip = selection.counters().skip();
        if (stored == null && skip > 0) {
            counter.set(CounterAccess.endOfMargin(sequence.definition(), skip), true);
        }
        return Codes.of(preview(counter), sequence, selection.series(), selection.day());
    }

    @Override
    public @Nullable Answer numberOf(long id, String series, String code) {
        Sequence sequence = Objects.requireNonNull(table.look(id));
        Numbering numbering = sequence.definition().numbering();
        if (numbering.format().isEmpty()) {
            return CounterRefusals.wrongState(
                    CounterRefusals.shown(sequence)
                            + " has no FORMAT, so its texts are its numbers",
                    "");
        } else if (!numbering.printsSeries()
                && CounterRefusals.ofSeries(sequence, new CounterChoice(series, Days.NONE))
                        instanceof Answer.Rejected refusal) {
            return refusal;
        }
        return CodeReading.all(numbering, series, code, (name, day) -> wasUsed(sequence, name, day))
                .stream()
                .filter(reading -> hasPassed(sequence, reading))
                .reduce((earlier, later) -> later)
                .map(reading -> new Answer.Granted(id, reading.number(), 1, 0, null))
                .orElse(null);
    }

    /** Whether the counter exists, or CLOSE BEFORE may have freed it in the last 50 years. */
    private static boolean wasUsed(Sequence sequence, String series, int day) {
        Counters counters = sequence.counters();
        if (counters == null) {
            return true;
        }
        Selection selection = Selection.of(sequence, new CounterChoice(series, day));
        return selection.counter() != null
                || (selection.isPeriodClosed()
                        && counters.closedBefore() - day < HALF_CENTURY_DAYS);
    }

    private static boolean hasPassed(Sequence sequence, CodeReading reading) {
        SequenceDefinition definition = sequence.definition();
        long number = reading.number();
        if (number < definition.minValue() || number > definition.maxValue()) {
            return false;
        } else if (sequence.counters() == null) {
            return sequence.hasPassed(number);
        }
        Counter counter =
                Selection.of(sequence, new CounterChoice(reading.series(), reading.day()))
                        .counter();
        return counter == null || counter.hasPassed(number, definition.increment());
    }

    private static Answer preview(Sequence sequence) {
        Answer refusal = Damage.refusalToDraw(sequence);
        return refusal != null ? refusal : sequence.previewNext();
    }

    @Override
    public @Nullable Answer refusal(long id, CounterChoice choice) {
        return CounterRefusals.of(Objects.requireNonNull(table.look(id)), choice);
    }

    @Override
    public @Nullable Accounts accounts(long id, CounterChoice choice) {
        return accounts(Objects.requireNonNull(table.look(id)), choice);
    }

    public static @Nullable Accounts accounts(Sequence sequence, CounterChoice choice) {
        if (sequence.counters() == null) {
            return sequence.accounts();
        }
        Counter counter = Selection.of(sequence, choice).counter();
        return counter == null ? null : counter.accounts();
    }

    @Override
    public @Nullable CounterList listRepaired(
            SequenceName name, long nowMillis, boolean laterPage) {
        Sequence sequence = table.look(name);
        Counters counters = sequence == null ? null : sequence.counters();
        return sequence == null || counters == null
                ? null
                : new RepairedCounters(
                        sequence.info(nowMillis)
                                .with(table.damage().preview(sequence, nowMillis, laterPage)),
                        counters);
    }

    @Override
    public SequenceList sequence(long id, long nowMillis) {
        return new ListedSequences(table.view(id), nowMillis, null);
    }

    @Override
    public SequenceList sequencesForDump(long nowMillis) {
        return new ListedSequences(table.view(), nowMillis, table.damage().preview(nowMillis));
    }
}

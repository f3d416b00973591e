package io.nextval.server.state.sequences;

import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * The counter that a command works on.
 *
 * @param whole the sequence that has the counter
 * @param series empty if the sequence has none
 * @param day the date of the document; {@link Days#NONE} if the sequence needs none
 * @param key see {@link CounterKeys}
 */
public record Selection(Sequence whole, String series, int day, long key) {
    /** Selects by a choice that {@link CounterRefusals#of} accepts. */
    public static Selection of(Sequence whole, CounterChoice choice) {
        Numbering numbering = whole.definition().numbering();
        int day = numbering.needsDate() ? choice.day() : Days.NONE;
        long key = CounterKeys.key(choice.series(), numbering.periodStart(day));
        return new Selection(whole, choice.series(), day, key);
    }

    public Counters counters() {
        return Objects.requireNonNull(whole.counters());
    }

    /** The stored counter; null if it is new, or was freed. */
    public @Nullable Counter counter() {
        return counters().find(key, series);
    }

    int periodStart() {
        return CounterKeys.day(key);
    }

    public boolean isPeriodClosed() {
        return counters().isClosed(periodStart(), whole.definition().numbering());
    }

    /**
     * The counter as a sequence, for the length of one command.
     *
     * @param stored its position; null for a new counter
     */
    public Sequence asSequence(@Nullable Counter stored) {
        return stored == null
                ? whole.counter(this, whole.definition().start(), false)
                : whole.counter(this, stored.lastValue(), stored.isCalled());
    }

    /** The counter's name for messages. */
    public String shown() {
        String period =
                periodStart() == Days.NONE
                        ? ""
                        : " for the period from " + Days.text(periodStart());
        return "the counter" + (series.isEmpty() ? "" : " of series \"" + series + '"') + period;
    }
}

package io.nextval.server.state.sequences;

import io.nextval.rules.FormatViolation;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

/** The refusals of commands on counters. Their texts are part of the replicated state. */
public final class CounterRefusals {
    private CounterRefusals() {}

    /**
     * Why a choice selects no counter of the sequence; null if it selects one, or none is needed.
     */
    public static @Nullable Answer of(Sequence sequence, CounterChoice choice) {
        Answer refusal = ofSeries(sequence, choice);
        Numbering numbering = sequence.definition().numbering();
        if (refusal != null || choice.hasOwnDate() || !numbering.needsDate()) {
            return refusal;
        } else if (numbering.zone().isEmpty()) {
            return invalid(
                    shown(sequence) + " requires on_date, because it has no TIME ZONE",
                    "Pass the document's date, as in on_date => '2026-03-31', or let the cluster take today's: ALTER SEQUENCE "
                            + sequence.name().display()
                            + " TIME ZONE 'UTC'.");
        }
        return numbering.zone().equals(choice.zone())
                ? null
                : new Answer.NeedsDate(numbering.zone());
    }

    public static @Nullable Answer ofSeries(Sequence sequence, CounterChoice choice) {
        if (sequence.definition().numbering().series() != choice.series().isEmpty()) {
            return null;
        }
        return choice.series().isEmpty()
                ? invalid(
                        shown(sequence) + " requires a series, because it is defined WITH SERIES",
                        "Pass the argument series; in SQL, write series => 'acme'.")
                : invalid(
                        shown(sequence) + " takes no series, because it is not defined WITH SERIES",
                        "Omit the series, or create the sequence WITH SERIES.");
    }

    public static Answer closed(Selection counter) {
        return wrongState(
                shown(counter.whole())
                        + " is closed before "
                        + Days.text(counter.counters().closedBefore())
                        + ", and refuses the date "
                        + Days.text(counter.day()),
                "Use a date that is still open. A closed date cannot be reopened.");
    }

    /** Why an open counter refuses a draw for its date or its series; null if it does not. */
    public static @Nullable Answer ofDraw(
            Selection counter, @Nullable Counter stored, boolean enforced) {
        Sequence whole = counter.whole();
        if (stored != null) {
            return counter.day() >= stored.latestDay()
                    ? null
                    : naming(
                            counter,
                            (Answer.Rejected)
                                    wrongState(
                                            shown(whole)
                                                    + " keeps dates in order, and refuses "
                                                    + Days.text(counter.day())
                                                    + " after "
                                                    + Days.text(stored.latestDay()),
                                            "Use that date or a later one. If it was a mistake, call setval with the counter's last value and an earlier on_date."));
        }
        String other =
                enforced && whole.definition().numbering().hasSeriesInReference(counter.day())
                        ? counter.counters().lookalike(counter.series(), counter.periodStart())
                        : null;
        return other == null
                ? null
                : invalid(
                        "series \""
                                + counter.series()
                                + "\" of "
                                + shown(whole)
                                + " would repeat the creditor references of series \""
                                + other
                                + '"',
                        "A creditor reference ignores case and punctuation. Use a series that differs in a letter or a digit.");
    }

    public static Answer unformatted(Sequence sequence, long number, FormatViolation e) {
        return invalid(
                "number "
                        + number
                        + " of "
                        + shown(sequence)
                        + " cannot be formatted: "
                        + e.getMessage(),
                "");
    }

    /**
     * A counter that moves back forgets keys, which name their series only by its hash. In the rare
     * case that another series of the period has the same hash, it would forget those too.
     */
    public static @Nullable Answer ofMoveBack(Sequence counter, long value) {
        Selection selection = counter.selection();
        boolean ambiguous =
                selection != null
                        && counter.keyCount() > 0
                        && (value == counter.lastValue() || counter.hasPassed(value))
                        && selection
                                .counters()
                                .any(
                                        selection.key(),
                                        other -> !other.series().equals(selection.series()));
        return ambiguous
                ? wrongState(
                        "setval cannot move this counter back, because its idempotency keys cannot be told from those of another series",
                        "Move it forward only, or use another series.")
                : null;
    }

    public static Answer noCounters(Sequence sequence) {
        return wrongState(
                shown(sequence) + " has no counters",
                "Only a sequence with SERIES, PER or a date in its FORMAT has them.");
    }

    /** Adds the counter to a refusal that names only its sequence. */
    public static Answer naming(Selection counter, Answer.Rejected refusal) {
        String detail = "The call was for " + counter.shown() + '.';
        return new Answer.Rejected(
                refusal.sqlState(),
                refusal.message(),
                refusal.detail().isEmpty() ? detail : detail + ' ' + refusal.detail(),
                refusal.hint());
    }

    public static Answer invalid(String message, String hint) {
        return Refusals.rejected(SqlState.INVALID_PARAMETER_VALUE, message, "", hint);
    }

    public static Answer wrongState(String message, String hint) {
        return Refusals.rejected(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, message, "", hint);
    }

    public static String shown(Sequence sequence) {
        return "sequence \"" + sequence.name().name() + '"';
    }
}

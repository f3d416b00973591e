package io.nextval.server.state.sequences;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.view.DamagedSequence;
import io.nextval.server.state.view.Violation;
import io.nextval.server.state.view.Violation.Rule;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;

/** The answers of a damaged or loading sequence. The texts are part of the replicated state. */
public final class DamageAnswers {

    private static final int NUMBERS_NAMED_MAX = 10;

    private DamageAnswers() {}

    static Answer loading(Sequence sequence) {
        return Refusals.rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                CounterRefusals.shown(sequence)
                        + " is still being loaded from a backup or another cluster",
                "Some of its counters, keys or accounts may be missing, so a draw could repeat a number.",
                "If the load was interrupted, run nextval import again. To use the sequence as it is, run ALTER SEQUENCE "
                        + name(sequence)
                        + " NO LOADING.");
    }

    public static Answer refusal(Sequence sequence, Violation violation) {
        return Refusals.rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                CounterRefusals.shown(sequence) + " is damaged: " + problem(sequence, violation),
                "It issues no numbers until it is repaired, because it could repeat one.",
                "To repair it, its owner must " + remedy(sequence, violation));
    }

    static DamagedSequence described(Sequence sequence, long nowMillis) {
        Violation first = sequence.violations().get(0);
        int more = sequence.violations().size() - 1;
        return new DamagedSequence(
                sequence.info(nowMillis),
                problem(sequence, first) + (more == 0 ? "" : "; other damaged counters: " + more),
                "its owner must " + remedy(sequence, first));
    }

    private static String problem(Sequence sequence, Violation violation) {
        Selection counter = counter(sequence, violation);
        String subject = counter == null ? "it" : counter.shown();
        return switch (violation.rule()) {
            case DEFINITION ->
                    "its definition is invalid: "
                            + DefinitionCheck.problemOf(sequence.definition());
            case ONE_ACCOUNT_PER_NUMBER ->
                    subject
                            + " went back, and may have issued numbers up to "
                            + violation.reached()
                            + " twice";
            case PAST_ACCOUNTS ->
                    subject + " is behind its accounts, which reach " + violation.reached();
            case PAST_KEYS ->
                    subject + " is behind its idempotency keys, which reach " + violation.reached();
            case WITHIN_BOUNDS -> subject + " is outside MINVALUE and MAXVALUE";
        };
    }

    private static String remedy(Sequence sequence, Violation violation) {
        if (violation.rule() == Rule.DEFINITION) {
            return "correct the definition with ALTER SEQUENCE";
        }
        SequenceDefinition definition = sequence.definition();
        long reached = violation.reached();
        String widen =
                reached > definition.maxValue()
                        ? "raise MAXVALUE, then "
                        : reached < definition.minValue() ? "lower MINVALUE, then " : "";
        String save =
                violation.rule() == Rule.ONE_ACCOUNT_PER_NUMBER
                        ? "save its rows of nextval.numbers, then "
                        : "";
        Selection counter = counter(sequence, violation);
        String series =
                counter == null || counter.series().isEmpty()
                        ? ""
                        : ", series => " + SqlQuotes.literal(counter.series());
        String date =
                counter == null || !definition.numbering().needsDate()
                        ? ""
                        : ", on_date => "
                                + SqlQuotes.literal(
                                        Days.text(Math.max(counter.periodStart(), Days.MIN)));
        return save
                + widen
                + "move it forward: SELECT advance("
                + SqlQuotes.literal(name(sequence))
                + ", "
                + reached
                + series
                + date
                + ")";
    }

    private static @Nullable Selection counter(Sequence sequence, Violation violation) {
        Counters counters = sequence.counters();
        if (counters == null || violation.counter() == Violation.WHOLE) {
            return null;
        }
        Iterator<Counter> from = counters.from(violation.counter());
        Counter first = from.hasNext() ? from.next() : null;
        String series = first != null && first.key() == violation.counter() ? first.series() : "";
        return new Selection(sequence, series, Days.NONE, violation.counter());
    }

    private static String name(Sequence sequence) {
        return Identifier.quoteIfNeeded(sequence.name().schema())
                + '.'
                + Identifier.quoteIfNeeded(sequence.name().name());
    }

    static NoticeText duplicates(Sequence sequence, List<Long> numbers) {
        String named =
                numbers.stream()
                        .limit(NUMBERS_NAMED_MAX)
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "));
        int more = numbers.size() - NUMBERS_NAMED_MAX;
        return new NoticeText(
                Answer.FORGOTTEN,
                CounterRefusals.shown(sequence)
                        + " has issued these numbers twice, and keeps only the first account of each: "
                        + named
                        + (more > 0 ? " and " + more + " more" : ""));
    }
}

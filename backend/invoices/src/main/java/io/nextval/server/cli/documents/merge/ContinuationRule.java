package io.nextval.server.cli.documents.merge;

import io.nextval.rules.Per;
import io.nextval.server.auditreport.Periods;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.documents.Doubt;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.cells.Cells;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.instruments.LogText;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters.Position;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rule for documents: a counter continues without a margin only on evidence. Pure.
 *
 * <p>Nothing can show that the documents after a backup are complete. But an export that is old,
 * filtered or misspelled is almost always wrong about the time before the backup too. So the
 * documents must agree with all that the records know of a counter, and continue it plausibly.
 * Absence is no evidence: a counter in use that has no documents is a doubt, or gets the margin if
 * its period is archived. Closed periods and unused counters need no documents.
 *
 * @param today see {@link Days}
 */
record ContinuationRule(PositionRule rule, int today) {

    /** Until so many days after its end, a period commonly gets back-dated documents. */
    private static final int ARCHIVED_AFTER_DAYS = 90;

    // How many values in a row may be on no document.
    private static final int GAP_OF_NEW_COUNTER_MAX = 10;
    private static final int GAP_WITH_ACCOUNTS_MAX = 100;
    private static final int GAP_MAX = 1_000;
    private static final int UNUSED_BLOCKS_MAX = 10;

    private static final Pattern WORD = Pattern.compile("0*(\\d+)|\\p{L}+");

    private Numbering numbering() {
        return rule.definition().numbering();
    }

    /**
     * Whether a counter's documents have been archived, so that it gets the margin.
     *
     * @param firstDay of the earliest period that has documents
     */
    boolean isArchived(CounterChoice choice, CounterFacts counter, int firstDay) {
        return counter.lastDocument == null
                && numbering().per() != Per.NONE
                && numbering().periodEnd(numbering().periodStart(choice.day()))
                        < today - ARCHIVED_AFTER_DAYS
                && (choice.day() < firstDay
                        || (counter.forgotten != null && counter.lastInUse == null));
    }

    /** Null if the documents have every number that the records require. */
    @Nullable Doubt missing(CounterChoice choice, CounterFacts counter) {
        Long required = lastRequired(counter);
        String found;
        if (rule.isClosed(choice.day())) {
            return null;
        } else if (counter.lastDocument == null && (required != null || counter.hasVoid)) {
            found =
                    " has issued numbers"
                            + (required == null ? "" : " up to " + required)
                            + ", but has no documents";
        } else if (counter.lastDocument != null
                && required != null
                && isAfter(required, counter.lastDocument)) {
            found =
                    " has issued number "
                            + required
                            + ", but its documents end at "
                            + counter.lastDocument;
        } else if (counter.hole != null) {
            found = " has settled number " + counter.hole + ", which is on no document";
        } else {
            return null;
        }
        return new Doubt(Doubt.Kind.MISSING, subject(choice), shown(choice) + found);
    }

    /** Whether the documents end before a number whose account shows that it is in use. */
    boolean endsEarly(CounterFacts counter) {
        return counter.lastInUse != null
                && (counter.lastDocument == null
                        || isAfter(counter.lastInUse, counter.lastDocument));
    }

    /** The last issued number, apart from those that are known to be void or skipped. */
    private @Nullable Long lastRequired(CounterFacts counter) {
        Position at = counter.recorded;
        if (at == null || counter.lastInUse != null) {
            return counter.lastInUse;
        } else if (counter.forgotten != null) {
            return counter.forgotten;
        } else if (rule.definition().accounts()) {
            return null; // the numbers before a counter's first account do not count
        } else if (at.called()) {
            return at.value();
        }
        // A dump describes a sequence without counters by its next value.
        return numbering().hasCounters() ? null : before(at.value());
    }

    private @Nullable Long before(long number) {
        return isAfter(number, rule.definition().start())
                ? (Long) (number - rule.definition().increment())
                : null;
    }

    /** Null if a document plausibly continues a counter that has this next value. */
    @Nullable Doubt jump(
            CounterChoice choice, CounterFacts counter, NumberedDocument document, long next) {
        SequenceDefinition definition = rule.definition();
        boolean begins = counter.recorded == null && counter.lastDocument == null;
        double allowed =
                begins
                        ? (double) rule.settings().skip() + GAP_OF_NEW_COUNTER_MAX
                        : definition.accounts()
                                ? GAP_WITH_ACCOUNTS_MAX
                                : GAP_MAX + UNUSED_BLOCKS_MAX * Math.max(0, rule.blockMax() - 1.0);
        BigInteger gap =
                BigInteger.valueOf(document.number())
                        .subtract(BigInteger.valueOf(next))
                        .divide(BigInteger.valueOf(definition.increment()));
        return gap.doubleValue() <= allowed
                ? null
                : new Doubt(
                        Doubt.Kind.AHEAD,
                        document.where()
                                + " has number "
                                + document.number()
                                + ", but "
                                + shown(choice)
                                + (begins
                                        ? " is new, and would begin with "
                                        : " would continue with ")
                                + next
                                + causeOfJump(document));
    }

    /** Null unless a document without an account precedes START, as a truncated number does. */
    @Nullable Doubt early(NumberedDocument document) {
        long start = rule.definition().start();
        return isAfter(start, document.number())
                ? new Doubt(
                        Doubt.Kind.AHEAD,
                        document.where()
                                + " has number "
                                + document.number()
                                + ", but the sequence starts at "
                                + start)
                : null;
    }

    private String causeOfJump(NumberedDocument document) {
        if (!document.code().isEmpty()) {
            return numbering().scrambles()
                    ? "; its code " + LogText.quoted(document.code()) + " is probably mistyped"
                    : "";
        }
        CodeReading asCode =
                CodeReading.nearest(
                        numbering(), document.series(), Long.toString(document.number()), today);
        return asCode == null || asCode.number() == document.number()
                ? ""
                : "; that is the formatted text of number "
                        + asCode.number()
                        + ", so name the column code, or use --code-column";
    }

    /** Null unless a date that differs from the account's has selected the document's period. */
    @Nullable Doubt misdated(NumberedDocument document, ReportedAccount account) {
        return document.hasOtherDateThan(account)
                ? misdated(document, Days.text(account.day()))
                : null;
    }

    /** The doubt about a document whose number was drawn for another date; null if harmless. */
    @Nullable Doubt misdated(NumberedDocument document, String drawnFor) {
        return dateSelectsPeriod(document)
                ? new Doubt(
                        Doubt.Kind.DATES,
                        document.where()
                                + " is dated "
                                + Days.text(document.statedDay())
                                + ", but its number was drawn for "
                                + drawnFor)
                : null;
    }

    boolean dateSelectsPeriod(NumberedDocument document) {
        return numbering().per() != Per.NONE
                && (document.code().isEmpty() || numbering().format().isEmpty());
    }

    /** The new series that look like a known one, or like each other. */
    static List<Doubt> similar(Collection<CounterChoice> counters, Predicate<String> known) {
        Map<Boolean, List<String>> series =
                counters.stream()
                        .map(CounterChoice::series)
                        .distinct()
                        .collect(Collectors.partitioningBy(known));
        Map<String, String> byOutline = new HashMap<>();
        Objects.requireNonNull(series.get(true))
                .forEach(name -> byOutline.put(outline(name), name));
        List<Doubt> doubts = new ArrayList<>();
        for (String name : Objects.requireNonNull(series.get(false))) {
            String other = byOutline.putIfAbsent(outline(name), name);
            if (other != null) {
                doubts.add(
                        new Doubt(
                                Doubt.Kind.SIMILAR,
                                Doubt.escaped(name),
                                "series "
                                        + LogText.quoted(name)
                                        + " is new, and looks like "
                                        + LogText.quoted(other)));
            }
        }
        return doubts;
    }

    /**
     * A name without capitals, accents, leading zeros, and punctuation that separates no digits.
     */
    private static String outline(String series) {
        Long number = Cells.number(series);
        String text =
                Normalizer.normalize(
                                number == null ? series : number.toString(), Normalizer.Form.NFKD)
                        .toLowerCase(Locale.ROOT);
        return WORD.matcher(text)
                .results()
                .map(word -> word.group(1) == null ? word.group() : "<" + word.group(1) + ">")
                .collect(Collectors.joining());
    }

    boolean isAfter(long number, long other) {
        return rule.definition().increment() > 0 ? number > other : number < other;
    }

    /** A counter, as {@code --accept} names it; empty if the sequence has only one. */
    String subject(CounterChoice choice) {
        String series = Doubt.escaped(choice.series());
        String period = Periods.name(numbering(), numbering().periodStart(choice.day()));
        return series.isEmpty() || period.isEmpty() ? series + period : series + "/" + period;
    }

    /** A counter, as messages name it. */
    String shown(CounterChoice choice) {
        return shown(numbering(), choice);
    }

    static String shown(Numbering numbering, CounterChoice choice) {
        String period = Periods.name(numbering, numbering.periodStart(choice.day()));
        return choice.series().isEmpty()
                ? (period.isEmpty() ? "the sequence" : "the period " + period)
                : "series "
                        + LogText.quoted(choice.series())
                        + (period.isEmpty() ? "" : " in " + period);
    }
}

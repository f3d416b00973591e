package io.nextval.server.cli.documents.ranges;

import io.nextval.rules.SummaryHash;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.command.value.Summary;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Recovers the dates for which the numbers of a summarized range were drawn, from its digest and
 * its documents. One thread.
 *
 * <p>The digest is a sum with one term for each number. The documents give most terms, and this
 * class tries the dates of the range for the few others: those of missing documents, or of a single
 * changed one. It accepts only dates that give the digest exactly. A wrong guess practically never
 * does that, see {@link DigestSearch}, so the dates are as reliable as those of whole accounts.
 */
public final class RangeDates {
    /** The limit on the guesses for a single changed date. */
    private static final int GUESSES_MAX = 1_000_000;

    private final Numbering numbering;
    private final SummarizedRange range;
    private final Summary summary;
    private final int width;
    private final int[] days;
    private final Outcome outcome;

    /** What the digest says about the dates. */
    public enum Outcome {
        /** Each number has its date, which may differ from that of its document. */
        KNOWN,
        /**
         * Some documents have other dates than their numbers, and the digest does not say which.
         */
        DIFFERENT,
        /** Too many documents have no usable date, or the range has no dates. */
        UNKNOWN
    }

    RangeDates(Numbering numbering, SummarizedRange range) {
        this.numbering = numbering;
        this.range = range;
        summary = range.summary();
        width = summary.lastDay() - summary.firstDay() + 1;
        days = new int[range.size()];
        outcome = summary.hasDates() ? recover() : Outcome.UNKNOWN;
    }

    public Outcome outcome() {
        return outcome;
    }

    /** The date of a number; {@link Days#NONE} unless the outcome is {@link Outcome#KNOWN}. */
    public int day(int index) {
        return outcome == Outcome.KNOWN ? days[index] : Days.NONE;
    }

    /** Whether a date differs from that of its number, although {@link #excludes} names none. */
    public boolean hasHiddenDifference() {
        return range.documents().noneMatch(this::excludes)
                && (outcome == Outcome.DIFFERENT
                        || IntStream.range(0, days.length).anyMatch(this::differs));
    }

    private boolean differs(int index) {
        NumberedDocument document = range.document(index);
        return document != null
                && document.statedDay() != Days.NONE
                && day(index) != Days.NONE
                && day(index) != document.statedDay()
                && day(index) != restoredDay(document);
    }

    /** Whether a document has a date that no number of the range can have. */
    public boolean excludes(NumberedDocument document) {
        return summary.hasDates()
                && document.statedDay() != Days.NONE
                && !range.spans(document.statedDay())
                && restoredDay(document) == Days.NONE;
    }

    private Outcome recover() {
        if (width == 1) {
            Arrays.fill(days, summary.firstDay());
            return Outcome.KNOWN;
        }
        Arrays.setAll(days, index -> dayOf(range.document(index)));
        long rest = summary.dateDigest();
        for (int i = 0; i < days.length; i++) {
            rest -= term(i, days[i]);
        }
        boolean allDated = Arrays.stream(days).noneMatch(day -> day == Days.NONE);
        if (allDated && (rest == 0 || findRestoredRun(rest))) {
            return Outcome.KNOWN;
        }
        int[] open = IntStream.range(0, days.length).filter(i -> !range.spans(days[i])).toArray();
        if (open.length == 0) {
            return findOneChange(rest) ? Outcome.KNOWN : Outcome.DIFFERENT;
        }
        for (int index : open) {
            rest += term(index, days[index]);
        }
        // Most documents are dated between their neighbours, which leaves far fewer dates to try.
        IntFunction<int[]> anyDay = index -> new int[] {summary.firstDay(), summary.lastDay()};
        if (findOpen(open, betweenNeighbours(), rest) || findOpen(open, anyDay, rest)) {
            return Outcome.KNOWN;
        } else if (!DigestSearch.isFeasible(lengths(open, anyDay))) {
            return Outcome.UNKNOWN;
        }
        return allDated
                        || range.documents()
                                .allMatch(document -> restoredDay(document) == Days.NONE)
                ? Outcome.DIFFERENT
                : Outcome.UNKNOWN;
    }

    private long term(int index, int day) {
        return day == Days.NONE ? 0 : Summary.hashOfDate(range.number(index), day);
    }

    /** The date in a document's row, or else in its text if that names a single day. */
    private int dayOf(@Nullable NumberedDocument document) {
        if (document == null) {
            return Days.NONE;
        } else if (document.statedDay() != Days.NONE || !range.spans(document.day())) {
            return document.statedDay();
        }
        return document.code().isEmpty()
                        || document.code().equals(text(document, document.day() + 1))
                ? Days.NONE
                : document.day();
    }

    private @Nullable String text(NumberedDocument document, int day) {
        return numbering.codeIfKnown(
                document.series(), range.account().period(), day, document.number());
    }

    /** The dates of the nearest documents before and after a number, the earlier one first. */
    private IntFunction<int[]> betweenNeighbours() {
        int[] before = days.clone();
        int[] after = days.clone();
        int last = days.length - 1;
        for (int i = 0; i <= last; i++) {
            if (!range.spans(before[i])) {
                before[i] = i == 0 ? summary.firstDay() : before[i - 1];
            }
            if (!range.spans(after[last - i])) {
                after[last - i] = i == 0 ? summary.lastDay() : after[last - i + 1];
            }
        }
        return i -> new int[] {Math.min(before[i], after[i]), Math.max(before[i], after[i])};
    }

    private static int[] lengths(int[] open, IntFunction<int[]> bounds) {
        return IntStream.of(open).mapToObj(bounds).mapToInt(day -> day[1] - day[0] + 1).toArray();
    }

    /** Tries, for each open number, all dates from the first to the second of its bounds. */
    private boolean findOpen(int[] open, IntFunction<int[]> bounds, long rest) {
        if (!DigestSearch.isFeasible(lengths(open, bounds))) {
            return false;
        }
        List<long[]> terms = new ArrayList<>();
        int[] firstDays = new int[open.length];
        for (int i = 0; i < open.length; i++) {
            int index = open[i];
            int[] tried = bounds.apply(index);
            firstDays[i] = tried[0];
            terms.add(
                    IntStream.rangeClosed(tried[0], tried[1])
                            .mapToLong(day -> term(index, day))
                            .toArray());
        }
        int[] offsets = DigestSearch.find(terms, rest);
        for (int i = 0; offsets != null && i < open.length; i++) {
            days[open[i]] = firstDays[i] + offsets[i];
        }
        return offsets != null;
    }

    /**
     * Back-dated documents can make a range wide; this then tries its first and its latest dates.
     */
    private boolean findOneChange(long rest) {
        int tried = Math.min(width, GUESSES_MAX / days.length);
        List<Integer> candidates =
                IntStream.range(0, tried)
                        .mapToObj(
                                back ->
                                        back == tried - 1
                                                ? summary.firstDay()
                                                : summary.lastDay() - back)
                        .toList();
        List<String> texts = candidates.stream().map(Days::text).toList();
        for (int i = 0; i < days.length; i++) {
            long wanted = rest + term(i, days[i]);
            for (int candidate = 0; candidate < tried; candidate++) {
                if (SummaryHash.of(range.number(i), texts.get(candidate)) == wanted) {
                    days[i] = candidates.get(candidate);
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Looks for consecutive accounts that were restored from bare texts. They explain the rest if
     * two running sums of their corrections differ by it.
     */
    private boolean findRestoredRun(long rest) {
        if (range.account().drawnMillis() != 0) {
            return false;
        }
        int[] restored = days.clone();
        Map<Long, Integer> starts = new HashMap<>(Map.of(0L, 0));
        long sum = 0;
        for (int i = 0; i < days.length; i++) {
            NumberedDocument document = range.document(i);
            int day = document == null ? Days.NONE : restoredDay(document);
            if (day != Days.NONE) {
                restored[i] = day;
                sum += term(i, day) - term(i, days[i]);
            }
            Integer start = starts.get(sum - rest);
            if (start != null) {
                System.arraycopy(restored, start, days, start, i + 1 - start);
                return true;
            }
            starts.put(sum, i + 1);
        }
        return false;
    }

    /**
     * The date that a document's account had if it was restored from its bare text: the first day
     * that fits. None if the range rules that out.
     */
    private int restoredDay(NumberedDocument document) {
        String text =
                range.account().drawnMillis() != 0
                                || document.day() == Days.NONE
                                || numbering.lacksSecret()
                        ? null
                        : text(document, document.day());
        CodeReading reading =
                text == null
                        ? null
                        : CodeReading.nearest(numbering, document.series(), text, document.day());
        return reading != null && range.spans(reading.day()) ? reading.day() : Days.NONE;
    }
}

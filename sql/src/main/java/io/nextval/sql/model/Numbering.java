package io.nextval.sql.model;

import io.nextval.rules.FormatField;
import io.nextval.rules.FormatViolation;
import io.nextval.rules.Per;
import io.nextval.rules.PeriodCalendar;
import io.nextval.rules.SqlQuotes;
import io.nextval.sql.error.Errors;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a sequence numbers documents: which counter a series and a date select, and how a number is
 * written. Uses no clock and no zone rules, so the state machine may call it. Days are those of
 * {@link Days}.
 *
 * @param series whether each series has its own counters
 * @param per the length of a period, each of which has its own counter
 * @param startMonth the month in which a year begins, from 1 to 12
 * @param startDay the day of that month
 * @param zone the time zone that decides today's date; empty if callers must pass a date
 * @param format see {@link CodeFormat}; empty for the bare number
 * @param changes the formats of later periods, ascending
 * @param secret the key of the field {X}. A definition that was read from a view lacks it
 * @param datesInOrder whether a counter refuses a date before its latest one
 */
public record Numbering(
        boolean series,
        Per per,
        int startMonth,
        int startDay,
        String zone,
        String format,
        List<Change> changes,
        Secret secret,
        boolean datesInOrder) {
    /** The numbering of a plain sequence. */
    public static final Numbering NONE = new Numbering(false, Per.NONE, 1, "", "");

    /** UTF-8 bytes of a series. */
    public static final int SERIES_BYTES_MAX = 63;

    /** Later formats of one sequence. */
    public static final int CHANGES_MAX = 16;

    /** Bytes of the name of a time zone. */
    public static final int ZONE_BYTES_MAX = 64;

    /** A format for the periods from a date on. */
    public record Change(int from, String format) {
        /** The clause of CREATE and ALTER SEQUENCE. */
        public String toSql() {
            return "FORMAT " + SqlQuotes.literal(format) + " FROM '" + Days.text(from) + "'";
        }
    }

    public Numbering {
        changes = List.copyOf(changes);
    }

    /** A numbering with only the options of release 0.2.0. */
    public Numbering(boolean series, Per per, int startMonth, String zone, String format) {
        this(series, per, startMonth, 1, zone, format, List.of(), Secret.NONE, false);
    }

    public Numbering withSecret(Secret other) {
        return new Numbering(
                series, per, startMonth, startDay, zone, format, changes, other, datesInOrder);
    }

    /** The first format and all later ones; empty if there is none. */
    public List<String> formats() {
        return format.isEmpty()
                ? List.of()
                : changes.isEmpty()
                        ? List.of(format)
                        : Stream.concat(Stream.of(format), changes.stream().map(Change::format))
                                .toList();
    }

    /** The format of a date. */
    public String formatOn(int day) {
        String found = format;
        for (Change change : changes) {
            found = change.from() <= day ? change.format() : found;
        }
        return found;
    }

    /** Whether a format has the field {X}. */
    public boolean scrambles() {
        return parsed().anyMatch(CodeFormat::scrambles);
    }

    /** Whether it cannot print or read its texts, because its secret is missing. */
    public boolean lacksSecret() {
        return secret.isNone() && scrambles();
    }

    /** The formats that parse; {@link #problem} reports any other. */
    private Stream<CodeFormat> parsed() {
        return formats().stream()
                .flatMap(
                        text -> {
                            try {
                                return Stream.of(CodeFormat.of(text));
                            } catch (FormatViolation e) {
                                return Stream.empty();
                            }
                        });
    }

    /**
     * The largest number that {X} in the latest format can print, which is the default of MAXVALUE.
     */
    public long largestNumber() {
        CodeFormat latest = parsed().reduce((earlier, later) -> later).orElse(null);
        return latest != null && latest.scrambles() ? latest.number().largest() : Long.MAX_VALUE;
    }

    /** Whether a format has a field that release 0.2.0 does not know. */
    boolean hasLaterField() {
        return parsed().anyMatch(CodeFormat::hasLaterField);
    }

    /** Whether a format relies on the width of its number, which release 0.2.0 refuses. */
    public boolean needsFixedWidth() {
        return parsed().anyMatch(CodeFormat::needsFixedWidth);
    }

    public boolean isNone() {
        return equals(NONE);
    }

    /** Whether a draw needs a date, for its period or for its text. */
    public boolean needsDate() {
        return per != Per.NONE
                || datesInOrder
                || (!format.isEmpty() && !CodeFormat.of(format).dateParts().isEmpty());
    }

    /** Whether the numbers come from counters, and not from the sequence's own position. */
    public boolean hasCounters() {
        return series || needsDate();
    }

    /** Whether the texts contain their series. */
    public boolean printsSeries() {
        return !format.isEmpty() && parsed().allMatch(each -> each.has(FormatField.SERIES));
    }

    /** Whether the text of a date has its series inside a creditor reference. */
    public boolean hasSeriesInReference(int day) {
        return series
                && !format.isEmpty()
                && CodeFormat.of(formatOn(day)).has(FormatField.RF)
                && CodeFormat.of(formatOn(day)).has(FormatField.SERIES);
    }

    /** What remains of a series in a creditor reference, which ignores case and punctuation. */
    public static String asReference(String series) {
        return CheckDigits.asReference(series);
    }

    /** Whether both select the same counters. */
    public boolean countsLike(Numbering other) {
        return series == other.series
                && per == other.per
                && startMonth == other.startMonth
                && startDay == other.startDay
                && needsDate() == other.needsDate();
    }

    /**
     * The first date on which the other writes other texts: {@link Days#NONE} for all, and {@link
     * Integer#MAX_VALUE} for none.
     */
    public int firstDifference(Numbering other) {
        return Stream.concat(
                        Stream.of(Days.NONE),
                        Stream.concat(changes.stream(), other.changes.stream()).map(Change::from))
                .filter(
                        day ->
                                !formatOn(day).equals(other.formatOn(day))
                                        || (!secret.equals(other.secret)
                                                && CodeFormat.of(formatOn(day)).scrambles()))
                .min(Comparator.naturalOrder())
                .orElse(Integer.MAX_VALUE);
    }

    /** Whether both select the same counters and write the same texts. */
    public boolean numbersLike(Numbering other) {
        return countsLike(other) && firstDifference(other) == Integer.MAX_VALUE;
    }

    /** The first day of a date's period; {@link Days#NONE} without periods. */
    public int periodStart(int day) {
        return per == Per.NONE ? Days.NONE : Days.of(calendar().start(Days.date(day)));
    }

    /** The last day of the period with this first day; {@link Days#NONE} without periods. */
    public int periodEnd(int start) {
        return per == Per.NONE ? Days.NONE : Days.of(calendar().end(Days.date(start)));
    }

    PeriodCalendar calendar() {
        return new PeriodCalendar(per, startMonth, startDay);
    }

    /** Whether its year begins on another day than 1 January. */
    public boolean isFiscal() {
        return calendar().isFiscal();
    }

    /**
     * The text of a number.
     *
     * @throws FormatViolation if its check digits cannot be computed
     */
    public String code(String ofSeries, int day, long number) {
        return format.isEmpty()
                ? Long.toString(number)
                : CodeFormat.of(formatOn(day)).text(this, ofSeries, day, number);
    }

    /** Whether {@link #code} can fail for a number within the bounds. */
    public boolean mayRefuse(int day) {
        return !format.isEmpty()
                && (!changes.isEmpty() || CodeFormat.of(formatOn(day)).mayRefuse());
    }

    /**
     * The text of a number whose date may be unknown, as that of a skipped number is.
     *
     * @return null if the text depends on that date, or cannot be formatted
     */
    public @Nullable String codeIfKnown(String ofSeries, int periodStart, int day, long number) {
        if (day == Days.NONE
                && !format.isEmpty()
                && CodeFormat.of(formatOn(periodStart)).variesWithin(this)) {
            return null;
        }
        try {
            return code(ofSeries, day == Days.NONE ? periodStart : day, number);
        } catch (FormatViolation e) {
            return null;
        }
    }

    /** Which rule the sequence with this numbering breaks; null if it breaks none. */
    public @Nullable String problem(SequenceDefinition definition) {
        return problem(definition, true);
    }

    /**
     * The first rule that the clauses break; null if there is none.
     *
     * @param fixedWidths false for the rules of release 0.2.0, which know no fixed width
     */
    public @Nullable String problem(SequenceDefinition definition, boolean fixedWidths) {
        if (!changes.isEmpty() || !secret.isNone()) {
            String problem = problemOfChanges();
            if (problem != null) {
                return problem;
            }
        }
        if (!series && per == Per.NONE && format.isEmpty() && !datesInOrder) {
            return null;
        } else if (definition.cache() > 1) {
            return "a sequence with SERIES, PER or FORMAT cannot have CACHE: specify NO CACHE";
        } else if (definition.cycle()) {
            return "a sequence with SERIES, PER or FORMAT cannot CYCLE: specify NO CYCLE";
        } else if (format.isEmpty()) {
            return null;
        }
        try {
            List<String> formats = formats();
            for (int i = 0; i < formats.size(); i++) {
                // An earlier format refuses the numbers that do not fit it.
                long largest = i == formats.size() - 1 ? definition.maxValue() : 0;
                new FormatRules(CodeFormat.of(formats.get(i)), this, largest).check(fixedWidths);
            }
        } catch (FormatViolation e) {
            return e.getMessage();
        }
        return definition.minValue() < 0
                ? "FORMAT cannot print negative numbers: specify a MINVALUE of 0 or more"
                : null;
    }

    private @Nullable String problemOfChanges() {
        if (!changes.isEmpty() && (per == Per.NONE || format.isEmpty())) {
            return "FORMAT with FROM requires PER, and a FORMAT for the earlier periods";
        } else if (changes.size() > CHANGES_MAX) {
            return "a sequence can change its FORMAT at most " + CHANGES_MAX + " times";
        }
        for (Change change : changes) {
            int start = periodStart(change.from());
            if (start != change.from()) {
                return "a FORMAT must begin with a period: write FROM '"
                        + Days.text(start)
                        + "' or FROM '"
                        + Days.text(periodEnd(start) + 1)
                        + "'";
            }
        }
        return secret.isNone() || scrambles()
                ? null
                : "SECRET requires a FORMAT with the field {X}, such as {X:8}";
    }

    /**
     * Why two numbers could get one payment reference, or one text from two formats; null if they
     * cannot. Requires that there is no {@link #problem}.
     */
    public @Nullable String ambiguity(long maxValue) {
        List<String> formats = formats();
        for (int later = 0; later < formats.size(); later++) {
            CodeFormat parsed = CodeFormat.of(formats.get(later));
            try {
                new FormatRules(parsed, this, maxValue).checkCreditorReference();
            } catch (FormatViolation e) {
                return e.getMessage();
            }
            for (String earlier : formats.subList(0, later)) {
                if (!earlier.equals(formats.get(later))
                        && FormatOverlap.exists(earlier, formats.get(later), this)) {
                    return "FORMAT "
                            + SqlQuotes.literal(formats.get(later))
                            + " could repeat a text of "
                            + SqlQuotes.literal(earlier)
                            + ": keep the period's fields in their place, or begin with another letter";
                }
            }
        }
        return null;
    }

    /** Does the costly part of {@link #ambiguity}, which then finds the results. */
    public void compareFormats() {
        List<String> formats = formats();
        for (int later = 1; later < formats.size(); later++) {
            for (String earlier : formats.subList(0, later)) {
                boolean unused = FormatOverlap.exists(earlier, formats.get(later), this);
            }
        }
    }

    /** Whether the latest format prints a month with a fiscal year, which reads as a wrong date. */
    public boolean joinsFiscalYearToMonth() {
        Set<FormatField> shown = CodeFormat.of(formatOn(Days.MAX)).dateParts();
        return isFiscal() && shown.contains(FormatField.MM) && !shown.contains(FormatField.CYYY);
    }

    /** Which rule the name of a series breaks; null if it breaks none. */
    public static @Nullable String problemOfSeries(String name) {
        if (name.isEmpty()) {
            return "series must not be empty";
        } else if (name.getBytes(StandardCharsets.UTF_8).length > SERIES_BYTES_MAX) {
            return "series \""
                    + Errors.shorten(name)
                    + "\" is longer than "
                    + SERIES_BYTES_MAX
                    + " bytes";
        }
        for (int at = 0; at < name.length(); ) {
            int c = name.codePointAt(at);
            if (c == 0 || Character.getType(c) == Character.SURROGATE) {
                return "series must not contain a zero byte or invalid Unicode";
            }
            at += Character.charCount(c);
        }
        return null;
    }
}

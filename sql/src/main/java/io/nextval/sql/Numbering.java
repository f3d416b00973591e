package io.nextval.sql;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;

/**
 * How a sequence numbers documents: which counter a series and a date select, and how a number is
 * written. Uses no clock and no zone rules, so the state machine may call it. Days are those of
 * {@link Days}.
 *
 * @param series whether each series has its own counters
 * @param per the length of a period, each of which has its own counter
 * @param startMonth the month in which a year begins, from 1 to 12
 * @param zone the time zone that decides today's date; empty if callers must pass a date
 * @param format see {@link CodeFormat}; empty for the bare number
 */
public record Numbering(boolean series, Per per, int startMonth, String zone, String format) {
    /** That of a plain sequence. */
    public static final Numbering NONE = new Numbering(false, Per.NONE, 1, "", "");

    /** UTF-8 bytes of a series. */
    public static final int SERIES_BYTES_MAX = 63;

    /** Bytes of the name of a time zone. */
    public static final int ZONE_BYTES_MAX = 64;

    /** The length of a period. Logs and snapshots store the position. */
    public enum Per {
        NONE,
        YEAR,
        MONTH,
        DAY
    }

    public boolean isNone() {
        return equals(NONE);
    }

    /** Whether a draw needs a date, for its period or for its text. */
    public boolean needsDate() {
        return per != Per.NONE || (!format.isEmpty() && CodeFormat.of(format).hasDate());
    }

    /** Whether the numbers come from counters, and not from the sequence's own position. */
    public boolean hasCounters() {
        return series || needsDate();
    }

    /** Whether the texts contain their series. */
    public boolean printsSeries() {
        return CodeFormat.of(format).parts().stream()
                .anyMatch(part -> part.field() == CodeFormat.Field.SERIES);
    }

    /** Whether both select the same counters and write the same texts. */
    public boolean numbersLike(Numbering other) {
        return equals(new Numbering(other.series, other.per, other.startMonth, zone, other.format));
    }

    /** The first day of a date's period; {@link Days#NONE} without periods. */
    public int periodStart(int day) {
        return switch (per) {
            case NONE -> Days.NONE;
            case YEAR -> Days.of(LocalDate.of(fiscalYear(Days.date(day)), startMonth, 1));
            case MONTH -> Days.of(Days.date(day).withDayOfMonth(1));
            case DAY -> day;
        };
    }

    /** The last day of the period with this first day; {@link Days#NONE} without periods. */
    public int periodEnd(int start) {
        return switch (per) {
            case NONE -> Days.NONE;
            case YEAR -> Days.of(Days.date(start).plusYears(1)) - 1;
            case MONTH -> Days.of(Days.date(start).plusMonths(1)) - 1;
            case DAY -> start;
        };
    }

    /** The year in which a date's fiscal year begins. */
    int fiscalYear(LocalDate date) {
        return date.getYear() - (date.getMonthValue() < startMonth ? 1 : 0);
    }

    /**
     * The text of a number.
     *
     * @throws CodeFormat.Violation if its check digits cannot be computed
     */
    public String code(String ofSeries, int day, long number) {
        return format.isEmpty()
                ? Long.toString(number)
                : CodeFormat.of(format).text(this, ofSeries, day, number);
    }

    /**
     * The text of a number whose date may be unknown, as that of a skipped number is.
     *
     * @return null if the text depends on that date, or cannot be formatted
     */
    public @Nullable String codeIfKnown(String ofSeries, int periodStart, int day, long number) {
        if (day == Days.NONE && !format.isEmpty() && CodeFormat.of(format).variesWithin(per)) {
            return null;
        }
        try {
            return code(ofSeries, day == Days.NONE ? periodStart : day, number);
        } catch (CodeFormat.Violation e) {
            return null;
        }
    }

    /** Which rule the sequence with this numbering breaks; null if it breaks none. */
    public @Nullable String problem(SequenceDefinition definition) {
        if (!series && per == Per.NONE && format.isEmpty()) {
            return null;
        } else if (definition.cache() > 1) {
            return "a sequence with SERIES, PER or FORMAT cannot have CACHE: specify NO CACHE";
        } else if (definition.cycle()) {
            return "a sequence with SERIES, PER or FORMAT cannot CYCLE: specify NO CYCLE";
        } else if (format.isEmpty()) {
            return null;
        }
        try {
            CodeFormat.of(format).check(this);
        } catch (CodeFormat.Violation e) {
            return e.getMessage();
        }
        return definition.minValue() < 0
                ? "FORMAT cannot print negative numbers: specify a MINVALUE of 0 or more"
                : null;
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
        boolean invalid =
                name.codePoints()
                        .anyMatch(c -> c == 0 || Character.getType(c) == Character.SURROGATE);
        return invalid ? "series must not contain a zero byte or invalid Unicode" : null;
    }
}

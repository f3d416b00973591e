package io.nextval.hibernate.mapping;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;
import io.nextval.rules.FormatGrammar;
import io.nextval.rules.Per;
import io.nextval.rules.PeriodCalendar;
import io.nextval.rules.SqlQuotes;

import org.hibernate.MappingException;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;

/**
 * The series, period, time zone and format of a sequence, as an annotation or the cluster's catalog
 * gives them. An empty text is an option that is not set.
 *
 * @param formatChanges the clauses FORMAT … FROM, which only the catalog has
 */
public record SeriesOptions(
        boolean withSeries,
        Period per,
        int startingMonth,
        int startingDay,
        String timeZone,
        String format,
        String formatChanges,
        boolean datesInOrder) {
    public static final SeriesOptions NONE =
            new SeriesOptions(false, Period.NONE, 1, 1, "", "", "", false);

    static SeriesOptions of(NextvalSequence annotation, String where) {
        int month = annotation.startingMonth();
        if (month < 1 || month > 12) {
            throw new MappingException(
                    where + ": startingMonth is " + month + ", but must be 1 to 12");
        }
        if (month != 1 && annotation.per() != Period.YEAR) {
            throw new MappingException(where + ": startingMonth requires per = YEAR");
        }
        int day = annotation.startingDay();
        int lastDay = Month.of(month).minLength();
        if (day < 1 || day > lastDay || (day != 1 && annotation.per() != Period.YEAR)) {
            throw new MappingException(
                    where
                            + ": startingDay is "
                            + day
                            + ", but must be 1 to "
                            + lastDay
                            + ", and requires per = YEAR");
        }
        return new SeriesOptions(
                !annotation.series().isEmpty(),
                annotation.per(),
                month,
                day,
                annotation.timeZone(),
                annotation.format(),
                "",
                annotation.datesInOrder());
    }

    /** Whether each draw needs a date. */
    public boolean isDated() {
        return per != Period.NONE
                || datesInOrder
                || !FormatGrammar.datePartsNamedIn(format).isEmpty();
    }

    /** Whether the values come from counters, so that the sequence's own last value is unused. */
    public boolean hasCounters() {
        return withSeries || isDated();
    }

    /** The first day of a date's period. Requires a period. */
    public LocalDate periodStart(LocalDate date) {
        return calendar().start(date);
    }

    public PeriodCalendar calendar() {
        return new PeriodCalendar(Per.valueOf(per.name()), startingMonth, startingDay);
    }

    public boolean inOnePeriod(LocalDate one, LocalDate other) {
        return per == Period.NONE || periodStart(one).equals(periodStart(other));
    }

    /**
     * Whether the order of dates, or the text, of a number that was drawn for one date is wrong for
     * another.
     */
    public boolean contradicts(LocalDate drawn, LocalDate stored, boolean asText) {
        return !drawn.equals(stored) && (datesInOrder || (asText && textTellsApart(drawn, stored)));
    }

    private boolean textTellsApart(LocalDate one, LocalDate other) {
        PeriodCalendar calendar = calendar();
        return FormatGrammar.datePartsNamedIn(format + formatChanges).stream()
                .anyMatch(part -> part.of(calendar, one) != part.of(calendar, other));
    }

    /** Returns the clauses for CREATE SEQUENCE, each with a leading space. */
    String sql() {
        return (withSeries ? " WITH SERIES" : "")
                + (per == Period.NONE ? "" : " " + perClause())
                + (timeZone.isEmpty() ? "" : " " + timeZoneClause())
                + (format.isEmpty() ? "" : " " + formatClause())
                + (datesInOrder ? " " + orderClause() : "");
    }

    /** Returns these options, with the other's in place of those that are not set. */
    SeriesOptions orElse(SeriesOptions other) {
        SeriesOptions period = per == Period.NONE ? other : this;
        return new SeriesOptions(
                withSeries,
                period.per,
                period.startingMonth,
                period.startingDay,
                timeZone.isEmpty() ? other.timeZone : timeZone,
                format.isEmpty() ? other.format : format,
                other.formatChanges,
                datesInOrder || other.datesInOrder);
    }

    /** Describes each option that is set here and is different in {@code actual}. */
    public List<String> differences(SeriesOptions actual) {
        SeriesOptions expected = orElse(actual);
        List<String> found = new ArrayList<>();
        compare(expected.seriesClause(), actual.seriesClause(), found);
        compare(expected.perClause(), actual.perClause(), found);
        compare(expected.timeZoneClause(), actual.timeZoneClause(), found);
        if (!actual.formatChanges.contains(expected.formatClause() + " FROM '")) {
            compare(expected.formatClause(), actual.formatClause(), found);
        }
        compare(expected.orderClause(), actual.orderClause(), found);
        return found;
    }

    private static void compare(String expected, String actual, List<String> differences) {
        if (!expected.equals(actual)) {
            differences.add("the annotation has " + expected + ", but the sequence has " + actual);
        }
    }

    private String seriesClause() {
        return withSeries ? "WITH SERIES" : "no series";
    }

    private String perClause() {
        return per == Period.NONE
                ? "no period"
                : "PER "
                        + per
                        + (startingMonth == 1 && startingDay == 1
                                ? ""
                                : " STARTING MONTH " + startingMonth)
                        + (startingDay == 1 ? "" : " DAY " + startingDay);
    }

    private String orderClause() {
        return datesInOrder ? "WITH DATES IN ORDER" : "dates in any order";
    }

    private String timeZoneClause() {
        return timeZone.isEmpty() ? "no time zone" : "TIME ZONE " + SqlQuotes.literal(timeZone);
    }

    private String formatClause() {
        return format.isEmpty() ? "no format" : "FORMAT " + SqlQuotes.literal(format);
    }
}

package io.nextval.hibernate;

import io.nextval.hibernate.NextvalSequence.Period;

import org.hibernate.MappingException;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The series, period, time zone and format of a sequence, as an annotation or the cluster's catalog
 * gives them. An empty text is an option that is not set.
 */
record SeriesOptions(
        boolean withSeries, Period per, int startingMonth, String timeZone, String format) {
    static final SeriesOptions NONE = new SeriesOptions(false, Period.NONE, 1, "", "");

    private static final Pattern DATE_FIELD = Pattern.compile("\\{(YY|YYYY|EE|EEEE|MM|DD)}");

    static SeriesOptions of(NextvalSequence annotation, String where) {
        int month = annotation.startingMonth();
        if (month < 1 || month > 12) {
            throw new MappingException(
                    where + ": startingMonth is " + month + ", but must be 1 to 12");
        }
        if (month != 1 && annotation.per() != Period.YEAR) {
            throw new MappingException(where + ": startingMonth requires per = YEAR");
        }
        return new SeriesOptions(
                !annotation.series().isEmpty(),
                annotation.per(),
                month,
                annotation.timeZone(),
                annotation.format());
    }

    /** Whether each draw needs a date. */
    boolean isDated() {
        return per != Period.NONE || DATE_FIELD.matcher(format).find();
    }

    /** Whether the values come from counters, so that the sequence's own last value is unused. */
    boolean hasCounters() {
        return withSeries || isDated();
    }

    /** The first day of a date's period. Requires a period. */
    LocalDate periodStart(LocalDate date) {
        return switch (per) {
            case YEAR ->
                    date.minusMonths(startingMonth - 1).withDayOfYear(1).withMonth(startingMonth);
            case MONTH -> date.withDayOfMonth(1);
            default -> date;
        };
    }

    /** Returns the clauses for CREATE SEQUENCE, each with a leading space. */
    String sql() {
        return (withSeries ? " WITH SERIES" : "")
                + (per == Period.NONE ? "" : " " + perClause())
                + (timeZone.isEmpty() ? "" : " " + timeZoneClause())
                + (format.isEmpty() ? "" : " " + formatClause());
    }

    /** Returns these options, with the other's in place of those that are not set. */
    SeriesOptions orElse(SeriesOptions other) {
        SeriesOptions period = per == Period.NONE ? other : this;
        return new SeriesOptions(
                withSeries,
                period.per,
                period.startingMonth,
                timeZone.isEmpty() ? other.timeZone : timeZone,
                format.isEmpty() ? other.format : format);
    }

    /** Describes each option that is set here and is different in {@code actual}. */
    List<String> differences(SeriesOptions actual) {
        SeriesOptions expected = orElse(actual);
        List<String> found = new ArrayList<>();
        compare(expected.seriesClause(), actual.seriesClause(), found);
        compare(expected.perClause(), actual.perClause(), found);
        compare(expected.timeZoneClause(), actual.timeZoneClause(), found);
        compare(expected.formatClause(), actual.formatClause(), found);
        return found;
    }

    private static void compare(String expected, String actual, List<String> differences) {
        if (!expected.equals(actual)) {
            differences.add("expected " + expected + " but found " + actual);
        }
    }

    private String seriesClause() {
        return withSeries ? "WITH SERIES" : "no series";
    }

    private String perClause() {
        return per == Period.NONE
                ? "no period"
                : "PER " + per + (startingMonth == 1 ? "" : " STARTING MONTH " + startingMonth);
    }

    private String timeZoneClause() {
        return timeZone.isEmpty() ? "no time zone" : "TIME ZONE " + literal(timeZone);
    }

    private String formatClause() {
        return format.isEmpty() ? "no format" : "FORMAT " + literal(format);
    }

    private static String literal(String text) {
        return '\'' + text.replace("'", "''") + '\'';
    }
}

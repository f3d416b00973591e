package io.nextval.sql.model;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The dates of documents as day numbers: day 1 is 0001-01-01, and {@link #NONE} is no date. Uses no
 * clock and no time zone, so the state machine may call it. Stateless.
 */
public final class Days {
    public static final int NONE = 0;

    private static final long BEFORE_1970 = 719_163;

    /** The first date that has a year of four digits. */
    public static final int MIN = of(LocalDate.of(1000, 1, 1));

    /** The last date whose fiscal year always ends in a year of four digits. */
    public static final int MAX = of(LocalDate.of(9998, 12, 31));

    /**
     * Go and Laravel send a date with a time of midnight, and pgjdbc with the offset of its JVM. As
     * in PostgreSQL, neither changes the day. Any other time marks a timestamp, whose day depends
     * on a zone.
     */
    private static final Pattern DATE =
            Pattern.compile(
                    "(?i)(\\d{4})-(\\d\\d?)-(\\d\\d?)(?:[ T]00:00(?::00(?:\\.0+)?)?)?"
                            + "(?: ?(?:Z|UTC|[+-]\\d\\d(?::?\\d\\d){0,2}))?");

    private Days() {}

    public static int of(LocalDate date) {
        return Math.toIntExact(date.toEpochDay() + BEFORE_1970);
    }

    /** How many days a month, from 1 to 12, has in every year. */
    public static int inEveryYear(int month) {
        return Month.of(month).minLength();
    }

    public static LocalDate date(int day) {
        return LocalDate.ofEpochDay(day - BEFORE_1970);
    }

    /** The day in UTC of a time in milliseconds since 1970. */
    public static int ofMillis(long millis) {
        return Math.toIntExact(Math.floorDiv(millis, 86_400_000L) + BEFORE_1970);
    }

    /** The month of a day, counted from the year 0. */
    public static int month(int day) {
        LocalDate date = date(day);
        return 12 * date.getYear() + date.getMonthValue() - 1;
    }

    /** The date as {@code 2026-03-31}. */
    public static String text(int day) {
        return date(day).toString();
    }

    /** Whether a document may have this date, or no date is given. */
    public static boolean isValid(long day) {
        return day == NONE || (day >= MIN && day <= MAX);
    }

    /**
     * Reads a date that is written as year, month and day.
     *
     * @param field what errors call the value, such as {@code on_date}
     * @param position where errors point to, from 1; 0 for nowhere
     * @throws SqlException 22007 for another form, 22008 for a date that does not exist
     */
    public static int parse(String text, String field, int position) throws SqlException {
        String shown = field + " \"" + Errors.shorten(text) + '"';
        Matcher parts = DATE.matcher(text.strip());
        if (!parts.matches()) {
            throw Errors.error(
                    SqlState.INVALID_DATETIME_FORMAT,
                    shown + " is not a date",
                    "write year, month and day without a time, as in '2026-03-31'",
                    position);
        }
        int day;
        try {
            day =
                    of(
                            LocalDate.of(
                                    Integer.parseInt(parts.group(1)),
                                    Integer.parseInt(parts.group(2)),
                                    Integer.parseInt(parts.group(3))));
        } catch (DateTimeException e) {
            throw Errors.error(
                    SqlState.DATETIME_FIELD_OVERFLOW,
                    shown + " is out of range: the calendar has no such day",
                    "write the year, then the month, then the day",
                    position);
        }
        if (day < MIN || day > MAX) {
            throw Errors.error(
                    SqlState.DATETIME_FIELD_OVERFLOW,
                    shown + " is out of range: the year must be between 1000 and 9998",
                    "",
                    position);
        }
        return day;
    }
}

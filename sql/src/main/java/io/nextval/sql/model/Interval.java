package io.nextval.sql.model;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A duration in PostgreSQL's interval syntax: {@code 400 days}, {@code 1 year 6 months}. A month
 * has 31 days here and a year 366, so that a retention period is never shorter than specified.
 * Stateless.
 */
public final class Interval {
    /** A hundred years, each of 366 days. */
    public static final long SECONDS_MAX = 36_600 * 86_400L;

    private static final Pattern PART = Pattern.compile("\\s*(\\d{1,12})\\s*([a-z]+)\\s*,?");
    private static final int CHARS_MAX = 100;

    private Interval() {}

    /**
     * Reads one in seconds.
     *
     * @param position of the text in its statement, for errors
     * @throws SqlException 22023 if it is none, or not within a second and a hundred years
     */
    public static long seconds(String text, int position) throws SqlException {
        Matcher parts = PART.matcher(text.toLowerCase(Locale.ROOT));
        long seconds = 0;
        int end = 0;
        while (end < text.length() && text.length() <= CHARS_MAX) {
            long unit = parts.find(end) && parts.start() == end ? unit(parts.group(2)) : 0;
            if (unit == 0) {
                break;
            }
            long number = Math.min(Long.parseLong(parts.group(1)), SECONDS_MAX + 1);
            seconds = Math.min(seconds + number * unit, SECONDS_MAX + 1);
            end = parts.end();
        }
        if (end == 0 || end < text.length()) {
            throw invalid(
                    "invalid duration: \"" + Errors.shorten(text) + '"',
                    "write a number and a unit, as in '400 days'",
                    position);
        } else if (seconds < 1 || seconds > SECONDS_MAX) {
            throw invalid(
                    "duration out of range: \"" + Errors.shorten(text) + '"',
                    "the range is '1 second' to '100 years'",
                    position);
        }
        return seconds;
    }

    /** The length in its largest unit up to days that it is a whole number of. */
    public static String text(long seconds) {
        if (seconds % 86_400 == 0) {
            return text(seconds / 86_400, "day");
        } else if (seconds % 3_600 == 0) {
            return text(seconds / 3_600, "hour");
        }
        return seconds % 60 == 0 ? text(seconds / 60, "minute") : text(seconds, "second");
    }

    private static String text(long number, String unit) {
        return number + " " + unit + (number == 1 ? "" : "s");
    }

    private static long unit(String word) {
        return switch (word) {
            case "s", "sec", "secs", "second", "seconds" -> 1;
            case "m", "min", "mins", "minute", "minutes" -> 60;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600;
            case "d", "day", "days" -> 86_400;
            case "w", "week", "weeks" -> 7 * 86_400;
            case "mon", "mons", "month", "months" -> 31 * 86_400;
            case "y", "yr", "yrs", "year", "years" -> 366 * 86_400;
            default -> 0;
        };
    }

    private static SqlException invalid(String message, String hint, int position) {
        return Errors.error(SqlState.INVALID_PARAMETER_VALUE, message, hint, position);
    }
}

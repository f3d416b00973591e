package io.nextval.numbering.ledger;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The age of SUMMARIZE AFTER. As in the cluster, a month has 31 days and a year 366. */
public record SummaryAge(long seconds) {
    /** The column of {@code nextval.sequences}, which nodes before 0.5.0 lack. */
    static final String COLUMN = "summarize_after";

    /** The default of KEEP KEYS, below which the age cannot be by itself. */
    static final Duration KEEP_KEYS = Duration.ofDays(30);

    private static final long DAY = 86_400;
    private static final long SECONDS_MAX = 36_600 * DAY;
    private static final Pattern PART = Pattern.compile("\\G\\s*(\\d{1,10})\\s*([a-z]+)\\s*,?");

    /** Reads a text such as {@code 1 year 6 months}; null if the cluster would refuse it. */
    public static @Nullable SummaryAge parse(String text) {
        Matcher parts = PART.matcher(text.toLowerCase(Locale.ROOT));
        long seconds = 0;
        int end = 0;
        while (seconds <= SECONDS_MAX && parts.find() && unit(parts.group(2)) > 0) {
            seconds += Long.parseLong(parts.group(1)) * unit(parts.group(2));
            end = parts.end();
        }
        return end == text.length() && seconds > 0 && seconds <= SECONDS_MAX
                ? new SummaryAge(seconds)
                : null;
    }

    private static long unit(String word) {
        return switch (word) {
            case "s", "sec", "secs", "second", "seconds" -> 1;
            case "m", "min", "mins", "minute", "minutes" -> 60;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600;
            case "d", "day", "days" -> DAY;
            case "w", "week", "weeks" -> 7 * DAY;
            case "mon", "mons", "month", "months" -> 31 * DAY;
            case "y", "yr", "yrs", "year", "years" -> 366 * DAY;
            default -> 0;
        };
    }

    /** The clauses of CREATE or ALTER SEQUENCE that set this age. */
    public String clauses() {
        return (seconds < KEEP_KEYS.toSeconds() ? "KEEP KEYS '" + this + "' " : "")
                + ("SUMMARIZE AFTER '" + this + "'");
    }

    @Override
    public String toString() {
        long count = seconds % DAY == 0 ? seconds / DAY : seconds;
        return count + (seconds % DAY == 0 ? " day" : " second") + (count == 1 ? "" : "s");
    }
}

package io.nextval.server.state.estimate;

import io.nextval.server.state.view.SequenceInfo;

import org.jspecify.annotations.Nullable;

/** Estimates the time until a sequence is exhausted. Stateless. */
public final class TimeLeft {
    /** The text for an exhausted sequence. */
    public static final String ENDED = "ended";

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long WEEK = 7 * DAY;
    private static final long YEAR = 365 * DAY;
    private static final long MONTH = YEAR / 12;

    /** A duration is shown in the largest unit of which it has at least two. */
    private static final long[] UNITS = {YEAR, MONTH, WEEK, DAY, HOUR, MINUTE};

    private static final String[] NAMES = {"years", "months", "weeks", "days", "hours", "minutes"};

    /** Longer durations are shown as "over 1000 years". */
    private static final long YEARS_MAX = 1000;

    private TimeLeft() {}

    /**
     * The time until exhaustion for display, such as "3 weeks", at the higher of the rates of the
     * last hour and the last day. {@value #ENDED} if the sequence is exhausted; null if it cycles
     * or had no recent draws.
     */
    public static @Nullable String text(SequenceInfo sequence) {
        Long byHour = sequence.secondsLeftByHour();
        Long byDay = sequence.secondsLeftByDay();
        if (byHour == null && byDay == null) {
            return null;
        }
        long seconds =
                Math.min(
                        byHour == null ? Long.MAX_VALUE : byHour,
                        byDay == null ? Long.MAX_VALUE : byDay);
        return seconds == 0 && sequence.numbersLeft().signum() == 0 ? ENDED : text(seconds);
    }

    private static String text(long seconds) {
        if (seconds > YEARS_MAX * YEAR) {
            return "over " + YEARS_MAX + " years";
        }
        for (int i = 0; i < UNITS.length; i++) {
            if (seconds >= 2 * UNITS[i]) {
                return seconds / UNITS[i] + " " + NAMES[i];
            }
        }
        return seconds + " seconds";
    }
}

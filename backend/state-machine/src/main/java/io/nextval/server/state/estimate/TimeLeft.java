package io.nextval.server.state.estimate;

import io.nextval.server.state.view.SequenceInfo;

import org.jspecify.annotations.Nullable;

/** How long the numbers of a sequence last. Stateless. */
public final class TimeLeft {
    /** What is told of a sequence that has no numbers left. */
    public static final String ENDED = "ended";

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long WEEK = 7 * DAY;
    private static final long YEAR = 365 * DAY;
    private static final long MONTH = YEAR / 12;

    /** Units with at least two of which a time is told. */
    private static final long[] UNITS = {YEAR, MONTH, WEEK, DAY, HOUR, MINUTE};

    private static final String[] NAMES = {"years", "months", "weeks", "days", "hours", "minutes"};

    /** Nobody waits for what comes later. */
    private static final long YEARS_MAX = 1000;

    private TimeLeft() {}

    public static @Nullable Long seconds(SequenceInfo sequence, long drawn, long periodSeconds) {
        if (sequence.definition().cycle()) {
            return null;
        }
        double left = sequence.numbersLeft().doubleValue();
        return left == 0
                ? (Long) 0L
                : drawn == 0 ? null : (Long) (long) (left / drawn * periodSeconds);
    }

    /**
     * When the sequence ends, for people, at the faster of the rates of the last hour and the last
     * day: "3 weeks", roughly; {@value #ENDED} if it has; null if it is not known or never.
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

package io.nextval.rules;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and prints the durations of KEEP KEYS and SUMMARIZE AFTER: whole numbers with their {@link
 * DurationUnit}s, as in {@code 400 days} or {@code 1 year 6 months}.
 */
public final class Durations {
    /** A hundred years, each of 366 days. */
    public static final long SECONDS_MAX = 36_600 * 86_400L;

    private static final Pattern PART = Pattern.compile("\\G\\s*(\\d{1,18})\\s*([a-z]+)\\s*,?");

    private Durations() {}

    /**
     * Reads a duration in seconds. The result may be out of range, see {@link #isInRange}.
     *
     * @param digitsMax of each number, at most 18
     * @return empty if the text is no duration
     */
    public static OptionalLong parse(String text, int digitsMax) {
        Matcher part = PART.matcher(text.toLowerCase(Locale.ROOT));
        long seconds = 0;
        int end = 0;
        while (part.find()) {
            DurationUnit unit = DurationUnit.named(part.group(2));
            if (unit == null || part.group(1).length() > digitsMax) {
                return OptionalLong.empty();
            }
            long count = Math.min(Long.parseLong(part.group(1)), SECONDS_MAX + 1);
            seconds = Math.min(seconds + count * unit.seconds(), SECONDS_MAX + 1);
            end = part.end();
        }
        return end == 0 || end < text.length() ? OptionalLong.empty() : OptionalLong.of(seconds);
    }

    /** Whether a duration is from a second to a hundred years. */
    public static boolean isInRange(long seconds) {
        return seconds >= 1 && seconds <= SECONDS_MAX;
    }

    /** A duration in the largest unit up to days that it is a whole number of. */
    public static String text(long seconds) {
        for (DurationUnit unit :
                List.of(DurationUnit.DAY, DurationUnit.HOUR, DurationUnit.MINUTE)) {
            if (unit.divides(seconds)) {
                return unit.text(seconds);
            }
        }
        return DurationUnit.SECOND.text(seconds);
    }
}

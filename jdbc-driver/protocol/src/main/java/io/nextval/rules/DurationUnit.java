package io.nextval.rules;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * A unit of a duration, with PostgreSQL's spellings. A month has 31 days here and a year 366, so
 * that a retention period is never shorter than specified.
 */
public enum DurationUnit {
    SECOND(1, "s sec secs second seconds"),
    MINUTE(60, "m min mins minute minutes"),
    HOUR(3_600, "h hr hrs hour hours"),
    DAY(86_400, "d day days"),
    WEEK(7 * 86_400, "w week weeks"),
    MONTH(31 * 86_400, "mon mons month months"),
    YEAR(366 * 86_400, "y yr yrs year years");

    private final int seconds;
    private final String spellings;

    DurationUnit(int seconds, String spellings) {
        this.seconds = seconds;
        this.spellings = spellings;
    }

    /** The unit of a word in lower case; null if there is none. */
    static @Nullable DurationUnit named(String word) {
        for (DurationUnit unit : values()) {
            if (List.of(unit.spellings.split(" ", -1)).contains(word)) {
                return unit;
            }
        }
        return null;
    }

    public long seconds() {
        return seconds;
    }

    /** Its names in lower case, separated by spaces. */
    public String spellings() {
        return spellings;
    }

    /** Whether a duration is a whole number of this unit. */
    public boolean divides(long durationSeconds) {
        return durationSeconds % seconds == 0;
    }

    /** A duration in whole units, as in {@code 1 day} or {@code 400 days}. */
    public String text(long durationSeconds) {
        long count = durationSeconds / seconds;
        return count + " " + name().toLowerCase(Locale.ROOT) + (count == 1 ? "" : "s");
    }
}

package io.nextval.numbering.sql.columns;

import org.jspecify.annotations.Nullable;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads dates that are stored as texts or as numbers. Stateless. */
public final class StoredDates {
    /** From here on a number counts milliseconds. As seconds, it would be in the year 5138. */
    public static final long MILLIS_MIN = 100_000_000_000L;

    static final double JULIAN_DAY_OF_1970 = 2_440_587.5;

    /** March 1973. Smaller numbers, such as 20260302 or 0, are more likely something else. */
    private static final long SECONDS_MIN = 100_000_000L;

    /** The years 1 to 9999. */
    private static final double JULIAN_DAY_MIN = 1_721_425.5;

    private static final double JULIAN_DAY_MAX = 5_373_484.5;

    /** Go appends the zone's abbreviation, and Doctrine and Rails write a space for the T. */
    private static final Pattern ISO =
            Pattern.compile(
                    "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d)?)(?:[.,]\\d+)?(?: ?(Z|UTC|[+-]\\d\\d(?::?\\d\\d)?)(?: [A-Z]{3,5})?)?)?");

    private StoredDates() {}

    /**
     * Returns a LocalDate, a LocalDateTime or a ZonedDateTime; null if the text is not in ISO form.
     *
     * @throws DateTimeException if there is no such day or time
     */
    static @Nullable Temporal ofText(String text) {
        Matcher parts = ISO.matcher(text.strip());
        if (!parts.matches()) {
            return null;
        }
        LocalDate day = LocalDate.parse(parts.group(1));
        if (parts.group(2) == null) {
            return day;
        }
        LocalDateTime time = day.atTime(LocalTime.parse(parts.group(2)));
        String offset = parts.group(3);
        return offset == null
                ? time
                : time.atZone(offset.equals("UTC") ? ZoneOffset.UTC : ZoneOffset.of(offset));
    }

    /** Reads a Julian day, or the seconds or milliseconds since 1970; null for other numbers. */
    static @Nullable Instant ofNumber(double number) {
        if (number >= JULIAN_DAY_MIN && number < JULIAN_DAY_MAX) {
            return Instant.ofEpochMilli(
                    Math.round((number - JULIAN_DAY_OF_1970) * TimeUnit.DAYS.toMillis(1)));
        } else if (Math.abs(number) >= MILLIS_MIN) {
            return Instant.ofEpochMilli((long) number);
        }
        return number >= SECONDS_MIN ? Instant.ofEpochSecond((long) number) : null;
    }
}

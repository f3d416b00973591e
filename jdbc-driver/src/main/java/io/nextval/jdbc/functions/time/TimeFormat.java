package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.Texts;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.wire.IntervalValue;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.JulianFields;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code to_char} of a timestamp or an interval, with PostgreSQL's patterns and English names. What
 * is no pattern, and what is in double quotes, is copied.
 */
final class TimeFormat {
    private static final String NUMBERS =
            "HH24|HH12|HH|MI|SSSSS|SSSS|SS|MS|US|FF[1-6]|Y,YYY|YYYY|YYY|YY|Y|IYYY|IYY|IY|IDDD|ID|IW|I|MM|DDD|DD|D|WW|W|CC|J|Q";

    private static final String WORDS =
            "MONTH|MON|DAY|DY|A\\.M\\.|P\\.M\\.|AM|PM|A\\.D\\.|B\\.C\\.|AD|BC|RM|TZH|TZM|TZ|OF|FX";

    private static final Pattern FIELD =
            Pattern.compile(
                    "(FM|fm|TM|tm)?(?:(Month|Mon|Day|Dy|"
                            + WORDS
                            + "|"
                            + WORDS.toLowerCase(Locale.ROOT)
                            + ")|("
                            + NUMBERS
                            + "|"
                            + NUMBERS.toLowerCase(Locale.ROOT)
                            + "))(TH|th)?");

    private static final Set<String> OF_INTERVALS =
            Set.of("YYYY", "MM", "DD", "HH24", "MI", "SS", "MS", "US");

    private static final List<String> ROMAN =
            List.of("I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII");

    private static final DateTimeFormatter ZONE_NAME =
            DateTimeFormatter.ofPattern("zzz", Locale.US);

    /** Width of the longest name of a month or a day. */
    private static final int NAME_CHARS = 9;

    private TimeFormat() {}

    /** Returns null for an empty pattern, as PostgreSQL does. */
    static @Nullable String format(Object value, String pattern, SessionClock clock) {
        StringBuilder text = new StringBuilder();
        Matcher field = FIELD.matcher(pattern);
        boolean quoted = false;
        int at = 0;
        while (at < pattern.length()) {
            char c = pattern.charAt(at);
            if (c == '\\'
                    && at + 1 < pattern.length()
                    && (quoted || pattern.charAt(at + 1) == '"')) {
                text.append(pattern.charAt(at + 1));
                at += 2;
            } else if (c == '"') {
                quoted = !quoted;
                at++;
            } else if (!quoted && field.region(at, pattern.length()).lookingAt()) {
                text.append(field(value, field, clock));
                at = field.end();
            } else {
                text.append(c);
                at++;
            }
            Texts.checkLength(text.length());
        }
        return pattern.isEmpty() ? null : text.toString();
    }

    private static String field(Object value, Matcher field, SessionClock clock) {
        String prefix = field.group(1) == null ? "" : field.group(1).toUpperCase(Locale.ROOT);
        String written = field.group(2) != null ? field.group(2) : field.group(3);
        String name = written.toUpperCase(Locale.ROOT);
        String digits;
        if (value instanceof IntervalValue interval) {
            digits = number(interval, name, prefix.equals("FM"));
        } else {
            ZonedDateTime time =
                    value instanceof Instant instant
                            ? instant.atZone(clock.zone())
                            : ((LocalDateTime) value).atZone(ZoneOffset.UTC);
            if (field.group(2) != null) {
                return name.equals("TZ") && !(value instanceof Instant)
                        ? ""
                        : inCaseOf(written, word(time, name, prefix));
            }
            digits = number(time, name, prefix.equals("FM"));
        }
        return field.group(4) == null
                ? digits
                : digits + inCaseOf(field.group(4), ordinalSuffix(digits));
    }

    private static String number(ZonedDateTime time, String name, boolean bare) {
        int micros = time.get(ChronoField.MICRO_OF_SECOND);
        int weekDay = time.getDayOfWeek().getValue();
        int week = time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
        int width = bare ? 1 : 2;
        return switch (name) {
            case "HH24" -> padded(time.getHour(), width);
            case "HH", "HH12" -> padded(time.get(ChronoField.CLOCK_HOUR_OF_AMPM), width);
            case "MI" -> padded(time.getMinute(), width);
            case "SS" -> padded(time.getSecond(), width);
            case "SSSS", "SSSSS" -> padded(time.get(ChronoField.SECOND_OF_DAY), 1);
            case "MS" -> padded(micros / 1_000, 3);
            case "US" -> padded(micros, 6);
            case "Y,YYY" -> time.getYear() / 1_000 + "," + padded(time.getYear() % 1_000, 3);
            case "YYYY", "YYY", "YY", "Y" -> lastDigits(time.getYear(), name.length(), bare);
            case "IYYY", "IYY", "IY", "I" ->
                    lastDigits(time.get(IsoFields.WEEK_BASED_YEAR), name.length(), bare);
            case "MM" -> padded(time.getMonthValue(), width);
            case "DDD" -> padded(time.getDayOfYear(), bare ? 1 : 3);
            case "IDDD" -> padded((week - 1) * 7L + weekDay, bare ? 1 : 3);
            case "DD" -> padded(time.getDayOfMonth(), width);
            case "D" -> padded(weekDay % 7 + 1, 1);
            case "ID" -> padded(weekDay, 1);
            case "W" -> padded(time.get(ChronoField.ALIGNED_WEEK_OF_MONTH), 1);
            case "WW" -> padded(time.get(ChronoField.ALIGNED_WEEK_OF_YEAR), width);
            case "IW" -> padded(week, width);
            case "CC" -> padded((time.getYear() + 99) / 100, width);
            case "J" -> padded(time.getLong(JulianFields.JULIAN_DAY), 1);
            case "Q" -> padded(time.get(IsoFields.QUARTER_OF_YEAR), 1);
            default -> padded(micros, 6).substring(0, name.charAt(2) - '0'); // FF1 to FF6
        };
    }

    private static String number(IntervalValue interval, String name, boolean bare) {
        if (!OF_INTERVALS.contains(name)) {
            throw new ValueException(
                    ValueException.FEATURE_NOT_SUPPORTED,
                    "the pattern \"" + name + "\" is not supported for an interval",
                    "an interval's pattern may have YYYY MM DD HH24 MI SS MS US");
        }
        long micros = interval.micros();
        int width = bare ? 1 : 2;
        return switch (name) {
            case "YYYY" -> padded(interval.months() / 12, bare ? 1 : 4);
            case "MM" -> padded(interval.months() % 12, width);
            case "DD" -> padded(interval.days(), interval.days() < 0 ? 1 : width);
            case "HH24" -> padded(micros / IntervalValue.MICROS_PER_HOUR, width);
            case "MI" -> padded(micros / IntervalValue.MICROS_PER_MINUTE % 60, width);
            case "SS" -> padded(micros / 1_000_000 % 60, width);
            case "MS" -> String.format(Locale.ROOT, "%03d", micros / 1_000 % 1_000);
            default -> String.format(Locale.ROOT, "%06d", micros % 1_000_000);
        };
    }

    /** Returns the word in upper case. */
    private static String word(ZonedDateTime time, String name, String prefix) {
        boolean bare = prefix.equals("FM");
        int nameChars = prefix.isEmpty() ? NAME_CHARS : 0;
        int offset = time.getOffset().getTotalSeconds();
        String sign = offset < 0 ? "-" : "+";
        int hours = Math.abs(offset) / 3_600;
        int minutes = Math.abs(offset) / 60 % 60;
        return switch (name) {
            case "MONTH" -> filled(time.getMonth().name(), nameChars);
            case "MON" -> time.getMonth().name().substring(0, 3);
            case "DAY" -> filled(time.getDayOfWeek().name(), nameChars);
            case "DY" -> time.getDayOfWeek().name().substring(0, 3);
            case "AM", "PM" -> time.getHour() < 12 ? "AM" : "PM";
            case "A.M.", "P.M." -> time.getHour() < 12 ? "A.M." : "P.M.";
            case "AD", "BC" -> "AD";
            case "A.D.", "B.C." -> "A.D.";
            case "RM" -> filled(ROMAN.get(time.getMonthValue() - 1), bare ? 0 : 4);
            case "TZ" -> time.getZone().equals(ZoneOffset.UTC) ? "UTC" : ZONE_NAME.format(time);
            case "TZH" -> sign + padded(hours, 2);
            case "TZM" -> padded(minutes, 2);
            case "OF" ->
                    sign
                            + padded(hours, bare ? 1 : 2)
                            + (minutes == 0 ? "" : ":" + padded(minutes, 2));
            default -> ""; // FX only matters for reading
        };
    }

    private static String inCaseOf(String pattern, String upper) {
        if (upper.isEmpty() || pattern.equals(pattern.toUpperCase(Locale.ROOT))) {
            return upper;
        }
        int kept = Character.isUpperCase(pattern.charAt(0)) ? 1 : 0;
        return upper.substring(0, kept) + upper.substring(kept).toLowerCase(Locale.ROOT);
    }

    private static String ordinalSuffix(String digits) {
        if (digits.length() > 1 && digits.charAt(digits.length() - 2) == '1') {
            return "TH";
        }
        return switch (digits.charAt(digits.length() - 1)) {
            case '1' -> "ST";
            case '2' -> "ND";
            case '3' -> "RD";
            default -> "TH";
        };
    }

    private static String lastDigits(int year, int count, boolean bare) {
        String digits = padded(year, 4);
        return padded(Long.parseLong(digits.substring(digits.length() - count)), bare ? 1 : count);
    }

    private static String padded(long number, int width) {
        String digits = Long.toString(Math.abs(number));
        return (number < 0 ? "-" : "") + "0".repeat(Math.max(0, width - digits.length())) + digits;
    }

    private static String filled(String word, int width) {
        return word + " ".repeat(Math.max(0, width - word.length()));
    }
}

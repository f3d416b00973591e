package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.wire.IntervalValue;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the text of a date or timestamp: ISO 8601 with the year first, or a word such as {@code
 * today}. Forms whose order of day and month depends on the country are refused.
 */
final class TimestampReader {
    private static final int CHARS_MAX = 128;

    private static final Pattern FORM =
            Pattern.compile(
                    "(?:(?<year>\\d{4})(?<between>[-/])(?<month>\\d\\d?)\\k<between>(?<day>\\d\\d?)(?!\\d)|(?<compact>\\d{8})(?!\\d)"
                            + "|(?<word>today|yesterday|tomorrow))"
                            + "(?:(?:\\s+|t)(?<hour>\\d\\d?):(?<minute>\\d\\d?)(?::(?<second>\\d\\d?(?:\\.\\d+)?))?(?:\\s*(?<half>[ap]m))?)?"
                            + "\\s*(?:(?<sign>[+-])(?<hours>\\d\\d?)(?::?(?<minutes>\\d\\d)(?::(?<seconds>\\d\\d))?)?|(?<zone>[a-z][-+\\w/:]*))?");

    private TimestampReader() {}

    /** Returns a value of the named type. A date and a timestamp ignore a zone in the text. */
    static Object read(String text, String typeName, SessionClock clock) {
        String lower = text.strip().toLowerCase(Locale.ROOT);
        if (lower.equals("now")) {
            return TimeCasts.converted(clock.now(), typeName, clock);
        } else if (lower.equals("epoch")) {
            return TimeCasts.converted(
                    Instant.EPOCH, typeName, new SessionClock(ZoneOffset.UTC, clock.start()));
        } else if (lower.matches("[+-]?infinity")) {
            throw ValueException.notSupported("the " + typeName + " " + TimeErrors.quoted(text));
        }
        Matcher form = FORM.matcher(lower);
        if (lower.length() > CHARS_MAX || !form.matches()) {
            throw TimeErrors.badText(typeName, text);
        }
        ZoneId zone = zone(form, text, typeName, clock);
        LocalDate date = date(form, text, clock);
        LocalDateTime local = date.atStartOfDay().plus(micros(form, text), ChronoUnit.MICROS);
        return switch (typeName) {
            case TypeNames.DATE -> date;
            case TypeNames.TIMESTAMP -> local;
            default -> Zones.instant(local, zone);
        };
    }

    private static LocalDate date(Matcher form, String text, SessionClock clock) {
        String word = form.group("word");
        if (word != null) {
            LocalDate today = clock.local(clock.now()).toLocalDate();
            return today.plusDays(word.equals("today") ? 0 : word.equals("tomorrow") ? 1 : -1);
        }
        int compact = number(form, "compact");
        return form.group("compact") != null
                ? date(compact / 10_000, compact / 100 % 100, compact % 100, text)
                : date(number(form, "year"), number(form, "month"), number(form, "day"), text);
    }

    /** Returns a date; throws 22008, which quotes the text, if the calendar has no such day. */
    static LocalDate date(long year, long month, long day, String text) {
        if (year < 1
                || year > TimeCasts.YEAR_MAX
                || month < 1
                || month > 12
                || day < 1
                || day > YearMonth.of((int) year, (int) month).lengthOfMonth()) {
            throw TimeErrors.badField(text);
        }
        return LocalDate.of((int) year, (int) month, (int) day);
    }

    /** The time of day; 24:00 and a leap second carry over. */
    private static long micros(Matcher form, String text) {
        int hour = number(form, "hour");
        int minute = number(form, "minute");
        String half = form.group("half");
        long second =
                form.group("second") == null
                        ? 0
                        : new BigDecimal(form.group("second"))
                                .movePointRight(6)
                                .setScale(0, RoundingMode.HALF_EVEN)
                                .longValue();
        long micros =
                (half == null ? hour : hour % 12 + (half.equals("pm") ? 12 : 0))
                                * IntervalValue.MICROS_PER_HOUR
                        + minute * IntervalValue.MICROS_PER_MINUTE
                        + second;
        if ((half != null && hour > 12)
                || minute > 59
                || second > IntervalValue.MICROS_PER_MINUTE
                || micros > IntervalValue.MICROS_PER_DAY) {
            throw TimeErrors.badField(text);
        }
        return micros;
    }

    private static ZoneId zone(Matcher form, String text, String typeName, SessionClock clock) {
        String name = form.group("zone");
        if (name != null) {
            if (!name.contains("/") && Zones.find(name) == null) {
                throw TimeErrors.badText(typeName, text);
            }
            return Zones.of(name);
        } else if (form.group("sign") == null) {
            return clock.zone();
        } else if (number(form, "hours") > 15
                || number(form, "minutes") > 59
                || number(form, "seconds") > 59) {
            throw new ValueException(
                    ValueException.INVALID_TIME_ZONE_DISPLACEMENT,
                    "time zone displacement out of range: " + TimeErrors.quoted(text));
        }
        int seconds =
                number(form, "hours") * 3_600
                        + number(form, "minutes") * 60
                        + number(form, "seconds");
        return ZoneOffset.ofTotalSeconds(form.group("sign").equals("-") ? -seconds : seconds);
    }

    private static int number(Matcher form, String group) {
        return form.group(group) == null ? 0 : Integer.parseInt(form.group(group));
    }
}

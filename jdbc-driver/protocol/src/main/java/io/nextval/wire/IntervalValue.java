package io.nextval.wire;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value of the SQL type {@code interval}. It travels as its text, which is PostgreSQL's: {@code 1
 * year 2 mons 3 days 04:05:06.5}. Immutable.
 *
 * <p>Months and days stay apart from the rest, because their length depends on the date that they
 * are added to. Comparison and equality count 30 days for a month and 24 hours for a day, as
 * PostgreSQL does.
 */
public record IntervalValue(int months, int days, long micros)
        implements Comparable<IntervalValue> {
    public static final IntervalValue ZERO = new IntervalValue(0, 0, 0);
    public static final int DAYS_PER_MONTH = 30;
    public static final long MICROS_PER_MINUTE = 60_000_000L;
    public static final long MICROS_PER_HOUR = 60 * MICROS_PER_MINUTE;
    public static final long MICROS_PER_DAY = 24 * MICROS_PER_HOUR;

    private static final Pattern TEXT =
            Pattern.compile(
                    "(?:([+-]?\\d{1,10}) years? ?)?(?:([+-]?\\d{1,2}) mons? ?)?(?:([+-]?\\d{1,10}) days? ?)?"
                            + "(?:([+-]?)(\\d{2,10}):(\\d\\d):(\\d\\d(?:\\.\\d{1,6})?))?");

    /** Reads what {@link #toString} writes; returns null for any other text. */
    public static @Nullable IntervalValue parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (text.isEmpty() || !parts.matches()) {
            return null;
        }
        try {
            BigDecimal seconds =
                    BigDecimal.valueOf(number(parts, 5) * 3_600 + number(parts, 6) * 60)
                            .add(
                                    parts.group(7) == null
                                            ? BigDecimal.ZERO
                                            : new BigDecimal(parts.group(7)));
            return new IntervalValue(
                    Math.toIntExact(number(parts, 1) * 12 + number(parts, 2)),
                    Math.toIntExact(number(parts, 3)),
                    ("-".equals(parts.group(4)) ? seconds.negate() : seconds)
                            .movePointRight(6)
                            .longValueExact());
        } catch (ArithmeticException e) {
            return null;
        }
    }

    private static long number(Matcher parts, int group) {
        return parts.group(group) == null ? 0 : Long.parseLong(parts.group(group));
    }

    private BigInteger span() {
        return BigInteger.valueOf((long) months * DAYS_PER_MONTH + days)
                .multiply(BigInteger.valueOf(MICROS_PER_DAY))
                .add(BigInteger.valueOf(micros));
    }

    @Override
    public int compareTo(IntervalValue other) {
        return span().compareTo(other.span());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof IntervalValue interval && compareTo(interval) == 0;
    }

    @Override
    public int hashCode() {
        return span().hashCode();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        boolean negative = append(text, months / 12, "year", false);
        negative = append(text, months % 12, "mon", negative);
        negative = append(text, days, "day", negative);
        if (micros != 0 || text.isEmpty()) {
            long rest = Math.abs(micros % MICROS_PER_MINUTE);
            text.append(text.isEmpty() ? "" : " ")
                    .append(micros < 0 ? "-" : negative ? "+" : "")
                    .append(
                            String.format(
                                    Locale.ROOT,
                                    "%02d:%02d:",
                                    Math.abs(micros / MICROS_PER_HOUR),
                                    Math.abs(micros % MICROS_PER_HOUR / MICROS_PER_MINUTE)))
                    .append(rest < 10_000_000 ? "0" : "")
                    .append(BigDecimal.valueOf(rest, 6).stripTrailingZeros().toPlainString());
        }
        return text.toString();
    }

    /** Returns whether the last field written is negative: a positive one after it gets a sign. */
    private static boolean append(StringBuilder text, int value, String unit, boolean negative) {
        if (value == 0) {
            return negative;
        }
        text.append(text.isEmpty() ? "" : " ").append(negative && value > 0 ? "+" : "");
        text.append(value).append(' ').append(unit).append(value == 1 ? "" : "s");
        return value < 0;
    }
}

package io.nextval.wire;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;

/**
 * Values of rows and parameters as PostgreSQL shows them in ISO style, the same on both sides of
 * the wire. Stateless.
 */
public final class ValueText {
    /** Beyond as many digits a float8 is shown with an exponent. */
    private static final int PLAIN_EXPONENT_MAX = 15;

    private static final int PLAIN_EXPONENT_MIN = -5;

    private static final DateTimeFormatter LOCAL =
            new DateTimeFormatterBuilder()
                    .appendPattern("uuuu-MM-dd HH:mm:ss")
                    .appendFraction(ChronoField.NANO_OF_SECOND, 0, 6, true)
                    .toFormatter(Locale.ROOT);

    private ValueText() {}

    /** The value as a cast to text gives it: a boolean is {@code true} or {@code false}. */
    public static String of(Object value, ZoneId zone) {
        if (value instanceof BigDecimal decimal) {
            return decimal.toPlainString();
        }
        if (value instanceof Double number) {
            return of(number);
        }
        if (value instanceof Instant instant) {
            OffsetDateTime time = instant.atZone(zone).toOffsetDateTime();
            String offset = time.getOffset().getTotalSeconds() == 0 ? "+00" : offset(time);
            return LOCAL.format(time) + offset;
        }
        return value instanceof LocalDateTime local ? LOCAL.format(local) : value.toString();
    }

    private static String offset(OffsetDateTime time) {
        String offset = time.getOffset().getId();
        return offset.endsWith(":00") ? offset.substring(0, offset.length() - 3) : offset;
    }

    private static String of(double number) {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            return Double.toString(number);
        }
        if (number == 0) {
            return 1 / number < 0 ? "-0" : "0";
        }
        BigDecimal decimal = shortest(number).stripTrailingZeros();
        int exponent = decimal.precision() - decimal.scale() - 1;
        if (exponent > PLAIN_EXPONENT_MIN && exponent < PLAIN_EXPONENT_MAX) {
            return decimal.toPlainString();
        }
        String digits = decimal.unscaledValue().abs().toString();
        String fraction = digits.length() == 1 ? "" : "." + digits.substring(1);
        String sign = exponent < 0 ? "-" : "+";
        int size = Math.abs(exponent);
        return (number < 0 ? "-" : "")
                + digits.charAt(0)
                + fraction
                + "e"
                + sign
                + (size < 10 ? "0" : "")
                + size;
    }

    /**
     * Returns the decimal with the fewest digits that is nearer to this double than to any other.
     * {@link Double#toString} sometimes has more digits, and which ones depends on the version of
     * Java.
     */
    private static BigDecimal shortest(double number) {
        BigDecimal exact = new BigDecimal(Math.abs(number));
        BigDecimal half = new BigDecimal("0.5");
        BigDecimal low = exact.add(new BigDecimal(Math.nextDown(Math.abs(number)))).multiply(half);
        BigDecimal high = exact.add(new BigDecimal(Math.ulp(number)).multiply(half));
        for (int digits = 1; ; digits++) {
            // At a power of two, the next double above is twice as far away as the one below.
            for (RoundingMode mode : List.of(RoundingMode.HALF_EVEN, RoundingMode.UP)) {
                BigDecimal rounded = exact.round(new MathContext(digits, mode));
                if (rounded.compareTo(low) > 0 && rounded.compareTo(high) < 0) {
                    return number < 0 ? rounded.negate() : rounded;
                }
            }
        }
    }
}

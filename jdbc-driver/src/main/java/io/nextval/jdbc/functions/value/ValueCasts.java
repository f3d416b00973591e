package io.nextval.jdbc.functions.value;

import io.nextval.wire.ValueText;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Pattern;

/** Casts between numbers, booleans and strings, by PostgreSQL's rules. Stateless. */
public final class ValueCasts {
    private static final int DOUBLE_DIGITS = 15;
    private static final Pattern INTEGER = Pattern.compile("[+-]?[0-9]++");

    private static final Pattern NOT_FINITE = Pattern.compile("(?i)[+-]?(nan|inf|infinity)");

    private ValueCasts() {}

    /** Casts to any type except those of time, which need a session. */
    public static @Nullable Object cast(@Nullable Object value, String typeName) {
        if (value == null) {
            return null;
        }
        return switch (typeName) {
            case "int2", "int4", "int8" -> integer(value, typeName);
            case "numeric" -> numeric(value);
            case "float8" -> real(value);
            case "bool" -> bool(value);
            default -> text(value);
        };
    }

    /** Rounds to int2, int4 or int8. */
    public static Long integer(Object value, String typeName) {
        if (value instanceof Long number) {
            return Arithmetic.inRange(number, typeName);
        } else if (value instanceof Boolean flag) {
            return flag ? 1L : 0L;
        } else if (value instanceof String text) {
            return parsed(text, typeName);
        } else if (value instanceof Double real && !Double.isFinite(real)) {
            throw outOfRange(typeName);
        } else if (!(value instanceof Number)) {
            throw cannot(value, typeName);
        }
        BigDecimal whole =
                value instanceof Double real
                        ? new BigDecimal(real).setScale(0, RoundingMode.HALF_EVEN)
                        : ((BigDecimal) value).setScale(0, RoundingMode.HALF_UP);
        if (whole.unscaledValue().bitLength() >= Long.SIZE) {
            throw outOfRange(typeName);
        }
        return Arithmetic.inRange(whole.longValue(), typeName);
    }

    private static Long parsed(String text, String typeName) {
        if (!INTEGER.matcher(unpadded(text)).matches()) {
            throw badText(typeName, text);
        }
        try {
            return Arithmetic.inRange(Long.parseLong(unpadded(text)), typeName);
        } catch (NumberFormatException | ValueException e) {
            throw new ValueException(
                    ValueException.NUMBER_OUT_OF_RANGE,
                    "value \""
                            + Texts.shorten(text)
                            + "\" is out of range for type "
                            + TypeNames.displayName(typeName));
        }
    }

    /** Unlike {@link String#trim}, PostgreSQL does not skip other control characters. */
    private static String unpadded(String text) {
        return Texts.trim(text, " \t\n\r\f\013", true, true);
    }

    /** Returns a Long, Double or BigDecimal as a BigDecimal, without rounding. */
    public static BigDecimal decimal(Object number) {
        if (number instanceof BigDecimal decimal) {
            return decimal;
        }
        return number instanceof Double real
                ? new BigDecimal(Double.toString(real))
                : BigDecimal.valueOf((Long) number);
    }

    private static BigDecimal numeric(Object value) {
        if (value instanceof BigDecimal || value instanceof Long) {
            return decimal(value);
        }
        if (value instanceof Double real) {
            if (real.isNaN() || real.isInfinite()) {
                throw outOfRange("numeric");
            }
            MathContext digits = new MathContext(DOUBLE_DIGITS, RoundingMode.HALF_EVEN);
            return plain(new BigDecimal(real).round(digits).stripTrailingZeros());
        }
        if (value instanceof String text) {
            if (NOT_FINITE.matcher(unpadded(text)).matches()) {
                throw ValueException.notSupported("the numeric value " + unpadded(text));
            } else if (!unpadded(text)
                    .matches("[+-]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]{1,8})?")) {
                throw badText("numeric", text);
            }
            return Arithmetic.checked(plain(new BigDecimal(unpadded(text))));
        }
        throw cannot(value, "numeric");
    }

    /** A numeric has no negative scale, which would swallow the decimals of a product. */
    static BigDecimal plain(BigDecimal number) {
        return number.scale() >= 0
                ? number
                : Arithmetic.checked(number).setScale(0, RoundingMode.UNNECESSARY);
    }

    /** Rounds to {@code numeric(precision, scale)}. */
    public static BigDecimal fitted(BigDecimal number, int precision, int scale) {
        BigDecimal scaled = number.setScale(scale, RoundingMode.HALF_UP);
        if (scaled.precision() - scaled.scale() > precision - scale && scaled.signum() != 0) {
            throw new ValueException(
                    ValueException.NUMBER_OUT_OF_RANGE,
                    "numeric field overflow",
                    "the type is numeric(" + precision + ", " + scale + ")");
        }
        return plain(scaled);
    }

    private static Double real(Object value) {
        if (value instanceof Number number) {
            double real = number.doubleValue();
            if (value instanceof BigDecimal exact
                    && (Double.isInfinite(real) || (real == 0 && exact.signum() != 0))) {
                throw outOfRange("float8");
            }
            return real;
        }
        if (value instanceof String text) {
            String trimmed = unpadded(text);
            try {
                if (trimmed.matches("[+-]?[0-9.]+([eE][+-]?[0-9]+)?")) {
                    return finite(trimmed);
                }
                return switch (trimmed.toLowerCase(Locale.ROOT)) {
                    case "nan", "+nan", "-nan" -> Double.NaN;
                    case "infinity", "+infinity", "inf", "+inf" -> Double.POSITIVE_INFINITY;
                    case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
                    default -> throw badText("float8", text);
                };
            } catch (NumberFormatException e) {
                throw badText("float8", text);
            }
        }
        throw cannot(value, "float8");
    }

    /** Java reads a number beyond the range of a double as infinity or zero. */
    private static Double finite(String number) {
        double real = Double.parseDouble(number);
        if (Double.isInfinite(real) || (real == 0 && number.matches("[-+0.]*+[1-9].*"))) {
            throw new ValueException(
                    ValueException.NUMBER_OUT_OF_RANGE,
                    '"' + Texts.shorten(number) + "\" is out of range for type double precision");
        }
        return real;
    }

    private static Boolean bool(Object value) {
        if (value instanceof Boolean flag) {
            return flag;
        }
        if (value instanceof Long number) {
            return number != 0;
        }
        if (value instanceof String text) {
            return switch (unpadded(text).toLowerCase(Locale.ROOT)) {
                case "t", "tr", "tru", "true", "y", "ye", "yes", "on", "1" -> true;
                case "f", "fa", "fal", "fals", "false", "n", "no", "of", "off", "0" -> false;
                default -> throw badText("bool", text);
            };
        }
        throw cannot(value, "bool");
    }

    /** Returns a value as PostgreSQL prints it. */
    public static String text(Object value) {
        return ValueText.of(value, ZoneOffset.UTC);
    }

    /** Returns a value as it stands in longer texts, where true is t. */
    public static String output(Object value) {
        return value instanceof Boolean flag ? flag ? "t" : "f" : text(value);
    }

    public static ValueException badText(String typeName, String text) {
        return new ValueException(
                ValueException.INVALID_TEXT,
                "invalid input syntax for type "
                        + TypeNames.displayName(typeName)
                        + ": \""
                        + Texts.shorten(text)
                        + '"');
    }

    static ValueException outOfRange(String typeName) {
        return new ValueException(
                ValueException.NUMBER_OUT_OF_RANGE,
                TypeNames.displayName(typeName) + " out of range");
    }

    /** Returns the error 42846 for a cast that does not exist. */
    public static ValueException cannot(Object value, String typeName) {
        String from =
                value instanceof Number ? "number" : TypeNames.displayName(TypeNames.of(value));
        return new ValueException(
                ValueException.CANNOT_CAST,
                "cannot cast type " + from + " to " + TypeNames.displayName(typeName));
    }
}

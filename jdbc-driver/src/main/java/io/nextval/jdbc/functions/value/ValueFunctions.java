package io.nextval.jdbc.functions.value;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The functions of strings and numbers, by name. Stateless. */
public final class ValueFunctions {
    /** A function over values; none of the arguments is null unless {@link #takesNull}. */
    public interface Body {
        @Nullable Object apply(@Nullable Object[] arguments);
    }

    private ValueFunctions() {}

    /**
     * Returns whether a function is called with NULL arguments; any other function returns NULL.
     */
    public static boolean takesNull(String name) {
        return switch (name) {
            case "concat", "concat_ws", "format", "greatest", "least" -> true;
            default -> false;
        };
    }

    /** Returns a function by its lower-case name, or null if there is none. */
    public static @Nullable Body find(String name) {
        return switch (name) {
            case "lower" -> a -> Texts.lower(text(a, 0));
            case "upper" -> a -> Texts.upper(text(a, 0));
            case "initcap" -> a -> Texts.initcap(text(a, 0));
            case "reverse" -> a -> new StringBuilder(text(a, 0)).reverse().toString();
            case "length", "char_length", "character_length" ->
                    a -> (long) Texts.length(text(a, 0));
            case "octet_length" -> a -> (long) text(a, 0).getBytes(StandardCharsets.UTF_8).length;
            case "bit_length" -> a -> 8L * text(a, 0).getBytes(StandardCharsets.UTF_8).length;
            case "ltrim" -> a -> Texts.trim(text(a, 0), characters(a), true, false);
            case "rtrim" -> a -> Texts.trim(text(a, 0), characters(a), false, true);
            case "btrim" -> a -> Texts.trim(text(a, 0), characters(a), true, true);
            case "substr", "substring" ->
                    a ->
                            Texts.substring(
                                    text(a, 0),
                                    number(a, 1),
                                    a.length > 2 ? number(a, 2) : Long.MAX_VALUE);
            case "strpos" -> a -> Texts.position(text(a, 0), text(a, 1));
            case "position" -> a -> Texts.position(text(a, 1), text(a, 0));
            case "replace" -> a -> Texts.replace(text(a, 0), text(a, 1), text(a, 2));
            case "translate" -> a -> Texts.translate(text(a, 0), text(a, 1), text(a, 2));
            case "left" -> a -> Texts.leftOrAllBut(text(a, 0), number(a, 1));
            case "right" -> a -> Texts.rightOrAllBut(text(a, 0), number(a, 1));
            case "lpad" -> a -> Texts.pad(text(a, 0), number(a, 1), fill(a), true);
            case "rpad" -> a -> Texts.pad(text(a, 0), number(a, 1), fill(a), false);
            case "repeat" -> a -> Texts.repeat(text(a, 0), number(a, 1));
            case "split_part" -> a -> Texts.splitPart(text(a, 0), text(a, 1), number(a, 2));
            case "starts_with" -> a -> text(a, 0).startsWith(text(a, 1));
            case "||" -> a -> Texts.concat(text(a, 0), text(a, 1));
            case "concat" -> ValueFunctions::concat;

            case "concat_ws" ->
                    a -> a[0] == null ? null : joined(Arrays.asList(a).subList(1, a.length), a[0]);
            case "format" -> a -> Quoting.format(a, Quoting::identifier);
            case "to_char" -> ValueFunctions::formatted;
            case "greatest" -> a -> ValueOrder.extreme(a, 1, ValueOrder::compare);
            case "least" -> a -> ValueOrder.extreme(a, -1, ValueOrder::compare);
            default -> numeric(name);
        };
    }

    private static @Nullable Body numeric(String name) {
        return switch (name) {
            case "abs" -> ValueFunctions::absolute;
            case "sign" -> ValueFunctions::sign;
            case "ceil", "ceiling" -> a -> rounded(a, RoundingMode.CEILING);
            case "floor" -> a -> rounded(a, RoundingMode.FLOOR);
            case "round" -> a -> rounded(a, RoundingMode.HALF_UP);
            case "trunc" -> a -> rounded(a, RoundingMode.DOWN);
            case "power" -> a -> power(real(a, 0), real(a, 1));
            case "sqrt" -> a -> sqrt(real(a, 0));
            case "pg_size_pretty" -> a -> NumberFormat.bytes(number(a, 0));
            default -> null;
        };
    }

    private static String concat(@Nullable Object[] arguments) {
        String result = "";
        for (Object argument : arguments) {
            if (argument != null) {
                result = Texts.concat(result, ValueCasts.output(argument));
            }
        }
        return result;
    }

    /** The values that are not null, with a text between them. */
    public static String joined(List<? extends @Nullable Object> values, Object separator) {
        String text =
                values.stream()
                        .filter(value -> value != null)
                        .map(value -> ValueCasts.output(Objects.requireNonNull(value)))
                        .collect(Collectors.joining(ValueCasts.output(separator)));
        Texts.checkLength(text.length());
        return text;
    }

    private static String formatted(@Nullable Object[] a) {
        if (a[0] instanceof Number number) {
            return NumberFormat.format(number, text(a, 1));
        }
        throw ValueException.notSupported(
                "to_char of anything but a number, a date or an interval");
    }

    private static Object rounded(@Nullable Object[] a, RoundingMode mode) {
        Object value = a[0];
        long scale = a.length > 1 ? number(a, 1) : 0;
        if (Math.abs(scale) > Arithmetic.DIGITS_MAX) {
            throw new ValueException(
                    ValueException.INVALID_PARAMETER_VALUE, "the number of digits is out of range");
        }
        if (value instanceof Double real) {
            if (real.isNaN() || real.isInfinite()) {
                return real;
            }
            RoundingMode used = mode == RoundingMode.HALF_UP ? RoundingMode.HALF_EVEN : mode;
            return Math.copySign(
                    new BigDecimal(Double.toString(real)).setScale((int) scale, used).doubleValue(),
                    real);
        }
        BigDecimal number = number(a).setScale((int) scale, mode);
        return like(value, number.scale() < 0 ? number.setScale(0) : number);
    }

    private static Object absolute(@Nullable Object[] a) {
        Object value = argument(a, 0);
        if (value instanceof Double real) {
            return Math.abs(real);
        }
        return number(a).signum() < 0 ? Arithmetic.negate(value, "int8") : value;
    }

    private static Object sign(@Nullable Object[] a) {
        if (a[0] instanceof Double real) {
            return real > 0 ? 1.0 : real < 0 ? -1.0 : 0.0;
        }
        return like(a[0], BigDecimal.valueOf(number(a).signum()));
    }

    /** The number in the type of the value: integers stay integers. */
    private static Object like(@Nullable Object value, BigDecimal number) {
        if (value instanceof Long) {
            return ValueCasts.integer(number, "int8");
        }
        return number;
    }

    private static Double power(double base, double exponent) {
        if (base < 0 && exponent != Math.rint(exponent)) {
            throw new ValueException(
                    ValueException.INVALID_ARGUMENT_FOR_POWER,
                    "a negative number raised to a non-integer power yields a complex result");
        }
        if (base == 0 && exponent < 0) {
            throw new ValueException(
                    ValueException.INVALID_ARGUMENT_FOR_POWER,
                    "zero raised to a negative power is undefined");
        }
        return finite(Math.pow(base, exponent));
    }

    private static Double sqrt(double value) {
        if (value < 0) {
            throw new ValueException(
                    ValueException.INVALID_ARGUMENT_FOR_POWER,
                    "cannot take square root of a negative number");
        }
        return Math.sqrt(value);
    }

    private static Double finite(double value) {
        if (Double.isInfinite(value)) {
            throw new ValueException(
                    ValueException.NUMBER_OUT_OF_RANGE, "value out of range: overflow");
        }
        return value;
    }

    public static String text(@Nullable Object[] arguments, int index) {
        return (String) argument(arguments, index);
    }

    public static long number(@Nullable Object[] arguments, int index) {
        return (Long) argument(arguments, index);
    }

    private static BigDecimal number(@Nullable Object[] arguments) {
        return ValueCasts.decimal(argument(arguments, 0));
    }

    private static double real(@Nullable Object[] arguments, int index) {
        return ((Number) argument(arguments, index)).doubleValue();
    }

    private static String characters(@Nullable Object[] arguments) {
        return arguments.length > 1 ? text(arguments, 1) : " ";
    }

    private static String fill(@Nullable Object[] arguments) {
        return arguments.length > 2 ? text(arguments, 2) : " ";
    }

    public static Object argument(@Nullable Object[] arguments, int index) {
        Object value = arguments[index];
        if (value == null) {
            throw new IllegalStateException("NULL was passed to a strict function");
        }
        return value;
    }
}

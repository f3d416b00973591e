package io.nextval.jdbc.functions.value;

import static io.nextval.jdbc.functions.value.ValueFunction.COMMON;
import static io.nextval.jdbc.functions.value.ValueFunction.FIRST;
import static io.nextval.jdbc.functions.value.ValueFunction.ROUNDED;

import io.nextval.jdbc.functions.value.ValueFunction.Body;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The table of string and number functions, from which both compiled plans and catalog queries take
 * signatures and implementations. Immutable.
 */
public final class ValueFunctions {
    private static final Map<String, ValueFunction> BY_NAME = new HashMap<>();

    static {
        add("lower", "text", "text", a -> Texts.lower(text(a, 0)));
        add("upper", "text", "text", a -> Texts.upper(text(a, 0)));
        add("initcap", "text", "text", a -> Texts.initcap(text(a, 0)));
        add("reverse", "text", "text", a -> new StringBuilder(text(a, 0)).reverse().toString());
        add(
                "length char_length character_length",
                "text",
                "int4",
                a -> (long) Texts.length(text(a, 0)));
        add("octet_length", "text", "int4", a -> utf8Length(text(a, 0)));
        add("bit_length", "text", "int4", a -> 8 * utf8Length(text(a, 0)));
        add("ltrim", "text text?", "text", a -> trim(a, true, false));
        add("rtrim", "text text?", "text", a -> trim(a, false, true));
        add("btrim", "text text?", "text", a -> trim(a, true, true));
        add("substr substring", "text int4 int4?", "text", ValueFunctions::substring);
        add("strpos", "text text", "int4", a -> Texts.position(text(a, 0), text(a, 1)));
        add("position", "text text", "int4", a -> Texts.position(text(a, 1), text(a, 0)));
        add(
                "replace",
                "text text text",
                "text",
                a -> Texts.replace(text(a, 0), text(a, 1), text(a, 2)));
        add(
                "translate",
                "text text text",
                "text",
                a -> Texts.translate(text(a, 0), text(a, 1), text(a, 2)));
        add("left", "text int4", "text", a -> Texts.leftOrAllBut(text(a, 0), number(a, 1)));
        add("right", "text int4", "text", a -> Texts.rightOrAllBut(text(a, 0), number(a, 1)));
        add("lpad", "text int4 text?", "text", a -> pad(a, true));
        add("rpad", "text int4 text?", "text", a -> pad(a, false));
        add("repeat", "text int4", "text", a -> Texts.repeat(text(a, 0), number(a, 1)));
        add(
                "split_part",
                "text text int4",
                "text",
                a -> Texts.splitPart(text(a, 0), text(a, 1), number(a, 2)));
        add("starts_with", "text text", "bool", a -> text(a, 0).startsWith(text(a, 1)));
        add("||", "text text", "text", a -> Texts.concat(text(a, 0), text(a, 1)));
        add("concat", "...", "text", ValueFunctions::concat);
        add(
                "concat_ws",
                "text ...",
                "text",
                a -> a[0] == null ? null : joined(Arrays.asList(a).subList(1, a.length), a[0]));
        add("format", "text ...", "text", a -> Quoting.format(a, Quoting::identifier));
        add("to_char", "any text", "text", ValueFunctions::formatted);
        add("greatest", "...", COMMON, a -> ValueOrder.extreme(a, 1, ValueOrder::compare));
        add("least", "...", COMMON, a -> ValueOrder.extreme(a, -1, ValueOrder::compare));
        add("abs", "number", FIRST, ValueFunctions::absolute);
        add("sign", "number", ROUNDED, ValueFunctions::sign);
        add("ceil ceiling", "number", ROUNDED, a -> rounded(a, RoundingMode.CEILING));
        add("floor", "number", ROUNDED, a -> rounded(a, RoundingMode.FLOOR));
        add("round", "number int4?", ROUNDED, a -> rounded(a, RoundingMode.HALF_UP));
        add("trunc", "number int4?", ROUNDED, a -> rounded(a, RoundingMode.DOWN));
        add("power", "number number", "float8", a -> power(real(a, 0), real(a, 1)));
        add("sqrt", "number", "float8", a -> sqrt(real(a, 0)));
        add("pg_size_pretty", "int8", "text", a -> NumberFormat.bytes(number(a, 0)));
    }

    private ValueFunctions() {}

    private static void add(String names, String parameters, String result, Body body) {
        for (String name : names.split(" ", -1)) {
            BY_NAME.put(name, ValueFunction.of(parameters, result, body));
        }
    }

    /** Returns a function by its lower-case name, or null if there is none. */
    public static @Nullable ValueFunction find(String name) {
        return BY_NAME.get(name);
    }

    public static Map<String, ValueFunction> all() {
        return Collections.unmodifiableMap(BY_NAME);
    }

    private static long utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static String substring(@Nullable Object[] a) {
        long length = a.length > 2 ? number(a, 2) : Long.MAX_VALUE;
        return Texts.substring(text(a, 0), number(a, 1), length);
    }

    private static String trim(@Nullable Object[] a, boolean leading, boolean trailing) {
        return Texts.trim(text(a, 0), a.length > 1 ? text(a, 1) : " ", leading, trailing);
    }

    private static String pad(@Nullable Object[] a, boolean left) {
        return Texts.pad(text(a, 0), number(a, 1), a.length > 2 ? text(a, 2) : " ", left);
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

    public static Object argument(@Nullable Object[] arguments, int index) {
        Object value = arguments[index];
        if (value == null) {
            throw new IllegalStateException("NULL was passed to a strict function");
        }
        return value;
    }
}

package io.nextval.server.query.function;

import io.nextval.server.config.ServerVersion;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.value.Arithmetic;
import io.nextval.server.query.value.ArrayTexts;
import io.nextval.server.query.value.NumberFormat;
import io.nextval.server.query.value.QueryCasts;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.QueryLimits;
import io.nextval.server.query.value.Quoting;
import io.nextval.server.query.value.Texts;
import io.nextval.server.query.value.Values;
import io.nextval.sql.Identifier;
import io.nextval.sql.SqlState;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The functions of {@link Functions} over values; each gives NULL for a NULL but where said. */
public final class ScalarFunctions {

    /** A function over values; none of the arguments is null unless {@link #takesNull}. */
    public interface Body {
        @Nullable Object apply(@Nullable Object[] arguments);
    }

    private ScalarFunctions() {}

    /** True for functions that are called with NULL among their arguments. */
    public static boolean takesNull(String name) {
        return switch (name) {
            case "concat",
                    "concat_ws",
                    "greatest",
                    "least",
                    "quote_nullable",
                    "format",
                    "array",
                    Functions.ARRAY_OF_QUERY ->
                    true;
            default -> false;
        };
    }

    /** Returns the value that the session gives for a function without arguments, or null. */
    public static @Nullable Object ofSession(String name, Execution run) {
        return switch (name) {
            case "current_user", "session_user", "user" -> run.session().user();
            case "current_schema" -> run.session().schema();
            case "current_catalog", "current_database" -> run.session().database();
            case "now", "current_timestamp", "transaction_timestamp", "statement_timestamp" ->
                    run.clock().now();
            case "localtimestamp" -> run.clock().local(run.clock().now());
            case "current_date" -> run.clock().local(run.clock().now()).toLocalDate();
            case Functions.NO_LOCKS -> "";
            case FixedAnswers.STANDBY -> false;
            case "version" -> "Nextval " + ServerVersion.current();
            default -> null;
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
                    a -> Texts.substring(text(a, 0), number(a, 1), optional(a, 2));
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
            case "concat" -> ScalarFunctions::concat;
            case "format" -> a -> a[0] == null ? null : Quoting.format(a);
            case "quote_ident" -> a -> Identifier.quoteIfNeeded(QueryCasts.text(argument(a, 0)));
            case "quote_literal" -> a -> Quoting.literal(QueryCasts.text(argument(a, 0)));
            case "quote_nullable" ->
                    a -> a[0] == null ? "NULL" : Quoting.literal(QueryCasts.text(argument(a, 0)));
            case "array" -> ArrayTexts::of;
            case Functions.ARRAY_OF_QUERY ->
                    a -> a[0] == null ? ArrayTexts.of(new String[0]) : a[0];
            case "to_char" -> ScalarFunctions::formatted;
            case "concat_ws" ->
                    a -> a[0] == null ? null : joined(Arrays.asList(a).subList(1, a.length), a[0]);
            case "array_to_string" -> ScalarFunctions::arrayText;
            case Functions.ELEMENT ->
                    a -> {
                        List<@Nullable String> elements = ArrayTexts.elements(text(a, 0));
                        long index = number(a, 1);
                        return index < 1 || index > elements.size()
                                ? null
                                : elements.get((int) index - 1);
                    };
            case "array_length", "array_upper" ->
                    a -> {
                        int length = ArrayTexts.elements(text(a, 0)).size();
                        return length > 0 && number(a, 1) == 1 ? (Long) (long) length : null;
                    };
            case "string_to_array" -> a -> arrayOf(text(a, 0), text(a, 1));
            case "greatest" -> a -> extreme(a, 1);
            case "least" -> a -> extreme(a, -1);
            default -> numeric(name);
        };
    }

    private static @Nullable Body numeric(String name) {
        return switch (name) {
            case "abs" -> a -> number(a).signum() < 0 ? negated(a) : a[0];
            case "sign" -> a -> like(a[0], BigDecimal.valueOf(number(a).signum()));
            case "ceil", "ceiling" -> a -> rounded(a, RoundingMode.CEILING);
            case "floor" -> a -> rounded(a, RoundingMode.FLOOR);
            case "round" -> a -> rounded(a, RoundingMode.HALF_UP);
            case "trunc" -> a -> rounded(a, RoundingMode.DOWN);
            case "power" -> a -> power(real(a, 0), real(a, 1));
            case "sqrt" -> a -> sqrt(real(a, 0));
            case "pg_size_pretty" -> a -> NumberFormat.bytes(number(a, 0));
            default -> FixedAnswers.find(name);
        };
    }

    private static String concat(@Nullable Object[] arguments) {
        String result = "";
        for (Object argument : arguments) {
            if (argument != null) {
                result = Texts.concat(result, QueryCasts.output(argument));
            }
        }
        return result;
    }

    /** The values that are not null, with a text between them. */
    private static String joined(List<? extends @Nullable Object> values, Object separator) {
        String text =
                values.stream()
                        .filter(value -> value != null)
                        .map(value -> QueryCasts.output(Objects.requireNonNull(value)))
                        .collect(Collectors.joining(QueryCasts.output(separator)));
        Texts.checkLength(text.length());
        return text;
    }

    private static String formatted(@Nullable Object[] a) {
        if (a[0] instanceof Double real && !Double.isFinite(real)) {
            return QueryCasts.text(real);
        } else if (a[0] instanceof Number number) {
            return NumberFormat.format(number, text(a, 1));
        }
        throw QueryException.notSupported(
                "to_char of anything but a number, a date or an interval");
    }

    private static String arrayOf(String text, String separator) {
        if (text.isEmpty()) {
            return ArrayTexts.of(new String[0]);
        }
        return ArrayTexts.of(
                separator.isEmpty()
                        ? new String[] {text}
                        : text.split(Pattern.quote(separator), -1));
    }

    private static String arrayText(@Nullable Object[] a) {
        List<@Nullable String> elements = ArrayTexts.elements(text(a, 0));
        if (a.length > 2) {
            elements.replaceAll(element -> element == null ? text(a, 2) : element);
        }
        return joined(elements, text(a, 1));
    }

    private static @Nullable Object extreme(@Nullable Object[] arguments, int sign) {
        Object best = null;
        for (Object argument : arguments) {
            if (argument != null && (best == null || sign * Values.compare(argument, best) > 0)) {
                best = argument;
            }
        }
        return best;
    }

    private static Object rounded(@Nullable Object[] a, RoundingMode mode) {
        Object value = a[0];
        long scale = a.length > 1 ? number(a, 1) : 0;
        if (Math.abs(scale) > QueryLimits.NUMERIC_DIGITS_MAX) {
            throw new QueryException(
                    SqlState.INVALID_PARAMETER_VALUE, "the number of digits is out of range");
        }
        if (value instanceof Double real) {
            if (real.isNaN() || real.isInfinite()) {
                return real;
            }
            RoundingMode used = mode == RoundingMode.HALF_UP ? RoundingMode.HALF_EVEN : mode;
            return new BigDecimal(Double.toString(real)).setScale((int) scale, used).doubleValue();
        }
        BigDecimal number = number(a).setScale((int) scale, mode);
        return like(value, number.scale() < 0 ? number.setScale(0) : number);
    }

    private static Object negated(@Nullable Object[] a) {
        return Arithmetic.negate(argument(a, 0), "int8");
    }

    /** The number in the type of the value: integers stay integers. */
    private static Object like(@Nullable Object value, BigDecimal number) {
        if (value instanceof Long) {
            return QueryCasts.integer(number, "int8");
        }
        if (value instanceof Double) {
            return number.doubleValue();
        }
        return number;
    }

    private static Double power(double base, double exponent) {
        if (base < 0 && exponent != Math.rint(exponent)) {
            throw new QueryException(
                    SqlState.INVALID_ARGUMENT_FOR_POWER,
                    "a negative number raised to a non-integer power yields a complex result");
        }
        return finite(Math.pow(base, exponent));
    }

    private static Double sqrt(double value) {
        if (value < 0) {
            throw new QueryException(
                    SqlState.INVALID_ARGUMENT_FOR_POWER,
                    "cannot take square root of a negative number");
        }
        return Math.sqrt(value);
    }

    private static Double finite(double value) {
        if (Double.isInfinite(value)) {
            throw new QueryException(SqlState.NUMBER_OUT_OF_RANGE, "value out of range: overflow");
        }
        return value;
    }

    private static String text(@Nullable Object[] arguments, int index) {
        return (String) argument(arguments, index);
    }

    private static long number(@Nullable Object[] arguments, int index) {
        return (Long) argument(arguments, index);
    }

    private static BigDecimal number(@Nullable Object[] arguments) {
        return Values.decimal(argument(arguments, 0));
    }

    private static double real(@Nullable Object[] arguments, int index) {
        return ((Number) argument(arguments, index)).doubleValue();
    }

    private static long optional(@Nullable Object[] arguments, int index) {
        return index < arguments.length ? number(arguments, index) : Integer.MAX_VALUE;
    }

    private static String characters(@Nullable Object[] arguments) {
        return arguments.length > 1 ? text(arguments, 1) : " ";
    }

    private static String fill(@Nullable Object[] arguments) {
        return arguments.length > 2 ? text(arguments, 2) : " ";
    }

    private static Object argument(@Nullable Object[] arguments, int index) {
        Object value = arguments[index];
        if (value == null) {
            throw new IllegalStateException("NULL was passed to a strict function");
        }
        return value;
    }
}

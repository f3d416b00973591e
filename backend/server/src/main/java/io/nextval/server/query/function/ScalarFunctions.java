package io.nextval.server.query.function;

import static io.nextval.jdbc.functions.value.ValueFunctions.argument;
import static io.nextval.jdbc.functions.value.ValueFunctions.joined;
import static io.nextval.jdbc.functions.value.ValueFunctions.number;
import static io.nextval.jdbc.functions.value.ValueFunctions.text;

import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.jdbc.functions.value.Quoting;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.jdbc.functions.value.ValueFunctions;
import io.nextval.jdbc.functions.value.ValueFunctions.Body;
import io.nextval.jdbc.functions.value.ValueOrder;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.value.Values;
import io.nextval.sql.Identifier;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** The functions of {@link Functions} over values; each gives NULL for a NULL but where said. */
public final class ScalarFunctions {

    /** These compute in the type of their result, to which the first argument is cast. */
    public static final Set<String> NUMERIC =
            Set.of("abs", "sign", "floor", "ceil", "ceiling", "round", "trunc");

    private ScalarFunctions() {}

    /** True for functions that are called with NULL among their arguments. */
    public static boolean takesNull(String name) {
        return switch (name) {
            case "quote_nullable", "array", Functions.ARRAY_OF_QUERY -> true;
            default -> ValueFunctions.takesNull(name);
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
            case "format" -> a -> Quoting.format(a, Identifier::quoteIfNeeded);
            case "quote_ident" -> a -> Identifier.quoteIfNeeded(ValueCasts.text(argument(a, 0)));
            case "quote_literal" -> a -> Quoting.literal(ValueCasts.text(argument(a, 0)));
            case "quote_nullable" ->
                    a -> a[0] == null ? "NULL" : Quoting.literal(ValueCasts.text(argument(a, 0)));
            case "array" -> ArrayTexts::of;
            case Functions.ARRAY_OF_QUERY ->
                    a -> a[0] == null ? ArrayTexts.of(new String[0]) : a[0];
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
            case "greatest" -> a -> ValueOrder.extreme(a, 1, Values::compare);
            case "least" -> a -> ValueOrder.extreme(a, -1, Values::compare);
            default -> {
                Body shared = ValueFunctions.find(name);
                yield shared == null ? FixedAnswers.find(name) : shared;
            }
        };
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

    /**
     * {@code value = ANY (array)} and the like.
     *
     * @param arguments the operator, ANY or ALL, the value, the array as a text
     * @param cast casts an element to the named type
     */
    public static @Nullable Boolean quantified(
            @Nullable Object[] arguments, BiFunction<String, String, @Nullable Object> cast) {
        boolean all = "ALL".equals(arguments[1]);
        Object value = arguments[2];
        if (!(arguments[3] instanceof String array)) {
            return null;
        }
        boolean unknown = false;
        for (String element : ArrayTexts.elements(array)) {
            if (value == null || element == null) {
                unknown = true;
            } else {
                Object other = cast.apply(element, Values.typeName(value));
                int order = other == null ? 0 : Values.compare(value, other);
                if (ValueOrder.holds(String.valueOf(arguments[0]), order) != all) {
                    return !all;
                }
            }
        }
        return unknown ? null : (Boolean) all;
    }
}

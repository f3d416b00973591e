package io.nextval.server.query.function;

import static io.nextval.jdbc.functions.value.ValueFunctions.argument;
import static io.nextval.jdbc.functions.value.ValueFunctions.joined;
import static io.nextval.jdbc.functions.value.ValueFunctions.number;
import static io.nextval.jdbc.functions.value.ValueFunctions.text;

import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.jdbc.functions.value.Quoting;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.jdbc.functions.value.ValueFunction;
import io.nextval.jdbc.functions.value.ValueFunction.Body;
import io.nextval.jdbc.functions.value.ValueFunctions;
import io.nextval.jdbc.functions.value.ValueOrder;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.value.Values;
import io.nextval.sql.model.Identifier;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** The table of {@link ValueFunctions}, extended with those that only catalog queries have. */
public final class ScalarFunctions {
    private static final Map<String, ValueFunction> BY_NAME = new HashMap<>(ValueFunctions.all());

    static {
        // Unlike the driver, the server knows the parser's keywords and can compare OIDs.
        override("format", a -> Quoting.format(a, Identifier::quoteIfNeeded));
        override("greatest", a -> ValueOrder.extreme(a, 1, Values::compare));
        override("least", a -> ValueOrder.extreme(a, -1, Values::compare));

        add(
                "quote_ident",
                "any",
                "text",
                a -> Identifier.quoteIfNeeded(ValueCasts.text(argument(a, 0))));
        add("quote_literal", "any", "text", ScalarFunctions::literal);
        add("quote_nullable", "nullable", "text", ScalarFunctions::literal);
        add("array", "...", "text", ArrayTexts::of);
        add(Functions.ARRAY_OF_QUERY, "nullable", "text", a -> a[0] == null ? "{}" : a[0]);
        add(Functions.ELEMENT, "text int4", "text", ScalarFunctions::element);
        add(Functions.BIT_AND, "any any", "int8", a -> integer(a, 0) & integer(a, 1));
        add("array_length array_upper", "text int4", "int4", ScalarFunctions::arrayLength);
        add("array_to_string", "any text text?", "text", ScalarFunctions::arrayText);
        add("string_to_array", "text text", "text", a -> arrayOf(text(a, 0), text(a, 1)));

        // Sequences have no files or indexes, and all tablespaces, types and functions are built
        // in.
        add("pg_relation_size pg_table_size pg_total_relation_size", "any any?", "int8", a -> 0L);
        add("pg_function_is_visible pg_type_is_visible", "any", "bool", a -> true);
        add("pg_is_other_temp_schema", "any", "bool", a -> false);
        add("pg_get_indexdef", "any any? any?", "text", a -> null);
        add("pg_get_function_arguments pg_get_function_result", "any any?", "text", a -> null);
        add("pg_tablespace_location shobj_description", "any any?", "text", a -> null);
    }

    private ScalarFunctions() {}

    private static void override(String name, Body body) {
        BY_NAME.computeIfPresent(name, (key, shared) -> shared.withBody(body));
    }

    private static void add(String names, String parameters, String result, Body body) {
        for (String name : names.split(" ", -1)) {
            BY_NAME.put(name, ValueFunction.of(parameters, result, body));
        }
    }

    /** Returns a function by its lower-case name, or null if there is none. */
    public static @Nullable ValueFunction find(String name) {
        return BY_NAME.get(name);
    }

    static Map<String, ValueFunction> all() {
        return Collections.unmodifiableMap(BY_NAME);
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
            case Functions.STANDBY -> false;
            case "version" -> "Nextval " + ServerVersion.current();
            default -> null;
        };
    }

    /** The elements of arrays are texts, so a text may stand for an integer. */
    private static long integer(@Nullable Object[] a, int index) {
        return ValueCasts.integer(argument(a, index), "int8");
    }

    private static String literal(@Nullable Object[] a) {
        return a[0] == null ? "NULL" : SqlQuotes.postgresLiteral(ValueCasts.text(argument(a, 0)));
    }

    private static @Nullable String element(@Nullable Object[] a) {
        List<@Nullable String> elements = ArrayTexts.elements(text(a, 0));
        long index = number(a, 1);
        return index < 1 || index > elements.size() ? null : elements.get((int) index - 1);
    }

    private static @Nullable Long arrayLength(@Nullable Object[] a) {
        long length = ArrayTexts.elements(text(a, 0)).size();
        return length > 0 && number(a, 1) == 1 ? length : null;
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
        List<@Nullable String> elements = ArrayTexts.elements(ValueCasts.text(argument(a, 0)));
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

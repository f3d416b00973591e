package io.nextval.jdbc.functions.value;

import io.nextval.wire.IntervalValue;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;

/** PostgreSQL's short names of types, such as {@code int8}, and their implicit casts. Stateless. */
public final class TypeNames {
    public static final String DATE = "date";
    public static final String TIMESTAMP = "timestamp";
    public static final String TIMESTAMPTZ = "timestamptz";
    public static final String INTERVAL = "interval";

    /** Each of these types is cast implicitly to those after it. */
    public static final List<String> WIDENING = List.of(DATE, TIMESTAMP, TIMESTAMPTZ);

    /** The numeric types; each is cast implicitly to those after it. */
    public static final List<String> NUMBERS = List.of("int2", "int4", "int8", "numeric", "float8");

    private TypeNames() {}

    /** Returns the name of a value's type. */
    public static String of(Object value) {
        if (value instanceof Long) {
            return "int8";
        } else if (value instanceof BigDecimal) {
            return "numeric";
        } else if (value instanceof Double) {
            return "float8";
        } else if (value instanceof Boolean) {
            return "bool";
        } else if (value instanceof LocalDate) {
            return DATE;
        } else if (value instanceof LocalDateTime) {
            return TIMESTAMP;
        } else if (value instanceof IntervalValue) {
            return INTERVAL;
        }
        return value instanceof Instant ? "timestamptz" : "text";
    }

    /** Returns the name of a type in messages, as PostgreSQL writes it. */
    public static String displayName(String typeName) {
        return switch (typeName) {
            case "int2" -> "smallint";
            case "int4" -> "integer";
            case "int8" -> "bigint";
            case "float8" -> "double precision";
            case "bool" -> "boolean";
            case TIMESTAMP -> "timestamp without time zone";
            case TIMESTAMPTZ -> "timestamp with time zone";
            default -> typeName;
        };
    }

    /** Returns whether a type is a date, a timestamp or an interval. */
    public static boolean isTime(String typeName) {
        return typeName.equals(INTERVAL) || WIDENING.contains(typeName);
    }

    /** Returns whether a value of one type is accepted as the other without a CAST. */
    public static boolean isImplicit(String from, String to) {
        List<String> order = NUMBERS.contains(from) ? NUMBERS : WIDENING;
        return from.equals(to) || (order.contains(from) && order.indexOf(from) < order.indexOf(to));
    }

    /** Returns the type to which the other is cast implicitly, or null if neither is. */
    public static @Nullable String wider(String left, String right) {
        return isImplicit(left, right) ? right : isImplicit(right, left) ? left : null;
    }
}

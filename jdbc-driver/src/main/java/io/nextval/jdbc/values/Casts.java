package io.nextval.jdbc.values;

import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.wire.ValueText;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;

/**
 * Casts parameters and the columns of compiled plans, with {@link ValueCasts} and JDBC's
 * exceptions. A value out of range is 22003, and a malformed string is 22P02. Stateless.
 */
public final class Casts {
    private Casts() {}

    /** The value as one of the named type; an unknown type takes it as it is. */
    public static @Nullable Object to(@Nullable Object value, String typeName, ZoneId zone)
            throws SQLException {
        if (value == null) {
            return null;
        }
        return switch (typeName) {
            case "int2", "int4", "int8", "float8", "bool" -> shared(value, typeName);
            case "numeric" -> numeric(value);
            case "text" -> ValueText.of(value, zone);
            case "timestamptz" -> timestamp(value, zone);
            default -> value;
        };
    }

    /** The type of a value that a parameter has. */
    public static String typeOf(@Nullable Object value) {
        if (value instanceof Long) {
            return "int8";
        } else if (value instanceof Boolean) {
            return "bool";
        } else if (value instanceof BigDecimal) {
            return "numeric";
        } else if (value instanceof Double) {
            return "float8";
        }
        return value instanceof Instant ? "timestamptz" : "text";
    }

    /** Whether a bigint of any size is one of the named type, unchanged. */
    public static boolean keepsNumbers(String typeName) {
        return typeName.equals("int8");
    }

    private static @Nullable Object shared(Object value, String typeName) throws SQLException {
        try {
            return ValueCasts.cast(value, typeName);
        } catch (ValueException e) {
            throw Errors.of(e);
        }
    }

    /** A double keeps all its digits, and the number must fit the wire protocol. */
    private static @Nullable Object numeric(Object value) throws SQLException {
        if (value instanceof Double number && Double.isFinite(number)) {
            return ValueCasts.decimal(number);
        } else if (value instanceof String text) {
            BigDecimal decimal = Conversions.decimal(text);
            if (decimal == null) {
                throw Errors.badText(text, "numeric");
            }
            return decimal;
        } else if (value instanceof Double) {
            throw Errors.badCast(value, "numeric");
        }
        return shared(value, "numeric");
    }

    private static Instant timestamp(Object value, ZoneId zone) throws SQLException {
        if (value instanceof Instant instant) {
            return instant;
        }
        if (value instanceof String text) {
            Instant parsed = Texts.instant(text, zone);
            if (parsed == null) {
                throw Errors.badText(text, "timestamp with time zone");
            }
            return parsed;
        }
        throw Errors.badCast(value, "timestamp with time zone");
    }
}

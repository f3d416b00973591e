package io.nextval.server.query.value;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.values.Casts;
import io.nextval.sql.KeyText;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.wire.ValueText;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Locale;

/**
 * Casts values in the queries that the server evaluates, by PostgreSQL's rules. A failed cast
 * throws {@link QueryException}. Stateless.
 *
 * <p>Casts to integers use the driver's {@link Casts}. The others differ from the driver's in the
 * spellings that they accept, in rounding and in their limits.
 */
public final class QueryCasts {
    private static final int DOUBLE_DIGITS = 15;

    private QueryCasts() {}

    /** Casts to a type with its precision and scale, as an explicit CAST does. */
    public static @Nullable Object cast(@Nullable Object value, RelDataType type) {
        Object cast = cast(value, Types.nameOf(type));
        if (cast instanceof String text && type.getSqlTypeName() == SqlTypeName.UUID) {
            try {
                return KeyText.uuid(text, 0);
            } catch (SqlException e) {
                throw badText("uuid", text);
            }
        } else if (cast instanceof BigDecimal number && Types.isConstrained(type)) {
            return fitted(number, type);
        }
        return cast instanceof String text
                        && SqlTypeName.CHAR_TYPES.contains(type.getSqlTypeName())
                        && type.getPrecision() >= 0
                ? Texts.left(text, type.getPrecision())
                : cast;
    }

    /** Casts to one of our types, except those of time: they need a session. */
    public static @Nullable Object cast(@Nullable Object value, String typeName) {
        if (value == null) {
            return null;
        } else if (value instanceof NamedOid named) {
            return typeName.equals("text") ? named.name() : cast(named.oid(), typeName);
        }
        return switch (typeName) {
            case "int2", "int4", "int8" -> integer(value, typeName);
            case "numeric" -> numeric(value);
            case "float8" -> real(value);
            case "bool" -> bool(value);
            default -> text(value);
        };
    }

    /** Rounds to int2 or int4, or for any other type name to int8. */
    public static Long integer(Object value, String typeName) {
        if (!(value instanceof Number || value instanceof Boolean || value instanceof String)) {
            throw cannot(value, typeName);
        } else if (value instanceof String text && !text.trim().matches("[+-]?[0-9]{1,200}")) {
            throw badText(typeName, text);
        }
        String target = typeName.equals("int2") || typeName.equals("int4") ? typeName : "int8";
        try {
            return (Long) requireNonNull(Casts.to(value, target, ZoneOffset.UTC));
        } catch (SQLException e) {
            if (value instanceof String text) {
                throw new QueryException(
                        SqlState.NUMBER_OUT_OF_RANGE,
                        "value \""
                                + Texts.shorten(text)
                                + "\" is out of range for type "
                                + Types.displayName(typeName));
            }
            throw outOfRange(typeName);
        }
    }

    private static BigDecimal numeric(Object value) {
        if (value instanceof BigDecimal || value instanceof Long) {
            return Values.decimal(value);
        }
        if (value instanceof Double real) {
            if (real.isNaN() || real.isInfinite()) {
                throw outOfRange("numeric");
            }
            BigDecimal exact = new BigDecimal(Double.toString(real));
            return exact.round(new MathContext(DOUBLE_DIGITS)).stripTrailingZeros();
        }
        if (value instanceof String text) {
            if (!text.trim().matches("[+-]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]{1,8})?")) {
                throw badText("numeric", text);
            }
            BigDecimal number = new BigDecimal(text.trim());
            return Arithmetic.checked(number.scale() < 0 ? plain(number) : number);
        }
        throw cannot(value, "numeric");
    }

    private static BigDecimal plain(BigDecimal number) {
        return Arithmetic.checked(number).setScale(0, RoundingMode.UNNECESSARY);
    }

    private static BigDecimal fitted(BigDecimal number, RelDataType type) {
        BigDecimal scaled = number.setScale(type.getScale(), RoundingMode.HALF_UP);
        if (scaled.precision() - scaled.scale() > type.getPrecision() - type.getScale()
                && scaled.signum() != 0) {
            throw new QueryException(
                    SqlState.NUMBER_OUT_OF_RANGE,
                    "numeric field overflow",
                    "the type is numeric(" + type.getPrecision() + ", " + type.getScale() + ")");
        }
        return scaled;
    }

    private static Double real(Object value) {
        if (value instanceof Number number) {
            double real = number.doubleValue();
            if (Double.isInfinite(real) && !(value instanceof Double)) {
                throw outOfRange("float8");
            }
            return real;
        }
        if (value instanceof String text) {
            String trimmed = text.trim();
            try {
                if (trimmed.matches("[+-]?[0-9.]+([eE][+-]?[0-9]+)?")) {
                    return Double.valueOf(trimmed);
                }
                return switch (trimmed.toLowerCase(Locale.ROOT)) {
                    case "nan" -> Double.NaN;
                    case "infinity" -> Double.POSITIVE_INFINITY;
                    case "-infinity" -> Double.NEGATIVE_INFINITY;
                    default -> throw badText("float8", text);
                };
            } catch (NumberFormatException e) {
                throw badText("float8", text);
            }
        }
        throw cannot(value, "float8");
    }

    private static Boolean bool(Object value) {
        if (value instanceof Boolean flag) {
            return flag;
        }
        if (value instanceof Long number) {
            return number != 0;
        }
        if (value instanceof String text) {
            return switch (text.trim().toLowerCase(Locale.ROOT)) {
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

    private static QueryException badText(String typeName, String text) {
        return new QueryException(
                SqlState.INVALID_TEXT,
                "invalid input syntax for type "
                        + Types.displayName(typeName)
                        + ": \""
                        + Texts.shorten(text)
                        + '"');
    }

    private static QueryException outOfRange(String typeName) {
        return new QueryException(
                SqlState.NUMBER_OUT_OF_RANGE, Types.displayName(typeName) + " out of range");
    }

    /** Returns the error 42846 for a cast that does not exist. */
    public static QueryException cannot(Object value, String typeName) {
        String from =
                value instanceof Number ? "number" : Types.displayName(Values.typeName(value));
        return new QueryException(
                SqlState.CANNOT_CAST,
                "cannot cast type " + from + " to " + Types.displayName(typeName));
    }
}

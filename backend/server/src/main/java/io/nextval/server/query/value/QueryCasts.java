package io.nextval.server.query.value;

import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.jdbc.functions.time.TimeCasts;
import io.nextval.jdbc.functions.value.Texts;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueCasts;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.KeyText;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;

/**
 * Adds what only catalog queries have to the casts of {@link ValueCasts} and {@link TimeCasts}:
 * Calcite's types with their precision, UUIDs and named oids. Stateless.
 */
public final class QueryCasts {
    private QueryCasts() {}

    /** Casts to a type with its precision and scale, as an explicit CAST does. */
    public static @Nullable Object cast(
            @Nullable Object value, RelDataType type, SessionClock clock) {
        String typeName = Types.nameOf(type);
        Object cast = cast(value, typeName, clock);
        if (cast instanceof String text && type.getSqlTypeName() == SqlTypeName.UUID) {
            try {
                return KeyText.uuid(text, 0);
            } catch (SqlException e) {
                throw ValueCasts.badText("uuid", text);
            }
        } else if (cast instanceof BigDecimal number && Types.isConstrained(type)) {
            return ValueCasts.fitted(number, type.getPrecision(), type.getScale());
        } else if (cast instanceof Double real && type.getSqlTypeName() == SqlTypeName.REAL) {
            return singlePrecision(real);
        } else if (TypeNames.isTime(typeName)) {
            return TimeCasts.rounded(cast, type.getPrecision());
        }
        return cast instanceof String text
                        && SqlTypeName.CHAR_TYPES.contains(type.getSqlTypeName())
                        && type.getPrecision() >= 0
                ? Texts.left(text, type.getPrecision())
                : cast;
    }

    /** Casts to one of our types. */
    public static @Nullable Object cast(
            @Nullable Object value, String typeName, SessionClock clock) {
        return TimeCasts.cast(plain(value, typeName), typeName, clock);
    }

    /** Casts to one of our types, except those of time: they need a session. */
    public static @Nullable Object cast(@Nullable Object value, String typeName) {
        return ValueCasts.cast(plain(value, typeName), typeName);
    }

    /** Returns the double that is printed with the digits of the nearest float. */
    private static Double singlePrecision(double real) {
        float single = (float) real;
        if (Float.isInfinite(single) != Double.isInfinite(real) || (single == 0 && real != 0)) {
            throw new ValueException(ValueException.NUMBER_OUT_OF_RANGE, "real out of range");
        }
        return Double.valueOf(Float.toString(single));
    }

    private static @Nullable Object plain(@Nullable Object value, String typeName) {
        if (value instanceof NamedOid named) {
            return typeName.equals("text") ? named.name() : (Object) named.oid();
        }
        return value;
    }
}

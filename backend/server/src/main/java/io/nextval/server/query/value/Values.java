package io.nextval.server.query.value;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.Arrays;

/** Order and equality of values. Text is ordered by code points, whatever the locale. */
public final class Values {
    private Values() {}

    /** Compares two values of one kind; numbers of different types compare as numbers. */
    public static int compare(Object left, Object right) {
        return ValueOrder.compare(NamedOid.number(left), NamedOid.number(right));
    }

    /** Returns an object that is equal for equal values of one type. */
    static @Nullable Object key(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return number.stripTrailingZeros();
        }
        return value instanceof Double number
                ? number + 0.0
                : value instanceof NamedOid named ? (Object) named.oid() : value;
    }

    /** A row, or a part of one, as a key of a map. */
    public static final class Key {
        private final @Nullable Object[] values;

        private Key(@Nullable Object[] values) {
            this.values = values;
        }

        public static Key of(@Nullable Object[] row) {
            @Nullable Object[] keys = new @Nullable Object[row.length];
            for (int i = 0; i < row.length; i++) {
                keys[i] = key(row[i]);
            }
            return new Key(keys);
        }

        public boolean hasNull() {
            for (Object value : values) {
                if (value == null) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && Arrays.equals(values, key.values);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(values);
        }
    }

    /** Returns the name of a value's type. */
    public static String typeName(Object value) {
        return TypeNames.of(NamedOid.number(value));
    }
}

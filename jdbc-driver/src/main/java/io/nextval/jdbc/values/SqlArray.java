package io.nextval.jdbc.values;

import io.nextval.jdbc.functions.value.ArrayTexts;
import io.nextval.jdbc.functions.value.ValueCasts;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The value of an {@code array_agg} column: integers, numerics or strings. Immutable. */
final class SqlArray implements Array {
    private final String elementType;
    private final String text;

    /**
     * @param text the array as PostgreSQL prints it
     */
    SqlArray(String elementType, String text) {
        this.elementType = elementType;
        this.text = text;
    }

    @Override
    public String getBaseTypeName() {
        return elementType;
    }

    @Override
    public int getBaseType() {
        return ColumnType.of(elementType).jdbcType;
    }

    /** Returns a Long[], Integer[], BigDecimal[] or String[]. */
    @Override
    public @Nullable Object[] getArray() {
        List<@Nullable String> elements = ArrayTexts.elements(text);
        @Nullable Object[] array =
                switch (ColumnType.of(elementType)) {
                    case INT8 -> new Long[elements.size()];
                    case INT2, INT4 -> new Integer[elements.size()];
                    case NUMERIC -> new BigDecimal[elements.size()];
                    default -> new String[elements.size()];
                };
        for (int i = 0; i < array.length; i++) {
            Object value = ValueCasts.cast(elements.get(i), elementType);
            array[i] =
                    value instanceof Long number && array instanceof Integer[]
                            ? (Object) number.intValue()
                            : value;
        }
        return array;
    }

    @Override
    public Object getArray(Map<String, Class<?>> map) {
        return getArray();
    }

    @Override
    public Object getArray(long index, int count) throws SQLException {
        @Nullable Object[] all = getArray();
        if (index < 1 || count < 0 || index - 1 > all.length) {
            throw Errors.badArgument(
                    "cannot read "
                            + count
                            + " elements from index "
                            + index
                            + "; the array has "
                            + all.length);
        }
        return Arrays.copyOfRange(
                all, (int) index - 1, (int) Math.min(index - 1 + count, all.length));
    }

    @Override
    public Object getArray(long index, int count, Map<String, Class<?>> map) throws SQLException {
        return getArray(index, count);
    }

    @Override
    public ResultSet getResultSet() throws SQLException {
        throw Errors.unsupported("Array.getResultSet");
    }

    @Override
    public ResultSet getResultSet(Map<String, Class<?>> map) throws SQLException {
        return getResultSet();
    }

    @Override
    public ResultSet getResultSet(long index, int count) throws SQLException {
        return getResultSet();
    }

    @Override
    public ResultSet getResultSet(long index, int count, Map<String, Class<?>> map)
            throws SQLException {
        return getResultSet();
    }

    @Override
    public void free() {}

    @Override
    public String toString() {
        return text;
    }
}

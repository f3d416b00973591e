package io.nextval.jdbc.rows;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** The rows of a result, numbered from 0 and read in order. */
public sealed interface Rows
        permits OneValue, GrantedRows, ComputedRows, ListedRows, PagedRows, SteppedRows, KeyRows {
    long count();

    /** Whether {@link #number} serves the column. */
    default boolean isNumber(int column) {
        return false;
    }

    default long number(long row, int column) {
        throw new IllegalStateException();
    }

    @Nullable Object object(long row, int column) throws SQLException;
}

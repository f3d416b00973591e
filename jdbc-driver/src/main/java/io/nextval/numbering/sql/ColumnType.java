package io.nextval.numbering.sql;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Converts the values of a column. Thread-safe. */
public interface ColumnType {
    /**
     * Returns an id or a tenant as the application has it, a date as a LocalDate, and for any other
     * column a value whose text is the number or the series.
     */
    @Nullable Object read(ResultSet row, int index) throws SQLException;

    /** Takes an id, a date or the text of a number. */
    void bind(PreparedStatement statement, int index, Object value) throws SQLException;
}

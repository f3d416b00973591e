package io.nextval.numbering.sql.columns;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Converts the values of a column. Thread-safe. */
public interface ColumnType {
    /**
     * Returns an id or a tenant as the application has it, and for a number or a series a value
     * with that text. A date is a LocalDate, an Instant, or a ZonedDateTime whose own day applies
     * if the sequence has no time zone.
     */
    @Nullable Object read(ResultSet row, int index) throws SQLException;

    /**
     * Takes an id, the text of a number, or a LocalDate. A column of timestamps may take the start
     * of that day in any zone.
     */
    void bind(PreparedStatement statement, int index, Object value) throws SQLException;

    /**
     * The part of a SET clause that stores a value. Both arguments are SQL.
     *
     * @param column what a query selects
     */
    default String assignment(String column, String value) {
        return column + " = " + value;
    }

    /** Whether a date can be an instant, whose day depends on the sequence's time zone. */
    default boolean hasInstants() {
        return false;
    }
}

package io.nextval.routing.text;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** Looks up facts about the database's tables. Each call runs a query. */
public interface Tables {
    /**
     * Returns a column's sequence as {@code pg_get_serial_sequence} does, or null.
     *
     * @throws SQLException the database's error, for example for a missing table
     */
    @Nullable String sequenceOf(String table, String column) throws SQLException;

    /** Returns whether a table or view exists; the name is in SQL syntax. */
    boolean isTable(String name) throws SQLException;
}

package io.nextval.numbering.sql.database;

import io.nextval.jdbc.queries.Jdbc;

import org.jspecify.annotations.Nullable;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Asks the database about the types of a table, without reading a row. Thread-safe. */
public record Probes(Connections connections, String table) {
    /** Leaves no transaction open. */
    <T> T lend(Connections.Work<T> work) throws SQLException {
        return connections.lend(
                connection -> {
                    try {
                        return work.with(connection);
                    } finally {
                        if (!connection.isClosed() && !connection.getAutoCommit()) {
                            connection.rollback();
                        }
                    }
                });
    }

    <T> T query(String sql, Jdbc.Reader<T> reader) throws SQLException {
        return lend(connection -> Jdbc.query(connection, sql, reader));
    }

    /** Null if the database lacks the syntax, or the user a privilege. */
    <T> @Nullable T attempt(String sql, Jdbc.Reader<T> reader) throws SQLException {
        try {
            return query(sql, reader);
        } catch (SQLException e) {
            if (Database.isOfServer(e)
                    || !Database.isUnsupported(
                            e,
                            lend(
                                    connection ->
                                            connection.getMetaData().getDatabaseProductName()))) {
                throw e;
            }
            return null;
        }
    }

    /** A query that returns no row. */
    public String select(String columns) {
        return "SELECT " + columns + " FROM " + table + " WHERE 1 = 0";
    }

    /** The type of each column in lower case, by name. Empty if the user may not read them all. */
    Map<String, String> columns() throws SQLException {
        Map<String, String> found =
                attempt(
                        select("*"),
                        none -> {
                            ResultSetMetaData types = none.getMetaData();
                            Map<String, String> columns = new LinkedHashMap<>();
                            for (int i = 1; i <= types.getColumnCount(); i++) {
                                columns.put(
                                        types.getColumnLabel(i),
                                        String.valueOf(types.getColumnTypeName(i))
                                                .toLowerCase(Locale.ROOT));
                            }
                            return columns;
                        });
        return found == null ? Map.of() : found;
    }

    /** Whether a query's first value is 1. */
    public boolean holds(String sql) throws SQLException {
        return Boolean.TRUE.equals(attempt(sql, row -> row.next() && row.getInt(1) == 1));
    }
}

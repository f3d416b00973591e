package io.nextval.jdbc.queries;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Runs one statement, and closes it. A query is prepared only if it has values for parameters, so
 * otherwise a question mark in its text has no special meaning. Stateless.
 */
public final class Jdbc {
    /** Makes a value of the current row, or of a whole result. */
    public interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Processes the current row. */
    public interface Visitor {
        void visit(ResultSet row) throws SQLException;
    }

    private Jdbc() {}

    public static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Gives the reader the whole result, positioned before its first row. */
    public static <T> T query(
            Connection connection, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        if (values.length == 0) {
            try (Statement query = connection.createStatement();
                    ResultSet result = query.executeQuery(sql)) {
                return reader.read(result);
            }
        }
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            bind(query, Arrays.asList(values));
            try (ResultSet result = query.executeQuery()) {
                return reader.read(result);
            }
        }
    }

    public static boolean hasRow(Connection connection, String sql, @Nullable Object... values)
            throws SQLException {
        return query(connection, sql, ResultSet::next, values);
    }

    /** Reads the first row of a query that always has one. */
    public static <T> T one(
            Connection connection, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        return query(
                connection,
                sql,
                row -> {
                    row.next();
                    return reader.read(row);
                },
                values);
    }

    /** Reads the first row; null if there is none. */
    public static <T> @Nullable T first(
            Connection connection, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        return query(
                        connection,
                        sql,
                        row -> Optional.ofNullable(row.next() ? reader.read(row) : null),
                        values)
                .orElse(null);
    }

    public static <T> List<T> list(
            Connection connection, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        List<T> rows = new ArrayList<>();
        forEach(connection, sql, row -> rows.add(reader.read(row)), values);
        return rows;
    }

    public static void forEach(
            Connection connection, String sql, Visitor visitor, @Nullable Object... values)
            throws SQLException {
        Reader<Boolean> all =
                rows -> {
                    while (rows.next()) {
                        visitor.visit(rows);
                    }
                    return true;
                };
        boolean unused = query(connection, sql, all, values);
    }

    /** Sets the parameters in their order. A null is set as a text. */
    public static void bind(PreparedStatement statement, List<?> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            Object value = values.get(i);
            if (value == null || value instanceof String) {
                statement.setString(i + 1, (String) value);
            } else {
                statement.setObject(i + 1, value);
            }
        }
    }
}

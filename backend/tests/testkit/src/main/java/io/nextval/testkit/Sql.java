package io.nextval.testkit;

import io.nextval.testkit.history.Range;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/** One statement over JDBC on a connection of its own. */
public final class Sql {
    private Sql() {}

    /** Runs a statement and drops its result. */
    public static void execute(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Runs a statement that must fail, and returns its error. */
    public static SQLException failure(String url, String sql) {
        try {
            execute(url, sql);
        } catch (SQLException e) {
            return e;
        }
        throw new AssertionError("did not fail: " + sql);
    }

    /** The next value of a sequence. */
    public static long next(String url, String sequence) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT NEXTVAL('" + sequence + "')")) {
            if (!result.next()) {
                throw new SQLException("no row");
            }
            return result.getLong(1);
        }
    }

    /** The values of a multi-row draw, which must be exactly {@code rows} consecutive ones. */
    public static Range range(ResultSet result, int rows) throws SQLException {
        long first = 0;
        long increment = 1;
        for (int i = 0; i < rows; i++) {
            if (!result.next()) {
                throw new SQLException("only " + i + " of " + rows + " rows");
            }
            long value = result.getLong(1);
            if (i == 0) {
                first = value;
            } else if (i == 1) {
                increment = value - first;
            } else if (value != first + i * increment) {
                throw new SQLException("rows of one call are not consecutive: " + value);
            }
        }
        if (result.next()) {
            throw new SQLException("more than " + rows + " rows");
        }
        return new Range(first, rows, increment);
    }

    /** The rows of a query, each with its cells as texts between bars; NULL is empty. */
    public static List<String> rows(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            List<String> rows = new ArrayList<>();
            while (result.next()) {
                StringJoiner row = new StringJoiner("|");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(Objects.requireNonNullElse(result.getString(i), ""));
                }
                rows.add(row.toString());
            }
            return rows;
        }
    }
}

package io.nextval.examples.columndefault;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A connection whose queries return one column. */
record Session(Connection connection) implements AutoCloseable {
    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    List<String> texts(String sql) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                texts.add(String.valueOf(rows.getString(1)));
            }
        }
        return texts;
    }

    long number(String sql) throws SQLException {
        return Long.parseLong(texts(sql).get(0));
    }

    /** Adds rows to the table {@code orders} in one statement, and returns their ids. */
    List<Long> insert(long rows) throws SQLException {
        String sql =
                "INSERT INTO orders (item) SELECT 'tea' FROM generate_series(1, %d) RETURNING id";
        return texts(sql.formatted(rows)).stream().map(Long::valueOf).toList();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}

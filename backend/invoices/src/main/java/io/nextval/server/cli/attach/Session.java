package io.nextval.server.cli.attach;

import static java.util.Objects.requireNonNullElse;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.config.StartupException;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** One connection with auto-commit, to the application's database or the cluster. One thread. */
record Session(Connection connection) implements Connections, AutoCloseable {

    /** Connects without a socket timeout, because an index may take hours. */
    static Session open(SourceDatabase database) throws IOException {
        if (!database.url().startsWith("jdbc:sqlite:")) {
            return new Session(database.connect());
        }
        Properties properties = new Properties();
        properties.setProperty("open_mode", "2"); // read and write, but create no file
        try {
            return new Session(database.driver().connect(database.url(), properties));
        } catch (SQLException e) {
            throw new StartupException(
                    StartupException.EXIT_ADDRESS,
                    "cannot connect to " + database.shown() + ": " + database.words(e),
                    e);
        }
    }

    @Override
    public <T> T lend(Work<T> work) throws SQLException {
        return work.with(connection);
    }

    /** Runs a statement as it is written. */
    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            boolean unused = statement.execute(sql);
        }
    }

    /** Whether a query that returns no row is valid. */
    boolean accepts(String sql) {
        try {
            execute(sql);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    /** Evaluates a condition that names no table. */
    boolean holds(String condition) throws SQLException {
        return !rows("SELECT 1 FROM (SELECT 1) AS nextval_one WHERE " + condition).isEmpty();
    }

    /** Returns the rows of a query as texts, with an empty one for NULL. */
    List<List<String>> rows(String sql) throws SQLException {
        return Jdbc.query(connection, sql, Session::texts);
    }

    /** As {@link #rows(String)}, for a query with parameters. */
    List<List<String>> rows(String sql, List<?> values) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            Jdbc.bind(query, values);
            try (ResultSet result = query.executeQuery()) {
                return texts(result);
            }
        }
    }

    /** Returns the first column of a query's rows, as the driver reads it, without NULL. */
    List<Object> values(String sql) throws SQLException {
        List<Object> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                Object value = row.getObject(1);
                if (value != null) {
                    values.add(value);
                }
            }
        }
        return values;
    }

    /** Runs statements in their order. */
    void execute(List<String> statements) throws SQLException {
        for (String statement : statements) {
            execute(statement);
        }
    }

    static List<List<String>> texts(ResultSet result) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        int columns = result.getMetaData().getColumnCount();
        while (result.next()) {
            List<String> cells = new ArrayList<>();
            for (int i = 1; i <= columns; i++) {
                cells.add(requireNonNullElse(result.getString(i), ""));
            }
            rows.add(cells);
        }
        return rows;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}

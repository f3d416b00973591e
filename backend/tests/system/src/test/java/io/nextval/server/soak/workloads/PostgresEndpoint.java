package io.nextval.server.soak.workloads;

import io.nextval.testkit.Sql;
import io.nextval.testkit.history.HistoryRecorder;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Calls through PostgreSQL's protocol, with pgjdbc. */
final class PostgresEndpoint extends Endpoint {
    /** The SQLSTATE classes of a lost connection, a busy or stopping node, and a timeout. */
    private static final List<String> TRY_AGAIN = List.of("08", "53", "57", "NV001");

    private static final String URL =
            "jdbc:postgresql://127.0.0.1:%d/nextval?user=anna&sslmode=disable&socketTimeout="
                    + TIMEOUT_SECONDS;

    private @Nullable Connection connection;

    PostgresEndpoint(List<Integer> ports) {
        super(ports);
    }

    @Override
    Optional<Long> ask(int port, String sequence, String key) throws SQLException {
        try {

            try (PreparedStatement statement =
                    connection(port).prepareStatement("SELECT number_for('" + sequence + "', ?)")) {
                statement.setString(1, key);
                try (ResultSet row = statement.executeQuery()) {
                    return Optional.of(Sql.range(row, 1).first());
                }
            }
        } catch (SQLException e) {
            if (isTransient(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    boolean next(int port, String sequence, int count, HistoryRecorder history)
            throws SQLException {
        HistoryRecorder.Call call = null;
        try (Statement statement = connection(port).createStatement()) {
            call = history.invoke(sequence, count);
            try (ResultSet rows = statement.executeQuery(Session.draw(sequence, count))) {
                call.granted(Sql.range(rows, count));
                return true;
            }
        } catch (SQLException e) {
            if (call != null) {
                call.unknown();
            }
            if (isTransient(e)) {
                return false;
            }
            throw e;
        }
    }

    @Override
    OptionalLong lastValue(int port, String sequence) throws SQLException {
        try (Statement statement = connection(port).createStatement();
                ResultSet row = statement.executeQuery("SELECT last_value FROM " + sequence)) {
            return OptionalLong.of(Sql.range(row, 1).first());
        } catch (SQLException e) {
            if (isTransient(e)) {
                return OptionalLong.empty();
            }
            throw e;
        }
    }

    /** The open connection, or else a new one to this port. */
    Connection connection(int port) throws SQLException {
        if (connection == null) {
            connection = DriverManager.getConnection(URL.formatted(port));
        }
        return connection;
    }

    static boolean isTransient(SQLException e) {
        return TRY_AGAIN.stream().anyMatch(String.valueOf(e.getSQLState())::startsWith);
    }

    @Override
    void disconnect() {
        Connection open = connection;
        connection = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("cannot close a connection", e);
        }
    }
}

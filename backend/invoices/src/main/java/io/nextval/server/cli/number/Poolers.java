package io.nextval.server.cli.number;

import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;

/**
 * Detects a connection pooler that drops PostgreSQL's notifications, as PgBouncer does in
 * transaction mode. LISTEN succeeds there, but stays on a server connection that other clients use.
 */
final class Poolers {
    private static final int PROBE_MILLIS = 2_000;

    private Poolers() {}

    /** Behind a pooler, it sends a notification on a channel of its own, and waits for it. */
    static boolean dropNotifications(DatabasePool pool) {
        boolean isPooled = false;
        try (Connection connection = pool.login().connect(new Driver());
                Statement statement = connection.createStatement()) {
            PGConnection postgres = connection.unwrap(PGConnection.class);
            try (ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
                // At the login, a pooler names a process that it has made up.
                isPooled = row.next() && row.getInt(1) != postgres.getBackendPID();
            }
            if (!isPooled) {
                return false;
            }
            String channel = "nextval_probe_" + UUID.randomUUID().toString().replace("-", "");
            statement.execute("LISTEN " + channel);
            boolean unused = pool.lend(other -> notify(other, channel));
            PGNotification[] received = postgres.getNotifications(PROBE_MILLIS);
            return received == null || received.length == 0;
        } catch (SQLException e) {
            return isPooled; // otherwise the listener reports the error
        }
    }

    private static boolean notify(Connection connection, String channel) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("NOTIFY " + channel);
        }
    }
}

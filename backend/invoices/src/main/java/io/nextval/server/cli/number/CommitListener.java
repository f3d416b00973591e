package io.nextval.server.cli.number;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Log;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.server.cli.service.Shutdown;

import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Listens for the commits in one PostgreSQL database, and reports them to the numberers of its
 * tables. Thread-safe.
 *
 * <p>A notification is only a hint. The numbering reads the row itself, so a false or repeated one
 * draws nothing, and its search finds a row whose notification was lost. Each new connection starts
 * a search after its LISTEN, which covers the commits that no connection has heard.
 */
final class CommitListener {
    private static final int QUIET_SECONDS = 5;
    private static final long RETRY_MILLIS = 1_000;

    private final DatabasePool pool;
    private final Log log;
    private final Shutdown shutdown;
    private final String action;
    private final List<Receiver> receivers = new CopyOnWriteArrayList<>();
    private volatile boolean listening;

    private record Receiver(Channels channels, DocumentTable rows, Numberer numberer) {}

    CommitListener(DatabasePool pool, Log log, Shutdown shutdown) {
        this.pool = pool;
        this.log = log;
        this.shutdown = shutdown;
        this.action =
                "listen for commits in "
                        + pool.database().shown()
                        + ", so new rows wait for the next search";
    }

    /** Adds a table, and searches it for the commits before this call. */
    void add(Channels channels, DocumentTable rows, Numberer numberer) {
        receivers.add(new Receiver(channels, rows, numberer));
        numberer.start();
    }

    boolean isListening() {
        return listening;
    }

    /** Listens until the shutdown, on a connection outside the pool. */
    void run() {
        do {
            try (Connection connection = pool.login().connect(new Driver())) {
                listen(connection);
            } catch (SQLException | RuntimeException e) {
                log.failed(action, new SQLException(pool.database().words(e)));
            } finally {
                listening = false;
            }
        } while (!shutdown.awaitMillis(RETRY_MILLIS));
    }

    private void listen(Connection connection) throws SQLException {
        Jdbc.execute(connection, "LISTEN " + Channels.DUE);
        listening = true;
        log.succeeded(action);
        Resources.LOG.info("listening for commits in {}", pool.database().shown());
        receivers.forEach(receiver -> receiver.numberer.start());
        PGConnection postgres = connection.unwrap(PGConnection.class);
        while (!shutdown.hasBegun()) {
            PGNotification[] received = postgres.getNotifications(QUIET_SECONDS * 1_000);
            if (received != null && received.length > 0) {
                receivers.forEach(receiver -> report(received, receiver));
            } else if (!connection.isValid(QUIET_SECONDS)) {
                throw new SQLException("the server no longer answers");
            }
        }
    }

    private static void report(PGNotification[] received, Receiver receiver) {
        List<Object> ids = new ArrayList<>();
        for (PGNotification notification : received) {
            String text = receiver.channels.idOf(notification.getParameter());
            Object id = text == null ? null : receiver.rows.id(text);
            if (id != null) {
                ids.add(id);
            }
        }
        if (!ids.isEmpty()) {
            receiver.numberer.committed(ids);
        }
    }
}

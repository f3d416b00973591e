package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNullElse;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.nextval.numbering.sql.database.Connections;
import io.nextval.server.cli.connect.SourceDatabase;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;

/** The connections to one of the application's databases. Thread-safe. */
final class DatabasePool implements Connections, AutoCloseable {
    private static final int CONNECTIONS_MAX = 8;
    private static final int IDLE_CONNECTIONS = 2;
    private static final long BORROW_MILLIS = 5_000;

    private final DatabaseLogin login;
    private final HikariDataSource pool;

    /** Says that no connection could be opened. */
    static final class Unreachable extends SQLNonTransientConnectionException {
        private static final long serialVersionUID = 1;

        Unreachable(String message, String sqlState) {
            super(message, sqlState);
        }
    }

    /** Loads the driver. The database need not be reachable. */
    DatabasePool(SourceDatabase database) throws IOException, SQLException {
        this.login = new DatabaseLogin(database);
        HikariConfig config = new HikariConfig();
        config.setDataSource(login);
        config.setMaximumPoolSize(CONNECTIONS_MAX);
        config.setMinimumIdle(IDLE_CONNECTIONS);
        config.setConnectionTimeout(BORROW_MILLIS);
        config.setValidationTimeout(BORROW_MILLIS / 2);
        config.setInitializationFailTimeout(-1);
        this.pool = new HikariDataSource(config);
    }

    SourceDatabase database() {
        return login.database();
    }

    /** Opens connections outside the pool. */
    DatabaseLogin login() {
        return login;
    }

    boolean isPostgres() {
        return login.isPostgres();
    }

    @Override
    public <T> T lend(Work<T> work) throws SQLException {
        try (Connection connection = borrow()) {
            return work.with(connection);
        }
    }

    /** The pool's own exception says only that it has waited, and its cause may quote the URL. */
    private Connection borrow() throws Unreachable {
        try {
            return pool.getConnection();
        } catch (SQLException e) {
            throw new Unreachable(
                    "cannot connect to "
                            + database().shown()
                            + ": "
                            + database().words(e.getCause() instanceof Exception cause ? cause : e),
                    requireNonNullElse(e.getSQLState(), "08001"));
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}

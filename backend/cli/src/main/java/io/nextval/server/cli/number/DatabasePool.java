package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.sql.Connections;
import io.nextval.server.cli.connect.SourceDatabase;

import java.io.IOException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Properties;

/** The connections to one of the application's databases. Thread-safe. */
final class DatabasePool implements Connections, AutoCloseable {
    private static final int SOCKET_SECONDS = 60;

    private final SourceDatabase database;
    private final Driver driver;

    /** Says that no connection could be opened. */
    static final class Unreachable extends SQLNonTransientConnectionException {
        private static final long serialVersionUID = 1;

        Unreachable(String message, String sqlState) {
            super(message, sqlState);
        }
    }

    /** Loads the driver. The database need not be reachable. */
    DatabasePool(SourceDatabase database) throws IOException, SQLException {
        this.database = database;
        this.driver = database.driver();
    }

    SourceDatabase database() {
        return database;
    }

    boolean isPostgres() {
        return database.url().startsWith("jdbc:postgresql:");
    }

    /** Returns the login, and a timeout that reveals a server that has vanished. */
    Properties properties() {
        Properties properties = new Properties();
        if (database.user() != null) {
            properties.setProperty("user", database.user());
        }
        if (database.password() != null) {
            properties.setProperty("password", database.password());
        }
        if (isPostgres()) {
            properties.setProperty("socketTimeout", Integer.toString(SOCKET_SECONDS));
            properties.setProperty("ApplicationName", "nextval number");
        } else if (database.url().matches("(?s)jdbc:(mysql|mariadb|sqlserver):.*")
                && !database.url().contains("socketTimeout=")) {
            properties.setProperty("socketTimeout", Integer.toString(SOCKET_SECONDS * 1_000));
        } else if (database.url().startsWith("jdbc:sqlite:")) {
            properties.setProperty("open_mode", "2"); // read and write, but create no file
        }
        return properties;
    }

    @Override
    public <T> T lend(Work<T> work) throws SQLException {
        try (Connection connection = borrow()) {
            return work.with(connection);
        }
    }

    /** The driver's exception may quote the URL. */
    private Connection borrow() throws Unreachable {
        try {
            return driver.connect(database.url(), properties());
        } catch (SQLException e) {
            throw new Unreachable(
                    "cannot connect to " + database.shown() + ": " + database.words(e),
                    requireNonNullElse(e.getSQLState(), "08001"));
        }
    }

    @Override
    public void close() {
        // Each connection is closed after its use.
    }
}

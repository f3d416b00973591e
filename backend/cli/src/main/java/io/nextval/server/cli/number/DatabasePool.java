package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNullElse;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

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
    private static final int CONNECTIONS_MAX = 8;
    private static final int IDLE_CONNECTIONS = 2;
    private static final long BORROW_MILLIS = 5_000;
    private static final int SOCKET_SECONDS = 60;

    private final SourceDatabase database;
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
        this.database = database;
        Driver driver = database.driver();
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(driver.getClass().getClassLoader()); // where the pool looks
        try {
            HikariConfig config = new HikariConfig();
            config.setDriverClassName(driver.getClass().getName());
            config.setJdbcUrl(database.url());
            config.setDataSourceProperties(properties());
            config.setMaximumPoolSize(CONNECTIONS_MAX);
            config.setMinimumIdle(IDLE_CONNECTIONS);
            config.setConnectionTimeout(BORROW_MILLIS);
            config.setValidationTimeout(BORROW_MILLIS / 2);
            config.setInitializationFailTimeout(-1);
            this.pool = new HikariDataSource(config);
        } finally {
            thread.setContextClassLoader(own);
        }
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

    /** The pool's own exception says only that it has waited, and its cause may quote the URL. */
    private Connection borrow() throws Unreachable {
        try {
            return pool.getConnection();
        } catch (SQLException e) {
            throw new Unreachable(
                    "cannot connect to "
                            + database.shown()
                            + ": "
                            + database.words(e.getCause() instanceof Exception cause ? cause : e),
                    requireNonNullElse(e.getSQLState(), "08001"));
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}

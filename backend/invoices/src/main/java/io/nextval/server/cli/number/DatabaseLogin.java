package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cli.connect.SourceDatabase;

import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;

import javax.sql.DataSource;

/**
 * Opens connections to one of the application's databases, each with the password that its file has
 * at that time. Thread-safe.
 */
final class DatabaseLogin implements DataSource {
    private static final int SOCKET_SECONDS = 60;

    private final Driver driver;
    private volatile SourceDatabase database;

    /** Loads the driver. The database need not be reachable. */
    DatabaseLogin(SourceDatabase database) throws IOException, SQLException {
        this.database = database;
        this.driver = database.driver();
    }

    /** Has the password of the latest login. */
    SourceDatabase database() {
        return database;
    }

    boolean isPostgres() {
        return database.url().startsWith("jdbc:postgresql:");
    }

    @Override
    public Connection getConnection() throws SQLException {
        return connect(driver);
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("the table's description has the login");
    }

    /** Connects with another driver, which must accept the URL. */
    Connection connect(Driver with) throws SQLException {
        SourceDatabase current = database.withCurrentPassword();
        database = current;
        return requireNonNull(with.connect(current.url(), properties(current)));
    }

    /** Returns the login, and a timeout that reveals a server that has vanished. */
    private Properties properties(SourceDatabase current) {
        Properties properties = new Properties();
        if (current.user() != null) {
            properties.setProperty("user", current.user());
        }
        if (current.password() != null) {
            properties.setProperty("password", current.password());
        }
        if (isPostgres()) { // its driver prefers the URL to these properties
            properties.setProperty("socketTimeout", Integer.toString(SOCKET_SECONDS));
            properties.setProperty("ApplicationName", "nextval number");
            // A pooler may send the next transaction to a server that lacks a named statement.
            properties.setProperty("prepareThreshold", "0");
        } else if (current.url().matches("(?s)jdbc:(mysql|mariadb|sqlserver):.*")
                && !current.url().contains("socketTimeout=")) {
            properties.setProperty("socketTimeout", Integer.toString(SOCKET_SECONDS * 1_000));
        } else if (current.url().startsWith("jdbc:sqlite:")) {
            properties.setProperty("open_mode", "2"); // read and write, but create no file
        }
        return properties;
    }

    @Override
    public void setLoginTimeout(int seconds) {
        DriverManager.setLoginTimeout(seconds);
    }

    @Override
    public int getLoginTimeout() {
        return DriverManager.getLoginTimeout();
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public void setLogWriter(PrintWriter out) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return driver.getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return false;
    }
}

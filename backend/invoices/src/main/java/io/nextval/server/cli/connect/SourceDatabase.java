package io.nextval.server.cli.connect;

import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.regex.Pattern;

/**
 * A database that a command reads.
 *
 * @param url its JDBC URL
 * @param user null if the URL contains it
 * @param password null if the URL contains it; passed only to the driver
 * @param passwordFile the file from which the password was read; null if there is none
 * @param jars the jars of its driver, if the distribution does not include one
 */
public record SourceDatabase(
        String url,
        @Nullable String user,
        @Nullable String password,
        @Nullable Path passwordFile,
        List<Path> jars) {
    /** Matches a URL of the wrapping driver, which names two databases. */
    private static final Pattern WRAPPING =
            Pattern.compile("jdbc:nextval:(?!//|mem:|embedded:).*", Pattern.DOTALL);

    /** A database whose password never changes. */
    public SourceDatabase(
            String url, @Nullable String user, @Nullable String password, List<Path> jars) {
        this(url, user, password, null, jars);
    }

    /** Reads the password file again. The password stays if the file no longer has one. */
    public SourceDatabase withCurrentPassword() {
        String current = passwordFile == null ? null : Passwords.reread(passwordFile);
        return current == null ? this : new SourceDatabase(url, user, current, passwordFile, jars);
    }

    public Connection connect() throws IOException {
        return connect(new Properties());
    }

    /** Connects to PostgreSQL, and gives up if the server does not complete the login in time. */
    public Connection connect(int timeoutSeconds) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("socketTimeout", Integer.toString(timeoutSeconds));
        return connect(properties);
    }

    private Connection connect(Properties properties) throws IOException {
        if (!url.startsWith("jdbc:") || WRAPPING.matcher(url).matches()) {
            throw StartupException.usage(
                    "bad URL '"
                            + shown()
                            + "' for the source; it must be a JDBC URL such as"
                            + " jdbc:postgresql://HOST/DATABASE, or a file");
        }
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
        if (url.startsWith("jdbc:sqlite:")) {
            // Read-only. Its driver cannot change that later, and would create a missing file.
            properties.setProperty("open_mode", "1");
        } else if (url.startsWith("jdbc:postgresql:")) {
            // A pooler may send the next transaction to a server that lacks a named statement.
            properties.setProperty("prepareThreshold", "0");
        }
        List<Driver> drivers = drivers();
        try {
            for (Driver driver : drivers) {
                Connection connection =
                        driver.acceptsURL(url) ? driver.connect(url, properties) : null;
                if (connection != null) {
                    return connection;
                }
            }
        } catch (SQLException e) {
            throw new StartupException(
                    StartupException.EXIT_ADDRESS,
                    "cannot connect to "
                            + shown()
                            + ": "
                            + words(e)
                            + " ("
                            + e.getSQLState()
                            + ")"
                            + remedy(e),
                    masked(e));
        } catch (RuntimeException e) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "the driver failed for " + shown() + ": " + words(e),
                    masked(e));
        }
        throw noDriver();
    }

    private String remedy(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return password == null && (state.startsWith("28") || state.equals("08004"))
                ? "; no password was given, so set NEXTVAL_FROM_PASSWORD, or database-password-file in a table file or an id file"
                : "";
    }

    /**
     * Copies a driver's exception for {@code --verbose}, without causes, which may quote the URL.
     */
    private Exception masked(Exception e) {
        String text = e.getClass().getName() + ": " + words(e);
        Exception copy =
                e instanceof SQLException sql
                        ? new SQLException(text, sql.getSQLState(), sql.getErrorCode())
                        : new IllegalStateException(text);
        copy.setStackTrace(e.getStackTrace());
        return copy;
    }

    /** Returns the driver for the URL. Each call loads the jars again. */
    public Driver driver() throws IOException, SQLException {
        for (Driver driver : drivers()) {
            if (driver.acceptsURL(url)) {
                return driver;
            }
        }
        throw noDriver();
    }

    private StartupException noDriver() {
        return StartupException.usage(
                "no driver for "
                        + shown()
                        + "; specify its jar with --driver-jar"
                        + (url.startsWith("jdbc:postgresql:")
                                ? ". PostgreSQL's driver is included, so check the URL's form first, and write % as %25"
                                : ""));
    }

    /** Drivers in the given jars take precedence. */
    private List<Driver> drivers() throws IOException {
        QuietLog.apply();
        List<Driver> drivers = new ArrayList<>();
        if (!jars.isEmpty()) {
            drivers.addAll(DriverJars.load(jars));
        }
        ServiceLoader.load(Driver.class).forEach(drivers::add);
        return drivers;
    }

    /** Returns the part of the URL that may be printed. */
    public String shown() {
        return ShownUrl.of(url);
    }

    /** Returns the driver's error message, with the URL shortened and passwords masked. */
    public String words(Exception e) {
        String message =
                ShownUrl.redact(String.valueOf(e.getMessage()), url)
                        .strip()
                        .replaceAll("\\s*\\R\\s*", " ");
        return password == null || password.isEmpty() ? message : message.replace(password, "***");
    }

    @Override
    public String toString() {
        return shown();
    }
}

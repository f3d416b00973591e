package io.nextval.server.cli.bench;

import io.nextval.server.cli.connect.DriverJars;
import io.nextval.server.cli.connect.ShownUrl;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/** Connects to the database that {@code bench --compare} measures, through its own JDBC driver. */
public final class ComparedDatabase {
    private ComparedDatabase() {}

    public static Database of(String url, @Nullable Path driverJar, String query)
            throws IOException {
        String name = ShownUrl.of(url).replaceFirst("^jdbc:", "").replaceFirst("[:/].*", "");
        if (driverJar == null) {
            return new Database(name, () -> connect(null, url), query);
        }
        Driver driver = DriverJars.first(driverJar);
        return new Database(name, () -> connect(driver, url), query);
    }

    private static Connection connect(@Nullable Driver driver, String url) throws SQLException {
        Connection connection;
        try {
            connection =
                    driver == null
                            ? DriverManager.getConnection(url)
                            : driver.connect(url, new Properties());
        } catch (SQLException e) {
            throw new SQLException(
                    ShownUrl.redact(String.valueOf(e.getMessage()), url), e.getSQLState(), e);
        }
        if (connection == null) {
            throw new SQLException(
                    "the driver of --driver does not accept the URL " + ShownUrl.of(url),
                    SqlState.UNABLE_TO_CONNECT);
        }
        return connection;
    }
}

package io.nextval.compatibility;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;

/** The application that {@link TomcatIT} deploys, with its own copy of the driver. */
public final class WebApplication implements ServletContextListener {
    private @Nullable Connection connection;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        try {
            Class.forName("io.nextval.jdbc.NextvalDriver");
            connection =
                    DriverManager.getConnection(event.getServletContext().getInitParameter("url"));
            draw(connection);
        } catch (ClassNotFoundException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        String deregisters = event.getServletContext().getInitParameter("deregisters");
        try (Connection open = connection) {
            if (open != null && Boolean.parseBoolean(deregisters)) {
                for (Driver driver : Collections.list(DriverManager.getDrivers())) {
                    if (driver.getClass().getClassLoader() == getClass().getClassLoader()) {
                        DriverManager.deregisterDriver(driver);
                    }
                }
                draw(open);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void draw(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE IF NOT EXISTS web_ids CACHE 10");
            for (int i = 0; i < 50; i++) {
                statement.execute("SELECT nextval('web_ids')");
            }
        }
    }
}

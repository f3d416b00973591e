package io.nextval.spring;

import io.nextval.jdbc.NextvalDriver;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/** Asks a cluster whether it can issue numbers. Thread-safe. */
final class ClusterHealth {
    private static final int TIMEOUT_SECONDS = 3;
    private static final String LEADERLESS =
            "SELECT count(*) FROM nextval.groups WHERE leader IS NULL AND (slots > 0 OR group_id = 0)";

    private final String url;
    private final Properties properties = new Properties();

    ClusterHealth(String url, @Nullable String user, @Nullable String password) {
        this.url = url;
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
    }

    /**
     * Returns what is wrong; null if a node answers, and every group with sequences has a leader.
     */
    @Nullable String problem() {
        try (Connection connection = new NextvalDriver().connect(url, properties)) {
            if (connection == null) {
                return "nextval.url is not the URL of a cluster";
            }
            try (Statement statement = connection.createStatement()) {
                statement.setQueryTimeout(TIMEOUT_SECONDS);
                try (ResultSet row = statement.executeQuery(LEADERLESS)) {
                    return row.next() && row.getLong(1) > 0
                            ? "groups without a leader: " + row.getLong(1)
                            : null;
                }
            }
        } catch (SQLException e) {
            return e.getMessage() + " (" + e.getSQLState() + ")";
        }
    }
}

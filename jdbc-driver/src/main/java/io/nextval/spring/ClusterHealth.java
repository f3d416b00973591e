package io.nextval.spring;

import io.nextval.client.Threads;
import io.nextval.client.WrongSetting;
import io.nextval.jdbc.NextvalDriver;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks a cluster whether it can issue numbers. Thread-safe.
 *
 * <p>The check runs on a background thread, so that no timeout in the URL can delay the caller. At
 * most one check runs at a time, and concurrent callers share it.
 */
final class ClusterHealth {
    /** Longer than the default {@code answerTimeout}, so that a check can leave a silent node. */
    private static final int WAIT_MILLIS = 1_850;

    private static final int TIMEOUT_SECONDS = 3;
    private static final String LEADERLESS =
            "SELECT count(*) FROM nextval.groups WHERE leader IS NULL AND (slots > 0 OR group_id = 0)";

    private final String url;
    private final Properties properties;
    private final NextvalDriver driver = new NextvalDriver();
    private @Nullable Future<@Nullable String> latest;
    private volatile boolean hasConnected;
    private volatile boolean wrongSetting;

    /** Checks the cluster of a wrapping URL. The data source reports it if the URL is invalid. */
    static ClusterHealth ofWrapping(String url, Properties info) {
        try {
            RoutingUrl parsed = RoutingUrl.parse(url, info);
            return new ClusterHealth(parsed.clusterUrl(), parsed.clusterProperties());
        } catch (SQLException e) {
            return new ClusterHealth(url, info);
        }
    }

    static ClusterHealth of(String url, @Nullable String user, @Nullable String password) {
        Properties properties = new Properties();
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
        return new ClusterHealth(url, properties);
    }

    private ClusterHealth(String url, Properties properties) {
        this.url = url;
        this.properties = properties;
        properties.setProperty("loginTimeout", Integer.toString(TIMEOUT_SECONDS));
        // The first check loads classes here and on the server, so run it before any caller waits.
        // Other URLs would start an embedded node.
        if (url.startsWith("jdbc:nextval://")) {
            var unused = runningCheck();
        }
    }

    /**
     * Returns what is wrong; null if a node answers, and every group with sequences has a leader.
     * Returns within two seconds.
     */
    @Nullable String problem() {
        try {
            return runningCheck().get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return "the cluster has not answered within " + WAIT_MILLIS + " ms";
        } catch (ExecutionException e) {
            return "the health check failed: " + e.getCause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the health check was interrupted";
        }
    }

    /** Returns whether a wrong setting has kept this instance from the cluster since its start. */
    boolean isMisconfigured() {
        return wrongSetting && !hasConnected;
    }

    private synchronized Future<@Nullable String> runningCheck() {
        if (latest == null || latest.isDone()) {
            FutureTask<@Nullable String> task = new FutureTask<>(this::check);
            Threads.execute("nextval-health", task);
            latest = task;
        }
        return latest;
    }

    private @Nullable String check() {
        try (Connection connection = driver.connect(url, properties)) {
            if (connection == null) {
                return "nextval.url is not the URL of a cluster";
            }
            hasConnected = true;
            try (Statement statement = connection.createStatement()) {
                statement.setQueryTimeout(TIMEOUT_SECONDS);
                try (ResultSet row = statement.executeQuery(LEADERLESS)) {
                    return row.next() && row.getLong(1) > 0 ? leaderless(row.getLong(1)) : null;
                }
            }
        } catch (SQLException e) {
            wrongSetting = WrongSetting.hasCaused(e);
            return e.getMessage() + " (" + e.getSQLState() + ")";
        }
    }

    private static String leaderless(long groups) {
        return groups == 1 ? "1 Raft group has no leader" : groups + " Raft groups have no leader";
    }
}

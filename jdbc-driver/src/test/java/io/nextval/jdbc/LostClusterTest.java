package io.nextval.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.calls.ScriptedCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Opening connections while an application runs whose cluster cannot be reached. */
@Timeout(60)
@Tag("thorough")
final class LostClusterTest {
    private final ScriptedCluster cluster = new ScriptedCluster(2);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Connection running;

    @BeforeEach
    void lose() throws SQLException {
        cluster.create("a", Long.MAX_VALUE);
        running = DriverManager.getConnection(cluster.url());
        cluster.node(0).close();
        cluster.node(1).close();
    }

    @AfterEach
    void close() throws SQLException {
        threads.shutdownNow();
        running.close();
        cluster.close();
    }

    @Test
    void isNotValidAfterAThirdOfTheTime() throws SQLException {
        long start = System.nanoTime();
        assertThat(running.isValid(9)).isFalse();
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start))
                .isBetween(2_900L, 8_000L);
    }

    @Test
    void waitsUntilANodeIsBack() throws Exception {
        assertThat(running.isValid(1)).isFalse();
        Future<Connection> opening =
                threads.submit(() -> DriverManager.getConnection(cluster.url()));
        assertThat(running.isValid(1)).isFalse();
        assertThat(opening.isDone()).isFalse();
        cluster.node(0).start();
        cluster.node(1).start();
        try (Connection opened = opening.get();
                ResultSet row = opened.createStatement().executeQuery("select nextval('a')")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getLong(1)).isEqualTo(1);
        }
    }

    @Test
    void namesTheUnreachableAddressBeforeAPoolTimesOut() throws SQLException {
        assertThat(running.isValid(1)).isFalse();
        long start = System.nanoTime();
        SqlProbe.assertFails(
                        "08001",
                        () -> DriverManager.getConnection(cluster.url() + "?loginTimeout=6"))
                .hasMessageContaining("127.0.0.1:" + cluster.node(0).port() + " Connection refused")
                .hasMessageContaining(
                        "127.0.0.1:" + cluster.node(1).port() + " Connection refused");
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)).isLessThan(6_000);
    }

    @Test
    void opensTheConnectionOfAWrappingDriverWithoutANode() throws SQLException {
        assertThat(running.isValid(1)).isFalse();
        try (Connection light =
                NextvalDriver.CLUSTER.connect(cluster.url(), new java.util.Properties(), false)) {
            assertThat(light.isClosed()).isFalse();
        }
    }
}

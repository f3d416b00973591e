package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Reserves;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;

/**
 * The driver's reserve of ids with a node of the previous release, and when others move its source.
 */
@Timeout(180)
@Tag("thorough")
@Tag("nightly")
final class ReserveFaultIT {
    private static final int RESERVED = 800;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void outlastsANodeOfThePreviousRelease() throws SQLException {
        Optional<Distribution> release = Distribution.released();
        assumeTrue(release.isPresent(), "no released version in -Dnextval.released");
        TestCluster cluster = clusters.prepare(1);
        cluster.install(release.get(), cluster.nodes().get(0));
        cluster.restartAll();
        Sql.execute(cluster.url(), "CREATE SEQUENCE ids");
        try (Connection application = connect(cluster)) {
            List<Long> ids = fill(cluster, application);

            cluster.killAll();
            draw(application, RESERVED, ids);
            cluster.restartAll();
            draw(application, 3 * RESERVED, ids);

            assertThat(ids).isSorted().doesNotHaveDuplicates();
        }
    }

    /** Ten ids a second would need 80 s for the reserve, and the manual promises a minute. */
    @Test
    void isDiscardedWithinAMinuteOfAnotherClientsSetval() throws SQLException {
        TestCluster cluster = clusters.start(1);
        Sql.execute(cluster.url(), "CREATE SEQUENCE ids");
        try (Connection application = connect(cluster)) {
            List<Long> ids = fill(cluster, application);
            long reserved = lastValue(cluster);

            Sql.rows(urlOfAnotherClient(cluster), "SELECT setval('ids', 1000000)");

            Timeouts.awaitWithin(Duration.ofSeconds(70), "the discard")
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> draw(application, 1, ids) > 1_000_000);
            assertThat(ids).isSorted().doesNotHaveDuplicates().doesNotContain(reserved);
        }
    }

    @Test
    void isDiscardedWhenAnotherClusterAnswersAtItsAddress() throws SQLException, IOException {
        TestCluster cluster = clusters.start(1);
        Sql.execute(cluster.url(), "CREATE SEQUENCE ids");
        try (Connection application = connect(cluster, "retryTimeout=10000")) {
            List<Long> ids = fill(cluster, application);
            long reserved = lastValue(cluster);
            NodeProcess node = cluster.nodes().get(0);

            cluster.killAll();
            Files.move(node.address().data(), clusters.newDirectory().resolve("lost"));
            cluster.restartAll();
            // The client of the first URL would refuse the new cluster.
            Sql.execute(urlOfAnotherClient(cluster), "CREATE SEQUENCE ids START WITH 1000001");

            await().pollInterval(Duration.ofMillis(100))
                    .atMost(PATIENCE)
                    .until(() -> isRefusedOrBeyond(application, reserved, ids));
            assertThat(ids).doesNotContain(reserved);
        }
    }

    private static boolean isRefusedOrBeyond(Connection application, long id, List<Long> ids) {
        try {
            return draw(application, 1, ids) > id;
        } catch (SQLException e) {
            return true;
        }
    }

    private static Connection connect(TestCluster cluster, String... settings) throws SQLException {
        StringJoiner url = new StringJoiner("&").add(cluster.url() + "?reserveSequences=ids");
        List.of(settings).forEach(url::add);
        return DriverManager.getConnection(url.toString());
    }

    /** A connection with another {@code connectTimeout} gets its own client, as in another JVM. */
    private static String urlOfAnotherClient(TestCluster cluster) {
        return cluster.url() + "?connectTimeout=9001";
    }

    /**
     * Draws until more than {@link #RESERVED} ids are in the reserve, and returns the used ones.
     */
    private static List<Long> fill(TestCluster cluster, Connection application)
            throws SQLException {
        List<Long> ids = new ArrayList<>();
        draw(application, 1_000, ids);
        Callable<Long> use = () -> draw(application, 10, ids);
        await().atMost(PATIENCE).until(Reserves.hold(RESERVED, use, () -> lastValue(cluster)));
        return ids;
    }

    private static long lastValue(TestCluster cluster) throws SQLException {
        String sql = "SELECT last_value FROM nextval.sequences";
        return Long.parseLong(Sql.rows(cluster.url(), sql).get(0));
    }

    /** Adds to the list, and returns the last id. */
    private static long draw(Connection application, int count, List<Long> ids)
            throws SQLException {
        try (Statement statement = application.createStatement()) {
            for (int i = 0; i < count; i++) {
                try (ResultSet row = statement.executeQuery("SELECT nextval('ids')")) {
                    row.next();
                    ids.add(row.getLong(1));
                }
            }
        }
        return ids.get(ids.size() - 1);
    }
}

package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.ClientPaths;
import io.nextval.testkit.ClientPaths.State;
import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** JDBC clients that reach only some nodes, or lose the path to a node in the middle of a call. */
@Timeout(180)
@Tag("thorough")
class ForwardingFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String RETRIES = "?retryTimeout=30000";

    @RegisterExtension final ClusterPool pool = new ClusterPool();
    private final ClientPaths paths = new ClientPaths();
    private final ExecutorService background = Executors.newSingleThreadExecutor();

    @AfterEach
    void close() throws IOException {
        background.shutdownNow();
        paths.close();
    }

    @Test
    void eachNodeServesAClientThatReachesNoOther() throws SQLException {
        TestCluster cluster = withSequence();
        long expected = 1;
        for (NodeProcess entry : cluster.nodes()) {
            paths.setAll(State.CUT);
            paths.set(entry, State.OPEN);
            String url = url(cluster, List.of(entry));
            assertThat(Sql.next(url, "orders")).isEqualTo(expected++);
            Sql.execute(url, "CREATE SEQUENCE via_" + entry.id());
            assertThat(Sql.rows(url, "SELECT number_for('via_" + entry.id() + "', 'key')"))
                    .containsExactly("1");
        }
    }

    @Test
    void goesAroundAPartitionAndReturnsToTheDirectPath() throws SQLException {
        TestCluster cluster = withSequence();
        try (Connection connection = DriverManager.getConnection(url(cluster, cluster.nodes()))) {
            assertThat(next(connection)).isEqualTo(1);
            paths.set(leader(cluster), State.SILENT);
            assertThat(next(connection)).isEqualTo(2);
            assertThat(next(connection)).isEqualTo(3);

            paths.setAll(State.OPEN);
            await("a draw on the direct path")
                    .atMost(LIMIT)
                    .pollInSameThread()
                    .until(
                            () -> {
                                NodeProcess leader = leader(cluster);
                                long before = paths.answers(leader);
                                return next(connection) > 3 && paths.answers(leader) > before;
                            });
        }
    }

    @Test
    void drawsExactlyOnceWhenTheForwardingNodeDiesWithTheReply() throws Exception {
        TestCluster cluster = withSequence();
        List<NodeProcess> followers = followers(cluster);
        NodeProcess first = followers.get(0);
        paths.setAll(State.CUT);
        paths.set(first, State.OPEN);
        try (Connection connection = DriverManager.getConnection(url(cluster, followers))) {
            assertThat(next(connection)).isEqualTo(1);
            paths.set(first, State.LOSING_ANSWERS);
            long before = paths.answers(first);
            Future<Long> second = background.submit(() -> next(connection));
            await("the lost reply").atMost(LIMIT).until(() -> paths.answers(first) > before);

            first.kill();
            paths.set(followers.get(1), State.OPEN);

            assertThat(second.get()).isEqualTo(2);
            assertThat(next(connection)).isEqualTo(3);
        }
    }

    /** The retry is refused when it is planned, because its schema no longer exists. */
    @Test
    void aRefusalBeforeTheLogDoesNotHideAnExecutedAttempt() throws Exception {
        TestCluster cluster = pool.lease();
        String schema = cluster.schema() + "_brief";
        Sql.execute(cluster.url(), "CREATE SCHEMA " + schema);
        Future<SQLException> failure =
                withLostReply(cluster, "CREATE SEQUENCE " + schema + ".orders");
        Sql.execute(cluster.url(), "DROP SEQUENCE " + schema + ".orders");
        Sql.execute(cluster.url(), "DROP SCHEMA " + schema);
        for (NodeProcess node : cluster.nodes()) {
            // A query makes the node read the catalog.
            Sql.execute(cluster.url(List.of(node)), "SELECT * FROM nextval.sequences");
        }
        paths.setAll(State.OPEN);

        assertThat(failure.get().getSQLState()).isEqualTo("08007");
        assertThat((Throwable) failure.get()).hasMessageContaining("does not exist");
    }

    @Test
    void aRetryGetsTheErrorThatTheLogHasRecorded() throws Exception {
        TestCluster cluster = withSequence();
        Future<SQLException> failure = withLostReply(cluster, "CREATE SEQUENCE orders");
        paths.setAll(State.OPEN);

        assertThat(failure.get().getSQLState()).isEqualTo("42P07");
    }

    /** Starts a statement that must fail, loses its first reply, and then cuts all paths. */
    private Future<SQLException> withLostReply(TestCluster cluster, String sql) {
        String url = url(cluster, cluster.nodes());
        paths.setAll(State.LOSING_ANSWERS);
        Future<SQLException> failure = background.submit(() -> Sql.failure(url, sql));
        await("the lost reply")
                .atMost(LIMIT)
                .until(() -> cluster.nodes().stream().anyMatch(node -> paths.answers(node) > 0));
        paths.setAll(State.CUT);
        return failure;
    }

    private TestCluster withSequence() throws SQLException {
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        return cluster;
    }

    private String url(TestCluster cluster, List<NodeProcess> nodes) {
        return paths.url(nodes, cluster.schema()) + RETRIES;
    }

    private static NodeProcess leader(TestCluster cluster) {
        return cluster.leaderOf(cluster.groupOf("orders"));
    }

    private static List<NodeProcess> followers(TestCluster cluster) {
        NodeProcess leader = leader(cluster);
        return cluster.nodes().stream().filter(node -> !node.equals(leader)).toList();
    }

    private static long next(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT nextval('orders')")) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }
}

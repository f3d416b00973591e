package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.examples.harness.Readme;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two shards draw their ids from a cluster whose nodes are killed and frozen. */
@Timeout(300)
final class ColumnDefaultFaultIT {
    private static final int ROWS = 150;

    /** The README's script has drawn the ids before it. */
    private static final long FIRST_ID = 5;

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void everyInsertGetsANewIdWhicheverNodeFails() throws Exception {
        TestCluster cluster = clusters.prepare(3);
        List<Integer> ports = FreePorts.next(3);
        for (int i = 0; i < ports.size(); i++) {
            cluster.nodes()
                    .get(i)
                    .startBy(List.of("env", "NEXTVAL_POSTGRES=127.0.0.1:" + ports.get(i)));
        }
        cluster.restartAll();
        try (EmbeddedPostgres first = shard();
                EmbeddedPostgres second = shard();
                Connection one = first.getPostgresDatabase().getConnection();
                Connection two = second.getPostgresDatabase().getConnection()) {
            Map<String, String> variables =
                    Map.of(
                            "HOSTS",
                            "127.0.0.1,127.0.0.1,127.0.0.1",
                            "PORTS",
                            ports.stream().map(String::valueOf).collect(Collectors.joining(",")),
                            "SHARD1",
                            uri(first),
                            "SHARD2",
                            uri(second));
            Readme readme = Readme.ofThisModule();
            readme.assertShows(readme.run(variables));
            NodeProcess connected = cluster.nodes().get(0);

            Queue<Long> ids = new ConcurrentLinkedQueue<>();
            List<CompletableFuture<Void>> inserting =
                    Stream.of(one, two)
                            .map(
                                    shard ->
                                            CompletableFuture.runAsync(
                                                    () -> insertRows(shard, ids),
                                                    task -> new Thread(task).start()))
                            .toList();
            await().pollInterval(Duration.ofMillis(5))
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> ids.size() > 20);
            connected.kill();
            assertThat(ids).hasSizeLessThan(2 * ROWS);
            inserting.forEach(CompletableFuture::join);

            assertThat(ids).hasSize(2 * ROWS).doesNotHaveDuplicates();
            // Each shard loses at most the one number that was in flight.
            assertThat(Collections.max(ids))
                    .isBetween(FIRST_ID + 2 * ROWS - 1, FIRST_ID + 2 * ROWS + 1);
            refuses(one, "SELECT lastval()", "55000");

            cluster.restart(connected);
            cluster.awaitLeaders();
            cluster.nodes().get(1).pause(); // the sessions have moved to this node
            assertThat(insert(one)).isGreaterThan(Collections.max(ids));
            refuses(one, "SELECT global_nextval('nowhere')", "42P01");
            assertThat(insert(one)).isLessThan(insert(one));
        }
    }

    private static void insertRows(Connection shard, Queue<Long> ids) {
        try {
            long last = 0;
            for (int i = 0; i < ROWS; i++) {
                long id = insert(shard);
                assertThat(id).isGreaterThan(last);
                ids.add(id);
                last = id;
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static long insert(Connection shard) throws SQLException {
        return number(shard, "INSERT INTO orders (item) VALUES ('tea') RETURNING id");
    }

    private static void refuses(Connection shard, String sql, String sqlState) {
        assertThatThrownBy(() -> number(shard, sql))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(sqlState));
    }

    private static long number(Connection shard, String sql) throws SQLException {
        try (Statement statement = shard.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static EmbeddedPostgres shard() throws IOException {
        return EmbeddedPostgres.builder().setPGStartupWait(Duration.ofSeconds(60)).start();
    }

    private static String uri(EmbeddedPostgres shard) {
        return "postgresql://postgres@127.0.0.1:" + shard.getPort() + "/postgres";
    }
}

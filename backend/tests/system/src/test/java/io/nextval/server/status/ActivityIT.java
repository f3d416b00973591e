package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The status views of three nodes under load, and after two of them have stopped. */
@Tag("thorough")
@Timeout(240)
class ActivityIT {
    private static final HostPort ANY = HostPort.parse("127.0.0.1:0");
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Map<String, Node> nodes = new TreeMap<>();

    @TempDir private Path directory = Path.of("");

    @AfterEach
    void stop() {
        nodes.values().forEach(Node::close);
    }

    @Test
    void oneNodeReportsTheStatusOfAllEvenWithoutAQuorum() throws Exception {
        for (String id : List.of("n1", "n2", "n3")) {
            NodeConfig config =
                    new NodeConfig(id, directory.resolve(id), ANY, null, ANY, ANY, Map.of())
                            .inZone(id.equals("n3") ? "east" : "west");
            nodes.put(id, Node.start(nodes.isEmpty() ? config : config.joining(raftAddresses())));
        }
        Node first = Objects.requireNonNull(nodes.get("n1"));
        try (Connection connection =
                DriverManager.getConnection("jdbc:nextval://" + first.clientAddress() + "/")) {
            await("all is well")
                    .atMost(LIMIT)
                    .until(
                            () ->
                                    rows(
                                            connection,
                                            "SELECT count(*), (SELECT count(*) FROM"
                                                    + " nextval.problems) FROM nextval.members WHERE"
                                                    + " role <> 'learner' AND behind < 100"),
                            List.of("6 0")::equals);

            rows(connection, "CREATE SEQUENCE orders");
            await("the numbers that were drawn are seen")
                    .atMost(LIMIT)
                    .until(
                            () -> {
                                rows(
                                        connection,
                                        "SELECT nextval('orders') FROM generate_series(1, 50)");
                                return rows(
                                        connection,
                                        "SELECT up, numbers_per_second > 0, p99_ms > 0 FROM"
                                                + " nextval.activity WHERE calls_per_second > 0");
                            },
                            List.of("true true true")::equals);
            assertThat(rows(connection, "SELECT sum(numbers) >= 50 FROM nextval.activity_history"))
                    .containsExactly("true");
            await("they are the leader's, also if the lead has just moved")
                    .atMost(LIMIT)
                    .until(
                            () -> {
                                rows(connection, "SELECT nextval('orders')");
                                return rows(
                                        connection,
                                        "SELECT role FROM nextval.members WHERE numbers_per_second > 0");
                            },
                            List.of("leader")::equals);

            awaitRoundTripsTo(connection, "n2", "n3");
            assertThat(status(first)).containsPattern("clients +rtt ms");

            Objects.requireNonNull(nodes.remove("n3")).close();
            awaitRoundTripsTo(connection, "n2");
            showsTheBlockedTransfersToTheLeaderZone(connection, first);

            Objects.requireNonNull(nodes.remove("n2")).close();
            await("the node that is left says what is missing")
                    .atMost(LIMIT)
                    .until(
                            () -> rows(connection, "SELECT problem FROM nextval.problems"),
                            List.of(
                                            "node n2 does not answer",
                                            "node n3 does not answer",
                                            "the catalog has no leader",
                                            "group 1 has no leader")
                                    ::equals);
            long asked = System.nanoTime();
            assertThat(rows(connection, "SELECT node, up FROM nextval.activity ORDER BY 1"))
                    .containsExactly("n1 true", "n2 false", "n3 false");
            assertThat(Duration.ofNanos(System.nanoTime() - asked)).isLessThan(LIMIT.dividedBy(9));
            assertThat(status(first)).contains("the leader zone is east");
        }
    }

    private static void awaitRoundTripsTo(Connection connection, String... peers) {
        String sql = "SELECT node FROM nextval.activity WHERE round_trip_ms > 0 ORDER BY 1";
        await("the round trips are known")
                .atMost(LIMIT)
                .until(() -> rows(connection, sql), List.of(peers)::equals);
    }

    /** The only node in zone east is down. */
    private static void showsTheBlockedTransfersToTheLeaderZone(Connection connection, Node node)
            throws SQLException {
        rows(connection, "ALTER CLUSTER SET LEADER ZONE 'east'");
        String blocked =
                "SELECT group_id FROM nextval.actions WHERE kind = 'leadership' AND state = 'blocked'"
                        + " AND reason LIKE '%outside the leader zone' AND obstacle LIKE '%n3 does not answer'";
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(rows(connection, blocked))
                                        .as(status(node))
                                        .containsExactly("0", "1"));
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(status(node))
                                        .contains("the leader zone is east")
                                        .containsPattern(
                                                "blocked in .*outside the leader zone\\), but .+"));
    }

    private static String status(Node node) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        new Launcher(new Streams(new BufferedReader(new StringReader("")), writer, writer))
                .run("status", "jdbc:nextval://" + node.clientAddress());
        return out.toString();
    }

    private List<HostPort> raftAddresses() {
        return nodes.values().stream().map(Node::raftAddress).toList();
    }

    private static List<String> rows(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return rows;
            }
            try (ResultSet found = statement.getResultSet()) {
                int columns = found.getMetaData().getColumnCount();
                while (found.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= columns; i++) {
                        row.add(String.valueOf(found.getObject(i)));
                    }
                    rows.add(String.join(" ", row));
                }
            }
        }
        return rows;
    }
}

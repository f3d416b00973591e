package io.nextval.server.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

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

/** Removes two of three nodes by SQL: a lost node, and the catalog's leader. */
@Timeout(240)
@Tag("thorough")
class RemoveNodeIT {
    private static final HostPort ANY = HostPort.parse("127.0.0.1:0");
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Map<String, Node> nodes = new TreeMap<>();

    @TempDir private Path directory = Path.of("");

    @AfterEach
    void stop() {
        nodes.values().forEach(Node::close);
    }

    @Test
    void drawsContinueWhileALostNodeAndTheLeaderAreRemoved() throws Exception {
        for (String id : List.of("n1", "n2", "n3")) {
            NodeConfig config =
                    new NodeConfig(id, directory.resolve(id), ANY, null, ANY, ANY, Map.of());
            nodes.put(id, Node.start(nodes.isEmpty() ? config : config.joining(raftAddresses())));
        }
        try (Connection connection = DriverManager.getConnection(url())) {
            execute(connection, "CREATE SEQUENCE orders");
            awaitRoles(connection, "n1 member", "n2 member", "n3 member");
            await("all three vote in all groups")
                    .atMost(LIMIT)
                    .until(
                            () -> column(connection, "SELECT DISTINCT members FROM nextval.groups"),
                            List.of("n1, n2, n3")::equals);
            assertThat(column(connection, "SELECT nextval('orders')")).containsExactly("1");
            assertThat(column(connection, "EXPLAIN ALTER CLUSTER REMOVE NODE n2"))
                    .startsWith("Node n2 leaves:", "  the catalog: n1 and n3 vote")
                    .endsWith("After that no other node may fail before a new one has joined.");

            Objects.requireNonNull(nodes.remove("n2")).close();
            await("the others notice that n2 is gone")
                    .atMost(LIMIT)
                    .until(
                            () -> column(connection, "EXPLAIN ALTER CLUSTER REMOVE NODE n2").get(0),
                            "Node n2 does not answer, and is removed:"::equals);
            assertThat(refused(connection, "ALTER CLUSTER REMOVE NODE n3"))
                    .contains("55000", "would have no quorum without n3: n2 does not answer")
                    .contains("Start n2 again, or remove n2 first.");

            execute(connection, "ALTER CLUSTER REMOVE NODE n2");
            awaitRoles(connection, "n1 member", "n3 member");
            assertThat(column(connection, "SELECT nextval('orders')")).containsExactly("2");

            String leader =
                    column(connection, "SELECT leader FROM nextval.groups WHERE group_id = 0")
                            .get(0);
            execute(connection, "ALTER CLUSTER REMOVE NODE " + leader);
            awaitRoles(connection, leader.equals("n1") ? "n3 member" : "n1 member");
            assertThat(column(connection, "SELECT nextval('orders')")).containsExactly("3");
            Node gone = Objects.requireNonNull(nodes.get(leader));
            gone.awaitStopped();
            assertThat(gone.exitCode()).isZero();
        }
    }

    private List<HostPort> raftAddresses() {
        return nodes.values().stream().map(Node::raftAddress).toList();
    }

    private String url() {
        List<String> addresses = new ArrayList<>();
        nodes.values().forEach(node -> addresses.add(node.clientAddress().toString()));
        return "jdbc:nextval://" + String.join(",", addresses) + "/";
    }

    /** Checks the view of one node, which may lag behind the others. */
    private static void awaitRoles(Connection connection, String... roles) {
        await(String.join(", ", roles))
                .atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(
                                                column(
                                                        connection,
                                                        "SELECT id || ' ' || role FROM"
                                                                + " nextval.nodes ORDER BY id"))
                                        .containsExactly(roles));
    }

    private static List<String> column(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String refused(Connection connection, String sql) {
        SQLException refusal =
                catchThrowableOfType(SQLException.class, () -> execute(connection, sql));
        return refusal.getSQLState() + ' ' + refusal.getMessage();
    }
}

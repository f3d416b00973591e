package io.nextval.server.execution.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.NodeConfig;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.LiveNode;
import io.nextval.server.state.view.PlacementInfo;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** ALTER CLUSTER on a cluster of one node, from the driver to the log and back. */
@Timeout(120)
class ClusterStatementsIT {
    private LiveNode node;
    private Connection connection;

    @BeforeEach
    void start(@TempDir Path directory) throws SQLException {
        node = new LiveNode(directory, "east", NodeConfig.BLOCK_VALIDITY_MILLIS);
        connection = node.connect("test");
    }

    @AfterEach
    void stop() throws SQLException {
        connection.close();
        node.close();
    }

    @Test
    void refusesToRemoveTheOnlyNodeAndUnknownOnes() {
        assertThat(refused("ALTER CLUSTER REMOVE NODE live"))
                .contains("55000", "node \"live\" cannot be removed now", "is the only node");
        assertThat(refused("ALTER CLUSTER REMOVE NODE n2"))
                .contains("42704", "node \"n2\" is not in the cluster");
    }

    @Test
    void reportsThatMoreReplicasNeedMoreNodes() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("ALTER CLUSTER SET REPLICAS 5");
            assertThat(statement.getWarnings().getMessage())
                    .isEqualTo("there is one node: groups get more voters as nodes join");
        }
        assertThat(node.view().replicas().get(0).state().replicas()).isEqualTo(5);
    }

    @Test
    void announcesAHostAndNotesThatOnlyTlsNeedsIt() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("ALTER CLUSTER ADD HOST 'db4'");
            assertThat(statement.getWarnings().getMessage())
                    .isEqualTo(
                            "ADD HOST is not needed, because the nodes do not use TLS between them");
        }
        assertThat(node.view().replicas().get(0).state().expectedHosts()).containsExactly("db4");
    }

    @Test
    void explainsAndSetsTheNumberOfGroups() throws SQLException {
        PlacementInfo placement = node.view().replicas().get(0).state().placement();
        assertThat(lines("EXPLAIN ALTER CLUSTER SET GROUPS 2"))
                .containsExactly(
                        "Groups with slots: 2, fixed",
                        "Add group 2",
                        "Move slots 2048 to 4095 from group 1 to group 2");
        assertThat(lines("EXPLAIN ALTER CLUSTER SET GROUPS DEFAULT"))
                .containsExactly(
                        "Groups with slots: 1, and more when the load needs them", "No slots move");
        assertThat(refused("ALTER CLUSTER SET GROUPS 0")).contains("22023", "between 1 and 64");
        assertThat(refused("EXPLAIN ALTER CLUSTER SET GROUPS 65")).contains("22023");
        assertThat(placement.fixed()).isFalse();

        try (Statement statement = connection.createStatement()) {
            statement.execute("ALTER CLUSTER SET GROUPS 1");
            assertThat(statement.getWarnings().getMessage()).contains("nextval.moves");
            assertThat(lines("SELECT groups_fixed::text FROM nextval.placement"))
                    .containsExactly("true");
            statement.execute("ALTER CLUSTER SET GROUPS DEFAULT");
            assertThat(placement.fixed()).isFalse();
        }
    }

    @Test
    void acceptsOnlyALeaderZoneThatHasANode() throws Exception {
        GroupReplica catalog = node.view().replicas().get(0);
        await().until(() -> node.view().knownNodes().get(0).zone().equals("east"));
        assertThat(refused("ALTER CLUSTER SET LEADER ZONE ''")).contains("22023");
        assertThat(refused("ALTER CLUSTER SET LEADER ZONE 'west'"))
                .contains("22023", "no node is in zone \"west\"", "zones: east.");

        try (Statement statement = connection.createStatement()) {
            statement.execute("ALTER CLUSTER SET LEADER ZONE 'east'");
            assertThat(catalog.state().placement().leaderZone()).isEqualTo("east");
            statement.execute("ALTER CLUSTER SET LEADER ZONE DEFAULT");
            assertThat(catalog.state().placement().leaderZone()).isEmpty();
        }
    }

    private List<String> lines(String sql) throws SQLException {
        List<String> lines = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                lines.add(rows.getString(1));
            }
        }
        return lines;
    }

    private String refused(String sql) {
        SQLException refusal =
                catchThrowableOfType(
                        SQLException.class,
                        () -> {
                            try (Statement statement = connection.createStatement()) {
                                statement.execute(sql);
                            }
                        });
        return refusal.getSQLState() + ' ' + refusal.getMessage();
    }
}

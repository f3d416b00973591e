package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** A new cluster that loses a node just after its nodes have found each other. */
@Timeout(240)
@Tag("thorough")
class BootstrapFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void reportsTheMissingNodeAndNeedsOnlyAQuorumOnceItIsReady() throws SQLException {
        TestCluster cluster = clusters.prepare(3);
        NodeProcess lost = cluster.node("n3");
        List<NodeProcess> others = cluster.nodes().subList(0, 2);
        String url = cluster.url(others);
        cluster.nodes().forEach(NodeProcess::start);
        await("all have formed")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(
                        () ->
                                cluster.nodes().stream()
                                        .allMatch(node -> node.log().contains("formed cluster")));
        cluster.killTogether(List.of(lost));

        // Rarely, the node has registered before it was killed.
        String waits = "waits for node n3; start it";
        await("the bootstrap completes, or says what it waits for")
                .atMost(LIMIT)
                .until(
                        () ->
                                others.stream()
                                        .allMatch(
                                                node ->
                                                        node.log().contains(waits)
                                                                || isComplete(node)));
        if (!isComplete(others.get(0))) {
            for (String statement :
                    List.of(
                            "CREATE SEQUENCE s",
                            "SELECT nextval('s')",
                            "SELECT number_for('s', 'a')")) {
                assertThatThrownBy(() -> Sql.execute(url + "?retryTimeout=1500", statement))
                        .as(statement)
                        .hasMessageContaining(waits);
            }
        }

        lost.start();
        await("the bootstrap completes")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> isComplete(lost));
        cluster.killAll();
        others.forEach(NodeProcess::start);
        others.forEach(cluster::awaitAnswering);

        // None of these features has been used, and n3 cannot be asked about them.
        for (String statement :
                List.of(
                        "CREATE SEQUENCE invoices WITH ACCOUNTS",
                        "SELECT number_for('invoices', 'order 1')",
                        "SELECT number_for('invoices', 'order 1')",
                        "FOR DATABASE 'shop' USE SEQUENCE invoices",
                        "CREATE SEQUENCE loaded LOADING",
                        "ALTER SEQUENCE loaded RENAME TO renamed",
                        "ALTER CLUSTER SET LEADER ZONE DEFAULT",
                        "ALTER CLUSTER SET REPLICAS 3")) {
            Sql.execute(url, statement);
        }
        assertThat(Sql.next(url, "invoices")).isEqualTo(2);
    }

    private static boolean isComplete(NodeProcess node) {
        return node.log().contains(" ready: jdbc:");
    }
}

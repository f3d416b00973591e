package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Health;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.wire.GroupInfo;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/** What load balancers and rolling updates see while a part of the cluster is unavailable. */
@Timeout(400)
@Tag("thorough")
@Tag("nightly")
class ReadinessFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String READY_LINE = " ready: jdbc:nextval://";

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void aGroupWithoutQuorumTakesNoHealthyNodeOutOfTheLoadBalancer() {
        TestCluster cluster = clusters.start(5);
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(cluster.url(), "ALTER CLUSTER SET REPLICAS 3");
                    return true;
                });
        await("three voters in each sequencer group, and every node has started")
                .atMost(LIMIT)
                .until(() -> cluster.nodes().stream().allMatch(ReadinessFaultIT::isSettled));
        GroupInfo lost = groups(cluster.nodes().get(0)).get(1);
        List<NodeProcess> dead = lost.members().stream().limit(2).map(cluster::node).toList();
        List<NodeProcess> healthy =
                cluster.nodes().stream().filter(node -> !dead.contains(node)).toList();

        cluster.killTogether(dead);

        for (NodeProcess node : healthy) {
            await(node.id() + " knows that the group has no leader")
                    .atMost(LIMIT)
                    .until(() -> groups(node).get(1).leaderNodeId().isEmpty());
        }
        await("the healthy nodes stay ready")
                .atMost(Duration.ofSeconds(30))
                .during(Duration.ofSeconds(2))
                .untilAsserted(
                        () ->
                                assertThat(healthy)
                                        .extracting(node -> Health.of(node).text())
                                        .containsOnly("ready\n"));
        assertThat(Health.started(healthy.get(0)).status()).isEqualTo(200);

        NodeProcess restarted = healthy.get(0);
        restarted.kill();
        long startNanos = System.nanoTime();
        restarted.start();
        awaitReady(restarted);
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                .as("a rolling update waits for a group that may be electing")
                .isGreaterThan(Duration.ofSeconds(10));
        assertThat(Health.started(restarted).text()).contains("group 1 has no leader");
        assertThat(restarted.log()).doesNotContain(READY_LINE);

        dead.forEach(NodeProcess::start);
        await("the start is complete")
                .atMost(LIMIT)
                .until(() -> isSettled(restarted) && restarted.log().contains(READY_LINE));
    }

    private static void awaitReady(NodeProcess node) {
        await(node.id() + " is ready")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(100))
                .ignoreException(UncheckedIOException.class)
                .until(() -> Health.of(node).status() == 200);
    }

    private static boolean isSettled(NodeProcess node) {
        return node.log().contains(READY_LINE)
                && groups(node).stream().skip(1).allMatch(group -> group.members().size() == 3);
    }

    private static List<GroupInfo> groups(NodeProcess node) {
        return await("the topology of " + node.id())
                .atMost(LIMIT)
                .until(() -> TestCluster.topology(node), topology -> topology.isPresent())
                .orElseThrow()
                .groups();
    }
}

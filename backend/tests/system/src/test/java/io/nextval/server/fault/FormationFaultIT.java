package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Clusters.Refusal;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The first start of a cluster needs all initial nodes, which may start in any order. */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
class FormationFaultIT {
    private static final int BAD_USAGE = 2;
    private static final Duration REPORT_LIMIT = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void formsWhenTheThirdNodeStartsWhileTheOthersAreWaiting() throws SQLException {
        TestCluster cluster = clusters.prepare(3);
        NodeProcess third = cluster.nodes().get(2);
        for (NodeProcess early : cluster.nodes().subList(0, 2)) {
            early.start();
        }
        for (NodeProcess early : cluster.nodes().subList(0, 2)) {
            await(early.id() + " says that it waits for " + third.id())
                    .atMost(REPORT_LIMIT)
                    .until(() -> waitsForOnly(early, third));
        }

        cluster.restart(third);

        cluster.nodes().forEach(cluster::awaitAnswering);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
    }

    /**
     * A node that has formed alone has committed nothing. It must still answer when the other nodes
     * ask whether it knows them.
     */
    @Test
    void formsWhenTwoNodesAreKilledBeforeTheyFormedAndTheThirdHasFormedAlone() throws Exception {
        TestCluster cluster = clusters.prepare(3);
        NodeProcess third = cluster.nodes().get(2);
        cluster.nodes().forEach(NodeProcess::start);
        await("one node has formed")
                .atMost(REPORT_LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> cluster.nodes().stream().anyMatch(FormationFaultIT::hasFormed));
        NodeProcess formed =
                cluster.nodes().stream()
                        .filter(FormationFaultIT::hasFormed)
                        .findFirst()
                        .orElse(third);
        var others = cluster.nodes().stream().filter(node -> !node.equals(formed)).toList();
        assertThat(cluster.killTogether(others)).containsOnly(137);

        others.forEach(NodeProcess::start);

        cluster.nodes().forEach(cluster::awaitAnswering);
        cluster.awaitLeaders();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
    }

    /**
     * The wrong port belongs either to another node, which is then never reached, or to this node.
     */
    @ParameterizedTest
    @CsvSource({"n1, true", "n3, false"})
    void aNodeWithOtherPeersStopsAndJoinsOnceItHasTheRightOnes(String wrong, boolean together)
            throws SQLException {
        TestCluster cluster = clusters.prepare(3);
        NodeProcess third = cluster.nodes().get(2);
        List<NodeProcess> early = cluster.nodes().subList(0, 2);
        early.forEach(NodeProcess::start);
        if (!together) {
            await("both wait for " + third.id())
                    .atMost(REPORT_LIMIT)
                    .until(() -> early.stream().allMatch(node -> waitsForOnly(node, third)));
        }
        List<NodeAddress> peers =
                cluster.nodes().stream()
                        .map(NodeProcess::address)
                        .map(a -> a.id().equals(wrong) ? a.withRaftPort(FreePorts.next()) : a)
                        .toList();

        Refusal refusal = clusters.launchInVain(peers.get(2), peers.get(2).arguments(peers));

        assertThat(refusal.exitCode()).as(refusal.errors()).isEqualTo(BAD_USAGE);
        assertThat(refusal.errors())
                .contains("belongs to another cluster; --peers must be the same on all nodes")
                .contains(peersText(peers))
                .contains(peersText(cluster.nodes().stream().map(NodeProcess::address).toList()))
                .doesNotContain("\tat ");
        cluster.restart(third);
        cluster.nodes().forEach(cluster::awaitAnswering);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
    }

    /** With two nodes, no majority decides which list is right, so neither node stops. */
    @Test
    void twoNodesWithDifferentPeersWaitAndReportTheDifference() {
        TestCluster cluster = clusters.prepare(2);
        NodeProcess first = cluster.nodes().get(0);
        NodeAddress second = cluster.nodes().get(1).address();
        NodeAddress unknown = NodeAddress.create("n3", clusters.newDirectory());
        first.start();

        NodeProcess other =
                clusters.launch(
                        second, second.arguments(List.of(first.address(), second, unknown)));

        for (NodeProcess node : List.of(first, other)) {
            await(node.id() + " says what is different")
                    .atMost(REPORT_LIMIT)
                    .until(
                            () ->
                                    node.log()
                                            .contains(
                                                    "which has a different peer list (--peers must"));
            assertThat(node.alive()).isTrue();
            assertThat(hasFormed(node)).isFalse();
        }
    }

    private static String peersText(List<NodeAddress> nodes) {
        return nodes.stream().map(a -> a.id() + "=" + a.raft()).collect(Collectors.joining(","));
    }

    private static boolean waitsForOnly(NodeProcess node, NodeProcess late) {
        return node.log().contains("still waiting for " + late.id() + " at");
    }

    private static boolean hasFormed(NodeProcess node) {
        return node.log().contains("formed cluster");
    }
}

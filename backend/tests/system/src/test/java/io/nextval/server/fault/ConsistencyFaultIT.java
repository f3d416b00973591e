package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Health;
import io.nextval.testkit.Link;
import io.nextval.testkit.Network;
import io.nextval.testkit.NextvalScript;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.SteadyCaller;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Each problem of the consistency check shows in the log, the metrics, the status and the page. */
@Timeout(300)
@Tag("thorough")
class ConsistencyFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String PROBLEMS = "SELECT kind FROM nextval.problems";

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void reportsAnUnreachableGroupADifferentReplicaAndASecondLeader() throws Exception {
        Path directory = clusters.newDirectory();
        List<NodeAddress> addresses =
                Stream.of("n1", "n2", "n3")
                        .map(id -> Network.named(NodeAddress.create(id, directory)))
                        .toList();
        try (Network network = new Network(addresses, directory)) {
            TestCluster cluster = clusters.prepare(addresses, directory, Inconsistencies.SETTINGS);
            cluster.nodes().forEach(network::attach);
            cluster.restartAll();
            NodeProcess n1 = cluster.node("n1");
            NodeProcess n3 = cluster.node("n3");
            Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
            try (SteadyCaller caller = new SteadyCaller(cluster.url(), "orders")) {
                caller.awaitAnswers(100);
                long before = Metrics.comparisons(n1);
                await("comparisons under load")
                        .atMost(LIMIT)
                        .until(() -> Metrics.comparisons(n1) >= before + 6);
            }
            assertThat(n1.log()).doesNotContain("differs");

            // n3 receives and answers the leaders' requests, but its outgoing connections are
            // blocked.
            List<Link> outgoing =
                    List.of(network.link(n3, n1), network.link(n3, cluster.node("n2")));
            outgoing.forEach(link -> link.requests().block());
            assertReported(
                    n3,
                    n1,
                    "group_unreachable",
                    "node n3 cannot reach the catalog: the leader does not answer it");
            outgoing.forEach(Link::reset);
            outgoing.forEach(link -> link.requests().unblock());
            await("no problem")
                    .atMost(LIMIT)
                    .until(() -> Sql.rows(cluster.url(), PROBLEMS).isEmpty());

            Inconsistencies.diverge(n3, "orders");
            cluster.awaitAnswering(n3);
            assertReported(n3, n1, "replicas_differ", "on node n3 differs from that on n1, n2");

            assertThat(Sql.rows(cluster.url(List.of(n1)), "SELECT * FROM nextval.problems"))
                    .anyMatch(
                            text ->
                                    text.matches(
                                            ".*node n3 does not lead group \\d.*ALTER CLUSTER REMOVE NODE.*"));

            assertThat(Sql.next(cluster.url(List.of(n3)), "orders")).isLessThan(1_000_000);

            Inconsistencies.heartbeatOf("n2", n1);
            Inconsistencies.heartbeatOf("n3", n1);
            assertReported(n1, n3, "two_leaders", "had more than one leader in term");
        }
    }

    /** Counting such a node twice would get the absent voter refused as stale. */
    @Test
    void aNodeAtTheAddressOfAnAbsentVoterDoesNotCountAsThatVoter() throws Exception {
        TestCluster cluster = clusters.start(3, Inconsistencies.SETTINGS);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        NodeProcess n1 = cluster.node("n1");
        NodeProcess n2 = cluster.node("n2");
        NodeAddress absent = cluster.node("n3").address();
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);

        cluster.node("n3").kill();
        NodeProcess n0 =
                cluster.prepareJoin(
                        new NodeAddress(
                                "n0",
                                clusters.newDirectory().resolve("n0"),
                                absent.clientPort(),
                                absent.raftPort(),
                                absent.httpPort(),
                                absent.raftHost()));
        n0.start();
        cluster.awaitAnswering(n0);
        assertThat(Sql.next(cluster.url(List.of(n0)), "orders")).isEqualTo(2);
        String text = "node n0 answers at " + absent.raft() + ", the Raft address of node n3";
        NodeProcess witness =
                await("a leader's report")
                        .atMost(LIMIT)
                        .until(
                                () -> n1.log().contains(text) ? n1 : n2,
                                node -> node.log().contains(text));
        assertReported(witness, n1, "wrong_node", text);
        assertThat(Sql.rows(cluster.url(List.of(n1)), PROBLEMS)).contains("node_down");
        assertThat(
                        NextvalScript.create(clusters.newDirectory(), n1.address())
                                .output(
                                        "status",
                                        "nextval status " + n1.address().client() + " || true"))
                .contains(
                        "no answer: node n0 runs at its address", "cannot tolerate a node failure");

        NodeAddress moved =
                NodeAddress.create("n3", clusters.newDirectory()).withData(absent.data());
        NodeProcess n3 = clusters.launch(moved, moved.arguments());
        cluster.awaitAnswering(n3);
        await("no problem")
                .atMost(LIMIT)
                .until(() -> Sql.rows(cluster.url(List.of(n3)), PROBLEMS).isEmpty());
        assertThat(Sql.next(cluster.url(List.of(n3)), "orders")).isEqualTo(3);
    }

    /** Reads the status and the web page from {@code asked}. */
    private void assertReported(NodeProcess finder, NodeProcess asked, String kind, String text)
            throws Exception {
        await("the log of " + finder.id())
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(finder.log()).contains(text));
        NextvalScript script = NextvalScript.create(clusters.newDirectory(), asked.address());
        await(kind)
                .atMost(LIMIT)
                .untilAsserted(
                        () -> {
                            assertThat(Metrics.problems(finder, kind)).isPositive();
                            assertThat(
                                            Health.at(
                                                            URI.create(
                                                                    "http://127.0.0.1:"
                                                                            + asked.address()
                                                                                    .httpPort()
                                                                            + "/api/cluster"))
                                                    .text())
                                    .contains(text);
                            assertThat(
                                            script.output(
                                                    "status",
                                                    "nextval status "
                                                            + asked.address().client()
                                                            + "; echo exit code $?"))
                                    .contains(text)
                                    .endsWith("exit code 1\n");
                        });
    }
}

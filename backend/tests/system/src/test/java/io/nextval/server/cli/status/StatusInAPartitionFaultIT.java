package io.nextval.server.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.connect.Target;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Link;
import io.nextval.testkit.Network;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The node in the URL is cut off from the other two, which serve. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
class StatusInAPartitionFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void showsTheViewOfTheSideThatHasAQuorum() throws Exception {
        Path directory = clusters.newDirectory();
        List<NodeAddress> addresses =
                Stream.of("n1", "n2", "n3")
                        .map(id -> Network.named(NodeAddress.create(id, directory)))
                        .toList();
        try (Network network = new Network(addresses, directory)) {
            TestCluster cluster = clusters.prepare(addresses, directory);
            cluster.nodes().forEach(network::attach);
            cluster.restartAll();
            Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
            NodeProcess alone = cluster.node("n1");
            for (NodeProcess other : List.of(cluster.node("n2"), cluster.node("n3"))) {
                for (Link link : List.of(network.link(alone, other), network.link(other, alone))) {
                    link.requests().block();
                    link.replies().block();
                }
            }
            await("n1 knows no leader")
                    .atMost(LIMIT)
                    .until(
                            () ->
                                    TestCluster.topology(alone)
                                            .filter(
                                                    seen ->
                                                            seen.groups().stream()
                                                                    .allMatch(
                                                                            group ->
                                                                                    group.leaderNodeId()
                                                                                            .isEmpty()))
                                            .isPresent());

            for (boolean once : List.of(true, false)) {
                await().atMost(LIMIT)
                        .untilAsserted(
                                () ->
                                        assertThat(status(cluster.url(List.of(alone)), once))
                                                .contains("node n1 does not answer")
                                                .doesNotContain(
                                                        "has no leader", "quorum", "recover"));
            }
        }
    }

    private static String status(String url, boolean once) {
        try (StatusPoller poller = new StatusPoller(Target.of(url, null, null))) {
            return String.join("\n", StatusText.of(poller.poll(once)));
        }
    }
}

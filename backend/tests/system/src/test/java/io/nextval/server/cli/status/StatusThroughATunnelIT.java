package io.nextval.server.cli.status;

import static io.nextval.server.cli.status.StatusForecastIT.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.config.Advertised;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.FreePorts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Three nodes advertise an address that refuses connections, and the client reaches only n1. */
@Timeout(300)
@Tag("thorough")
class StatusThroughATunnelIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void tellsUnreachableNodesFromNodesThatAreDown(@TempDir Path directory) throws Exception {
        Map<String, Integer> ports = new ConcurrentHashMap<>();
        try (Socket nowhere = new Socket()) {
            nowhere.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            Advertised hidden = new Advertised("127.0.0.1", nowhere.getLocalPort());
            try (ThreeNodes nodes =
                    new ThreeNodes(directory, config -> advertising(hidden, config, ports))) {
                String tunnel = "127.0.0.1:" + ports.get("n1");
                isHealthy(tunnel, "127.0.0.1:" + nowhere.getLocalPort());

                nodes.node(3).close();
                assertThat(run("status", tunnel))
                        .as("at once")
                        .contains("node n3 does not answer")
                        .endsWith("exit code 1");
                awaitStatus(
                        tunnel,
                        "action needed: node n3 does not answer\n",
                        "n2 is up, but not reachable from here",
                        "the cluster cannot tolerate a node failure");

                nodes.node(2).close();
                awaitStatus(
                        tunnel,
                        "the others are down, or cut off from here",
                        "may still serve beyond a network partition");

                try (StatusPoller watch =
                        new StatusPoller(Target.of("jdbc:nextval://" + tunnel, null, null))) {
                    assertThat(watch.poll(false).seenBy()).isEqualTo("n1");
                    nodes.node(1).close();
                    assertThat(screen(watch.pollOrUnreachable(false)))
                            .contains(
                                    "cannot connect to any node", "the cluster's state is unknown")
                            .doesNotContain("quorum", "recover", "seen by");
                }
            }
        }
    }

    private static void isHealthy(String tunnel, String advertised) {
        awaitStatus(
                tunnel,
                "healthy: no action is needed",
                "n3 is up, but not reachable from here",
                "the cluster tolerates 1 more node failure",
                "exit code 0");
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(run("status", "--format=json", tunnel))
                                        .contains(
                                                "\"well\": true",
                                                "\"tolerated_failures\": 1",
                                                "\"unreachable_from_here\": \"")
                                        .doesNotContain("\"up\": false"));
        try (StatusPoller watch =
                new StatusPoller(Target.of("jdbc:nextval://" + tunnel, null, null))) {
            await().atMost(LIMIT)
                    .untilAsserted(
                            () ->
                                    assertThat(screen(watch.poll(false)))
                                            .startsWith("healthy")
                                            .contains("tolerates 1 more"));
        }
        // A user who names an address expects to reach it.
        awaitStatus(
                tunnel + "," + advertised,
                "action needed: node n1 is up, but not reachable from here",
                "tolerates 1 more",
                "exit code 1");
    }

    private static NodeConfig advertising(
            Advertised hidden, NodeConfig config, Map<String, Integer> ports) {
        int port = FreePorts.next(1).get(0);
        ports.put(config.id(), port);
        return new NodeConfig(
                config.id(),
                config.data(),
                config.listen().withPort(port),
                hidden,
                config.raft(),
                config.http(),
                config.peers());
    }

    private static void awaitStatus(String url, String... parts) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(run("status", url)).contains(parts));
    }

    private static String screen(ClusterStatus status) {
        return String.join("\n", ScreenText.of(status, "12:00:00", 100, 30));
    }
}

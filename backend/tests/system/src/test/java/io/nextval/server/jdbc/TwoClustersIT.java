package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.Main;
import io.nextval.server.cli.connect.NodeProbe;
import io.nextval.server.cli.connect.ProbeSettings;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.status.StatusPoller;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.ClientProcess;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A URL whose hosts lead to two clusters, as after a node has founded its own. */
@Timeout(120)
class TwoClustersIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @Test
    void theDriverRefusesUnlessTheUrlPinsOneAndStatusFails(@TempDir Path directory)
            throws Exception {
        try (Node one = start(directory.resolve("one"));
                Node other = start(directory.resolve("other"))) {
            String url =
                    "jdbc:nextval://"
                            + one.clientAddress()
                            + ","
                            + other.clientAddress()
                            + "/public";
            String alone = "jdbc:nextval://" + other.clientAddress() + "/public";
            Sql.execute(alone, "CREATE SEQUENCE orders START 100");
            UUID id =
                    NodeProbe.of(
                                    other.clientAddress(),
                                    ProbeSettings.of(Target.of(alone, null, null)))
                            .welcome()
                            .clusterId();

            // A host that answers late does not count. Other settings make the driver ask again.
            AtomicInteger timeout = new AtomicInteger(5_000);
            await().atMost(LIMIT)
                    .untilAsserted(
                            () ->
                                    assertRefused(
                                            url + "?connectTimeout=" + timeout.incrementAndGet(),
                                            " at " + one.clientAddress(),
                                            "cluster " + id + " at " + other.clientAddress()));
            assertThat(Sql.next(url + "?clusterId=" + id, "orders")).isEqualTo(100);
            assertThatThrownBy(() -> Sql.next(url + "?clusterId=" + UUID.randomUUID(), "orders"))
                    .hasMessageContaining("belongs to another cluster");
            assertThatThrownBy(() -> Sql.next(url + "?clusterId=main", "orders"))
                    .hasMessageContaining("must be a UUID");

            try (StatusPoller poller = new StatusPoller(Target.of(url, null, null))) {
                String rival = other.clientAddress() + " belongs to cluster " + id;
                await().atMost(LIMIT)
                        .untilAsserted(
                                () ->
                                        assertThat(poller.poll(true).toString())
                                                .contains("two_clusters", rival));
            }
        }
    }

    /** The addresses of a name can be set only for a whole JVM, so the command gets its own. */
    @Test
    @Tag("thorough")
    @Tag("nightly")
    @EnabledOnOs(OS.LINUX)
    void statusAsksEveryAddressOfAName(@TempDir Path directory) throws Exception {
        try (Node one = start(directory.resolve("one"));
                Node other =
                        start(
                                directory.resolve("other"),
                                new HostPort("127.0.0.2", one.clientAddress().port()))) {
            Path hosts = directory.resolve("hosts");
            Files.writeString(hosts, "127.0.0.1 numbers.test\n127.0.0.2 numbers.test\n");
            String name = "numbers.test:" + other.clientAddress().port();
            List<String> lines = new CopyOnWriteArrayList<>();

            try (ClientProcess status =
                    new ClientProcess(
                            List.of("-Djdk.net.hosts.file=" + hosts),
                            Main.class.getName(),
                            List.of("status", name),
                            lines::add)) {
                assertThat(status.end()).isNotZero();
            }

            assertThat(String.join("\n", lines)).contains(name + " (127.0.0.2) belongs to cluster");
        }
    }

    private static void assertRefused(String url, String... hosts) {
        assertThatThrownBy(() -> DriverManager.getConnection(url).close())
                .hasFieldOrPropertyWithValue("SQLState", "08001")
                .hasMessageContaining("different clusters")
                .hasMessageContainingAll(hosts);
    }

    private static Node start(Path data) throws InterruptedException {
        return start(data, new HostPort("127.0.0.1", 0));
    }

    private static Node start(Path data, HostPort listen) throws InterruptedException {
        HostPort any = new HostPort("127.0.0.1", 0);
        Node node = Node.start(new NodeConfig("n1", data, listen, null, any, any, Map.of()));
        assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
        return node;
    }
}

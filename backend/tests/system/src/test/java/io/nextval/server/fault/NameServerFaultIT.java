package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Health;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.SteadyCaller;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Three nodes, of which the third is known by a host name. A hosts file replaces DNS. */
@Timeout(240)
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "others have no 127.0.0.2")
@Tag("nightly")
final class NameServerFaultIT {
    private static final String HOST = "db3.test";

    /** The default lifetime of the JVM's DNS cache, less the time that a node takes to start. */
    private static final Duration BEFORE_A_JVM_ASKS_AGAIN = Duration.ofSeconds(20);

    private static final Duration START_LIMIT = Timeouts.scaled(Duration.ofMinutes(1));

    @RegisterExtension final Clusters clusters = new Clusters();

    private final Path directory = clusters.newDirectory();
    private final Path hosts = directory.resolve("hosts");
    private final Path nextHosts = directory.resolve("hosts.new");

    @Test
    void aHungLookupOfADeadNodeBlocksNoOtherNode() throws Exception {
        List<NodeProcess> nodes = start("-Dsun.net.inetaddr.ttl=0");
        String url = "jdbc:nextval://" + nodes.get(0).address().client() + "/public";
        Sql.execute(url, "CREATE SEQUENCE orders");
        // Opening a pipe without a writer blocks forever.
        assertThat(new ProcessBuilder("mkfifo", nextHosts.toString()).start().waitFor()).isZero();
        Files.move(nextHosts, hosts, StandardCopyOption.ATOMIC_MOVE);

        nodes.get(2).kill();

        try (SteadyCaller caller = new SteadyCaller(url, "orders")) {
            caller.awaitAnswers(500);
        }
        nodes.subList(0, 2).forEach(node -> awaitReady(node, START_LIMIT));
    }

    @Test
    void aNodeWhoseNameResolvesToANewAddressIsFoundSoon() throws IOException {
        NodeProcess third = start(Clusters.SHIPPED_TIMING).get(2);
        third.kill();
        point("127.0.0.2");

        third.start();

        awaitReady(third, BEFORE_A_JVM_ASKS_AGAIN);
    }

    private void point(String address) throws IOException {
        Files.writeString(nextHosts, address + " " + HOST + "\n");
        Files.move(nextHosts, hosts, StandardCopyOption.ATOMIC_MOVE);
    }

    private List<NodeProcess> start(String... jvmOptions) throws IOException {
        point("127.0.0.1");
        String[] options =
                Stream.concat(Stream.of(jvmOptions), Stream.of("-Djdk.net.hosts.file=" + hosts))
                        .toArray(String[]::new);
        List<NodeAddress> all =
                Stream.of("n1", "n2", "n3").map(id -> NodeAddress.create(id, directory)).toList();
        List<NodeProcess> nodes =
                all.stream()
                        .map(each -> clusters.launch(each, arguments(each, all), options))
                        .toList();
        nodes.forEach(node -> awaitReady(node, START_LIMIT));
        return nodes;
    }

    private static List<String> arguments(NodeAddress node, List<NodeAddress> all) {
        NodeAddress third = all.get(2);
        return node.arguments(all).stream()
                .map(each -> each.replace(third.raft(), HOST + ":" + third.raftPort()))
                .toList();
    }

    private static void awaitReady(NodeProcess node, Duration limit) {
        Timeouts.awaitWithin(limit, node.id() + " is ready")
                .ignoreException(UncheckedIOException.class)
                .until(() -> Health.of(node).status() == 200);
    }
}

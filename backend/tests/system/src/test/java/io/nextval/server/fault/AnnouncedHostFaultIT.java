package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.authority.TestAuthority;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Nodes that join a cluster in which each has a certificate for its own host. Node n1 is at
 * 127.0.0.1 for the others, n2 at 127.0.0.2 and so on.
 */
@Timeout(500)
@Tag("thorough")
@Tag("nightly")
class AnnouncedHostFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(150);

    @RegisterExtension final Clusters clusters = new Clusters();
    @TempDir Path directory;

    private final List<NodeAddress> addresses = new ArrayList<>();
    private TestAuthority authority;

    @BeforeEach
    void findPlaces() {
        authority = new TestAuthority(directory, "ca");
        for (int node = 1; node <= 4; node++) {
            addresses.add(NodeAddress.create("n" + node, directory));
        }
    }

    @Test
    void aNodeOnANewHostJoinsWhenItWasAnnounced() throws SQLException {
        String peers =
                IntStream.rangeClosed(1, 3)
                        .mapToObj(node -> "n" + node + "=" + raft(node))
                        .collect(Collectors.joining(","));
        List<NodeProcess> nodes = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            nodes.add(launch(node, "--peers", peers));
        }
        NodeProcess first = nodes.get(0);
        awaitDone(first, "CREATE SEQUENCE orders");

        NodeProcess fourth = launch(4, "--join", raft(1));
        String wayOut = "ALTER CLUSTER ADD HOST '127.0.0.4'";
        TlsFaultIT.awaitLogged(first, "was refused at the Raft port", wayOut);
        TlsFaultIT.awaitLogged(fourth, "refuses the certificate of this node", wayOut);
        TlsFaultIT.awaitLogged(fourth, "the TLS", "failed", wayOut);
        assertThat(fourth.log()).doesNotContain("signed");
        Sql.execute(url(first), wayOut);
        awaitVote(first, "n4");
        assertNoClientIsLetIn(first, "127.0.0.1");
        assertNoClientIsLetIn(fourth, "127.0.0.4");

        nodes.add(fourth);
        nodes.forEach(NodeProcess::kill);
        NodeProcess again = launch(1);
        IntStream.rangeClosed(2, 4).forEach(this::launch);
        awaitDone(again, "CREATE SEQUENCE bills");
        awaitVote(again, "n4");
    }

    @Test
    void aSingleNodeAdmitsAnotherAndNotifiesItOfItsRemoval() throws SQLException {
        NodeProcess first = launch(1);
        awaitDone(first, "ALTER CLUSTER ADD HOST '127.0.0.2'");
        NodeProcess second = launch(2, "--join", raft(1));
        awaitDone(second, "CREATE SEQUENCE orders");

        Sql.execute(url(first), "ALTER CLUSTER REMOVE NODE n2");
        assertThat(second.awaitExit(LIMIT)).as(second.tail(20)).isZero();
    }

    private NodeProcess launch(int node, String... further) {
        NodeAddress address = addresses.get(node - 1);
        String host = "127.0.0." + node;
        List<String> arguments = new ArrayList<>(address.arguments());
        arguments.set(arguments.indexOf(address.raft()), raft(node));
        arguments.addAll(
                TlsFaultIT.arguments(
                        authority.issue(address.id(), "IP:" + host), authority.cert()));
        arguments.addAll(List.of(further));
        return clusters.launch(address, arguments);
    }

    private String raft(int node) {
        return "127.0.0." + node + ":" + addresses.get(node - 1).raftPort();
    }

    private static String url(NodeProcess node) {
        return "jdbc:nextval://" + node.address().client() + "/public?tls=disable";
    }

    /** Retries the statement until it succeeds. */
    private static void awaitDone(NodeProcess node, String sql) {
        await(sql)
                .atMost(LIMIT)
                .failFast(node.id() + " has ended", () -> !node.alive())
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> Sql.execute(url(node), sql));
    }

    private static void awaitVote(NodeProcess asked, String id) {
        await(id + " is a member of a group")
                .atMost(LIMIT)
                .until(
                        () ->
                                TestCluster.topology(asked).stream()
                                        .flatMap(topology -> topology.groups().stream())
                                        .anyMatch(group -> group.members().contains(id)));
    }

    private void assertNoClientIsLetIn(NodeProcess node, String host) {
        // A client's certificate names a user and no host.
        TlsFaultIT.assertRefused(
                node,
                host,
                TlsFaultIT.settings(authority.cert(), authority.issue("alice", "")),
                "CN=alice");
    }
}

package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.node.Node;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Clusters.Refusal;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A node that cannot serve from its data directory stops and names the real reason. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
class MisleadingStartFaultIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void aDirectoryOfAnEarlierClusterIsRefusedBesideARunningCluster() throws Exception {
        TestCluster cluster = clusters.start(3);
        cluster.killAll();
        Path earlier = clusters.newDirectory();
        for (NodeProcess node : cluster.nodes()) {
            Files.move(node.address().data(), earlier.resolve(node.id()));
        }
        cluster.restartAll();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        NodeProcess third = cluster.nodes().get(2);
        third.terminate();
        NodeAddress mistaken = third.address().withData(earlier.resolve(third.id()));
        List<NodeAddress> peers = cluster.nodes().stream().map(NodeProcess::address).toList();

        NodeProcess stale = clusters.launch(mistaken, mistaken.arguments(peers));

        assertThat(stale.awaitExit(Duration.ofSeconds(45))).isEqualTo(StartupException.EXIT_DATA);
        assertThat(stale.log())
                .contains(mistaken.data() + " belongs to cluster")
                .contains("another cluster answers at most of its peers' addresses")
                .contains(peers.get(0).raft(), peers.get(1).raft())
                .doesNotContain(" ready: ", "\tat ");
        assertThat(mistaken.data().resolve("refused")).doesNotExist();
        cluster.restart(third);
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
    }

    @Test
    void aRefusedSecondOpenInTheSameJvmKeepsTheDirectoryLocked() throws Exception {
        NodeAddress other = NodeAddress.create("embedded", clusters.newDirectory());
        try (Connection open = embedded(other.data())) {
            NodeConfig second =
                    new NodeConfig("embedded", link(other.data()), ANY, null, ANY, ANY, Map.of());
            assertThatThrownBy(() -> Node.start(second))
                    .hasMessageContaining("is in use by another node");

            assertInUse(other);
            assertThat(open.isValid(30)).isTrue();
        }
    }

    @Test
    void aSymlinkToAnOpenEmbeddedDirectorySharesItsNode() throws Exception {
        Path parent = clusters.newDirectory();
        NodeAddress other = NodeAddress.create("embedded", parent);
        String linked = "jdbc:nextval:embedded:" + link(parent) + "/embedded";
        try (Connection open = DriverManager.getConnection(linked)) {
            Sql.execute("jdbc:nextval:embedded:" + other.data(), "CREATE SEQUENCE orders");
            assertThat(Sql.next(linked, "orders")).isEqualTo(1);

            assertInUse(other);
            assertThat(open.isValid(30)).isTrue();
        }
    }

    @Test
    void aDirectoryWhoseLockFileWasDeletedIsStillInUse() throws Exception {
        NodeAddress other = NodeAddress.create("embedded", clusters.newDirectory());
        try (Connection open = embedded(other.data())) {
            Files.delete(other.data().resolve("lock"));

            assertInUse(other);
            assertThat(open.isValid(30)).isTrue();
        }
    }

    private static Connection embedded(Path data) throws SQLException {
        return DriverManager.getConnection("jdbc:nextval:embedded:" + data);
    }

    private Path link(Path target) throws IOException {
        return Files.createSymbolicLink(clusters.newDirectory().resolve("link"), target);
    }

    private void assertInUse(NodeAddress secondJvm) {
        Refusal refusal = clusters.launchInVain(secondJvm, secondJvm.arguments());
        assertThat(refusal.errors()).contains("is in use by another node").doesNotContain("lost");
        assertThat(refusal.exitCode()).isEqualTo(StartupException.EXIT_DATA);
    }
}

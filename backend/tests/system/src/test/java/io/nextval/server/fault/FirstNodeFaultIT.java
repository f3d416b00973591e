package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Alone;
import io.nextval.testkit.Clusters;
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
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The first node of a grown cluster still has the settings of a single node. */
@Timeout(300)
@Tag("thorough")
class FirstNodeFaultIT {
    private static final int BAD_DATA = 3;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    @Alone // the notices must arrive within the seconds in which the node listens
    void neverServesBesideTheClusterFromAnEmptyDirectoryOrAnOldCopy() throws Exception {
        TestCluster cluster = clusters.start(1, Clusters.SHIPPED_TIMING);
        NodeProcess n1 = cluster.node("n1");
        Path data = n1.address().data();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        Path copy = n1.copyOfData(clusters.newDirectory().resolve("copy"));
        Path other = n1.copyOfData(clusters.newDirectory().resolve("copy"));
        List<NodeProcess> joined =
                Stream.of("n2", "n3")
                        .map(id -> cluster.join(NodeAddress.create(id, clusters.newDirectory())))
                        .toList();
        cluster.awaitMembers(3);
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(2);
        n1.kill();
        Path original = Files.move(data, data.resolveSibling("original"));

        assertExitsWithoutServing(n1, "lists node n1 as a member of cluster");
        assertThat(data.resolve("node.properties"))
                .as("it can join with this directory")
                .doesNotExist();

        replace(data, copy);
        assertExitsWithoutServing(n1, "holds stale data of node n1");

        // While no other node runs, the copy cannot be distinguished from the original.
        joined.forEach(NodeProcess::pause);
        replace(data, other);
        n1.start();
        cluster.awaitAnswering(n1);
        joined.get(1).resume();
        assertThat(n1.awaitExit(LIMIT)).isEqualTo(BAD_DATA);
        joined.get(0).resume();

        replace(data, original);
        cluster.restart(n1);
        assertThat(Sql.next(cluster.url(List.of(n1)), "orders")).isEqualTo(3);
    }

    /** The manual recommends another name for the node into which a backup is restored. */
    @Test
    @Tag("nightly")
    void aRemainingNodeOfALostClusterStopsANewNodeOnlyUnderAnOldName() throws Exception {
        TestCluster lost = clusters.start(3, Clusters.SHIPPED_TIMING);
        NodeAddress old = lost.node("n1").address();
        lost.node("n1").kill();
        lost.node("n3").kill();

        NodeAddress same = old.withData(clusters.newDirectory().resolve("n1"));
        NodeProcess stopped = clusters.launch(same, same.arguments(), Clusters.SHIPPED_TIMING);
        assertThat(stopped.awaitExit(LIMIT)).isEqualTo(BAD_DATA);
        assertThat(stopped.errors()).contains("If that cluster is abandoned, stop its nodes");

        NodeAddress other =
                NodeAddress.create("restored", clusters.newDirectory())
                        .withRaftPort(old.raftPort());
        NodeProcess restored = clusters.launch(other, other.arguments(), Clusters.SHIPPED_TIMING);
        lost.awaitAnswering(restored);
        String url = "jdbc:nextval://" + other.client();
        Sql.execute(url, "CREATE SEQUENCE orders");
        assertThat(Sql.next(url, "orders")).isEqualTo(1);
    }

    private void replace(Path data, Path by) throws IOException {
        Files.move(data, clusters.newDirectory().resolve("discarded"));
        Files.move(by, data);
    }

    /** The client creates the sequence unless it exists, and draws, as often as it can. */
    private static void assertExitsWithoutServing(NodeProcess node, String why) {
        String url = "jdbc:nextval://" + node.address().client() + "/public";
        List<Long> issued = new ArrayList<>();
        node.start();
        await("the node exits or serves")
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(
                        () -> {
                            if (node.alive()) {
                                try (Connection connection =
                                                DriverManager.getConnection(
                                                        url + "?loginTimeout=1&retryTimeout=1000");
                                        Statement statement = connection.createStatement()) {
                                    statement.execute("CREATE SEQUENCE IF NOT EXISTS orders");
                                    issued.add(Sql.next(url, "orders"));
                                }
                            }
                            return true;
                        });
        assertThat(issued).isEmpty();
        assertThat(node.awaitExit(LIMIT)).isEqualTo(BAD_DATA);
        assertThat(node.errors()).contains(why, "ALTER CLUSTER REMOVE NODE n1", " --join 127.");
    }
}

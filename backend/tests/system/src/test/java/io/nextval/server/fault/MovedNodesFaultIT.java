package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Nodes that come back at other addresses are the same members of the same cluster. */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
class MovedNodesFaultIT {
    private static final int KILL_NINE = 137;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    /**
     * The others learn the address from the catalog. Then n1 is killed, so the quorum needs the
     * moved node.
     */
    @Test
    void aMovedNodeCountsTowardsTheQuorum() throws SQLException {
        TestCluster cluster = clusters.start(3);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        List<NodeAddress> places = addresses(cluster);
        assertThat(cluster.nodes().get(2).kill()).isEqualTo(KILL_NINE);
        places.set(2, places.get(2).withRaftPort(FreePorts.next()));

        NodeProcess moved = clusters.launch(places.get(2), places.get(2).arguments(places));

        cluster.awaitAnswering(moved);
        assertThat(Sql.next(cluster.url(List.of(moved)), "orders")).isEqualTo(2);
        awaitKnown(cluster.nodes().get(1), places.get(2));
        assertThat(cluster.nodes().get(0).kill()).isEqualTo(KILL_NINE);
        assertThat(Sql.next(cluster.url(List.of(moved)), "orders")).isEqualTo(3);
    }

    /**
     * The last node to start has the old addresses of the others, which have already reconnected.
     */
    @Test
    void staleAddressesOfOneNodeDoNotDisconnectTheOthers() throws SQLException {
        TestCluster cluster = clusters.start(3);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        cluster.nodes().forEach(MovedNodesFaultIT::awaitSavedCatalog);
        assertThat(cluster.killAll()).containsOnly(KILL_NINE);
        List<NodeAddress> places = addresses(cluster);
        places.replaceAll(place -> place.withRaftPort(FreePorts.next()));
        List<NodeProcess> met =
                places.subList(0, 2).stream()
                        .map(place -> clusters.launch(place, place.arguments(places)))
                        .toList();
        met.forEach(cluster::awaitAnswering);

        NodeProcess last = clusters.launch(places.get(2), places.get(2).arguments(places));

        cluster.awaitAnswering(last);
        assertThat(last.kill()).isEqualTo(KILL_NINE);
        assertThat(Sql.next(cluster.url(met), "orders")).isEqualTo(2);
    }

    /**
     * The nodes have connected at their new addresses, but their snapshots still have the old ones.
     */
    @Test
    void nodesThatWereKilledRightAfterTheyMovedFindEachOtherAgain() throws SQLException {
        TestCluster cluster = clusters.start(3);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        cluster.nodes().forEach(MovedNodesFaultIT::awaitSavedCatalog);
        assertThat(cluster.killAll()).containsOnly(KILL_NINE);
        List<NodeAddress> places = addresses(cluster);
        places.replaceAll(place -> place.withRaftPort(FreePorts.next()));
        List<NodeProcess> moved =
                places.stream().map(p -> clusters.launch(p, p.arguments(places))).toList();
        moved.forEach(cluster::awaitAnswering);
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(2);
        assertThat(cluster.killTogether(moved)).containsOnly(KILL_NINE);

        places.stream()
                .map(place -> clusters.launch(place, place.arguments()))
                .toList()
                .forEach(cluster::awaitAnswering);

        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(3);
    }

    /** A moved node answers clients before the catalog has told the others its address. */
    private static void awaitKnown(NodeProcess node, NodeAddress moved) {
        Path identity = node.address().data().resolve("node.properties");
        await(node.id() + " knows where " + moved.id() + " is")
                .atMost(LIMIT)
                .until(() -> Files.readString(identity).contains(":" + moved.raftPort()));
    }

    private static void awaitSavedCatalog(NodeProcess node) {
        await(node.id() + " has saved its catalog")
                .atMost(LIMIT)
                .until(() -> node.log().contains("group 0: saved snapshot"));
    }

    private static List<NodeAddress> addresses(TestCluster cluster) {
        return new ArrayList<>(cluster.nodes().stream().map(NodeProcess::address).toList());
    }
}

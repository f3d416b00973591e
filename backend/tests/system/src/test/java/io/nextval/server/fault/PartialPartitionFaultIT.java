package io.nextval.server.fault;

import static io.nextval.timeouts.Timeouts.awaitWithin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.soak.testbed.Equipment;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.Link;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Every group keeps its quorum, but some nodes cannot reach each other. */
@Timeout(240)
@Tag("thorough")
class PartialPartitionFaultIT {
    /** The partition is permanent, so a call must succeed without waiting for it to heal. */
    private static final String PATIENCE = "?retryTimeout=20000";

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void aStatementAboutSeveralGroupsCompletesAcrossABridge() throws SQLException {
        try (Testbed bed = new Testbed(clusters, 3, Equipment.NONE)) {
            bed.start();
            TestCluster cluster = bed.cluster();
            List<String> names = IntStream.range(0, 12).mapToObj(i -> "s" + i).toList();
            for (String name : names) {
                Sql.execute(cluster.url(), "CREATE SEQUENCE " + name);
            }
            assertThat(names.stream().map(cluster::groupOf)).contains(1, 2, 3);
            cluster.awaitLeadersWhereTheyBelong();
            NodeProcess catalog = cluster.leaderOf(0);
            NodeProcess leader = cluster.leaderOf(1);

            block(bed.network().link(catalog, leader), bed.network().link(leader, catalog));
            Sql.execute(cluster.url() + PATIENCE, "DROP SEQUENCE " + String.join(", ", names));

            for (String name : names) {
                assertThat(
                                Sql.failure(cluster.url(), "SELECT nextval('" + name + "')")
                                        .getSQLState())
                        .isEqualTo("42P01");
            }
        }
    }

    /** Such a leader never hears of its successor, so Ratis reports each transfer as failed. */
    @Test
    @Tag("nightly")
    void aLeaderThatNoNodeCanConnectToHandsAllItsGroupsToTheOnlyNodeItReaches() {
        try (Testbed bed = new Testbed(clusters, 3, Equipment.NONE)) {
            bed.start();
            TestCluster cluster = bed.cluster();
            cluster.awaitLeadersWhereTheyBelong();
            NodeProcess leader = cluster.leaderOf(0);
            NodeProcess reached = cluster.leaderOf(1);
            NodeProcess other = cluster.leaderOf(2);

            block(
                    bed.network().link(reached, leader),
                    bed.network().link(other, leader),
                    bed.network().link(leader, other));

            awaitWithin(Duration.ofSeconds(15), "both of its groups have moved")
                    .until(
                            () ->
                                    Stream.of(0, 3)
                                            .allMatch(
                                                    group ->
                                                            cluster.findLeader(group)
                                                                    .filter(
                                                                            node ->
                                                                                    !node.equals(
                                                                                            leader))
                                                                    .isPresent()));
        }
    }

    /** The bridge hears the leader and so refuses its vote, until the leader steps down. */
    @Test
    @Tag("nightly")
    void aLeaderWithAHungDiskStepsDownThoughItReachesOnlyOneVoter() throws SQLException {
        assumeTrue(FaultyMachine.isPossible(), "needs Linux and a C compiler");
        try (Testbed bed = new Testbed(clusters, 3, Equipment.C_COMPILER)) {
            bed.start();
            TestCluster cluster = bed.cluster();
            Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
            cluster.awaitLeadersWhereTheyBelong();
            NodeProcess sick = cluster.leaderOf(cluster.groupOf("orders"));
            NodeProcess cutOff =
                    cluster.nodes().stream().filter(n -> !n.equals(sick)).findFirst().orElseThrow();
            assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);

            block(bed.network().link(sick, cutOff), bed.network().link(cutOff, sick));
            bed.machine(sick).disk(FaultyMachine.Disk.HUNG);

            assertThat(Sql.next(cluster.url() + "?retryTimeout=10000", "orders")).isEqualTo(2);
            assertThat(bed.machine(sick).diskHits()).isPositive();
        }
    }

    /** The leaving node never learns that the other group has removed it. */
    @Test
    @Tag("nightly")
    void theOnlyVoterLeavesOverASlowLink() throws SQLException {
        try (Testbed bed = new Testbed(clusters, 1, Equipment.NONE)) {
            bed.start();
            NodeProcess first = bed.cluster().nodes().get(0);
            Sql.execute(bed.url(), "CREATE SEQUENCE orders");
            NodeProcess second = bed.startJoining(bed.vacancies().get(0));
            bed.awaitWhole();
            for (Link link :
                    List.of(bed.network().link(first, second), bed.network().link(second, first))) {
                link.requests().addDelay(Duration.ofMillis(160));
                link.replies().addDelay(Duration.ofMillis(160));
            }

            Sql.execute(
                    bed.url() + "?retryTimeout=40000", "ALTER CLUSTER REMOVE NODE " + first.id());

            assertThat(first.awaitExit(Duration.ofSeconds(30))).isZero();
            assertThat(Sql.next(bed.url(), "orders")).isEqualTo(1);
        }
    }

    private static void block(Link... links) {
        for (Link link : links) {
            link.requests().block();
            link.replies().block();
        }
    }
}

package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.harness.Clusters;
import io.nextval.server.harness.Link;
import io.nextval.server.harness.NodeProcess;
import io.nextval.server.harness.Sql;
import io.nextval.server.harness.TestCluster;
import io.nextval.server.soak.testbed.Equipment;
import io.nextval.server.soak.testbed.Testbed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/** Every group keeps its quorum, but the catalog's leader cannot reach the leader of a group. */
@Timeout(240)
@Tag("thorough")
class PartialPartitionFaultIT {
    /** Far less than the partition lasts, which is for ever. */
    private static final String PATIENCE = "?retryTimeout=20000";

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void aStatementAboutSeveralGroupsCompletesAcrossABridge() throws SQLException {
        dropAcross(true);
    }

    @Test
    void itAlsoCompletesWhenNoNodeCanConnectToALeader() throws SQLException {
        dropAcross(false);
    }

    private void dropAcross(boolean bridge) throws SQLException {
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
            NodeProcess third = cluster.leaderOf(2);
            Link other =
                    bridge
                            ? bed.network().link(leader, catalog)
                            : bed.network().link(third, leader);

            for (Link link : List.of(bed.network().link(catalog, leader), other)) {
                link.requests().block();
                link.replies().block();
            }
            Sql.execute(cluster.url() + PATIENCE, "DROP SEQUENCE " + String.join(", ", names));

            for (String name : names) {
                assertThat(
                                Sql.failure(cluster.url(), "SELECT nextval('" + name + "')")
                                        .getSQLState())
                        .isEqualTo("42P01");
            }
        }
    }
}

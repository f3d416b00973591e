package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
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

/** Follows "The leader zone" in {@code docs/operate/scaling.md}, with two near nodes. */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
class LeaderZoneFaultIT {
    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void aNearNodeLeadsWhileTheOtherRestarts() throws SQLException {
        TestCluster cluster = clusters.prepare(3);
        NodeProcess far = cluster.nodes().get(1);
        for (NodeProcess node : cluster.nodes()) {
            node.startBy(List.of("env", "NEXTVAL_ZONE=" + (node.equals(far) ? "west" : "east")));
        }
        cluster.restartAll();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        Sql.execute(cluster.url(), "ALTER CLUSTER SET LEADER ZONE 'east'");
        int group = cluster.groupOf("orders");

        for (int round = 1; round <= 4; round++) {
            NodeProcess leader = awaitLeader(cluster, group, List.of(far));
            boolean isOrderly = round % 2 == 1;
            int logged = far.log().length();
            var unused = isOrderly ? leader.terminate() : leader.kill();

            awaitLeader(cluster, group, List.of(far, leader));
            assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(round);
            if (isOrderly) {
                assertThat(far.log().substring(logged))
                        .contains("group " + group + ": ")
                        .doesNotContain("group " + group + ": " + far.id() + " is the leader");
            }
            cluster.restart(leader);
        }
    }

    private static NodeProcess awaitLeader(TestCluster cluster, int group, List<NodeProcess> not) {
        return await().atMost(Duration.ofSeconds(30))
                .until(
                        () -> cluster.findLeader(group).filter(node -> !not.contains(node)),
                        leader -> leader.isPresent())
                .orElseThrow();
    }
}

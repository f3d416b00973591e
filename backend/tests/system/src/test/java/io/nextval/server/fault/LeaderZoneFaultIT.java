package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.health.Timing;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Follows "The leader zone" in {@code docs/operate/scaling.md}, with two near nodes. */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
class LeaderZoneFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int GROUPS = 3;

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void aNearNodeLeadsWhileTheOtherRestarts() throws SQLException {
        TestCluster cluster = clusters.prepare(3);
        NodeProcess far = cluster.nodes().get(1);
        for (NodeProcess node : cluster.nodes()) {
            node.startBy(List.of("env", "NEXTVAL_ZONE=" + (node.equals(far) ? "west" : "east")));
        }
        Set<NodeProcess> near = Set.of(cluster.nodes().get(0), cluster.nodes().get(2));
        cluster.restartAll();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        Sql.execute(cluster.url(), "ALTER CLUSTER SET LEADER ZONE 'east'");
        int group = cluster.groupOf("orders");

        for (int round = 1; round <= 4; round++) {
            // A node that has just started takes no group. Once it leads one, it takes others too.
            await().atMost(LIMIT).until(() -> leaders(cluster).equals(near));
            NodeProcess leader = awaitSettledLeader(cluster, group, far);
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

    private static Set<NodeProcess> leaders(TestCluster cluster) {
        return IntStream.rangeClosed(0, GROUPS)
                .mapToObj(cluster::findLeader)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    /** Just after a transfer, the new leader may not know yet that the other near node is ready. */
    private static NodeProcess awaitSettledLeader(TestCluster cluster, int group, NodeProcess far) {
        AtomicReference<NodeProcess> previous = new AtomicReference<>();
        return await().atMost(LIMIT)
                .during(Duration.ofNanos(Timing.PATIENCE))
                .until(
                        () -> cluster.findLeader(group).orElse(far),
                        leader -> leader.equals(previous.getAndSet(leader)) && !leader.equals(far));
    }

    private static NodeProcess awaitLeader(TestCluster cluster, int group, List<NodeProcess> not) {
        return await().atMost(LIMIT)
                .until(
                        () -> cluster.findLeader(group).filter(node -> !not.contains(node)),
                        leader -> leader.isPresent())
                .orElseThrow();
    }
}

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
import java.util.regex.Pattern;

/** A node takes periodic snapshots of its groups, however short their logs are. */
@Timeout(180)
@Tag("thorough")
class TimedSnapshotFaultIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void takesPeriodicSnapshotsAndRecoversFromThemAfterAKill() throws SQLException {
        TestCluster cluster = clusters.start(1, "-Dnextval.raft.snapshotPeriodMillis=500");
        NodeProcess node = cluster.nodes().get(0);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        int group = cluster.groupOf("orders");
        for (int value = 1; value <= 3; value++) {
            long before = snapshots(node, group);
            assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(value);
            await("a snapshot after value " + value)
                    .atMost(PATIENCE)
                    .until(() -> snapshots(node, group) > before);
        }

        assertThat(node.kill()).isEqualTo(137);
        cluster.restart(node);

        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(4);
    }

    @Test
    void snapshotsOnlyTheCatalogSoonAfterItsStart() throws SQLException {
        TestCluster cluster = clusters.start(1);
        NodeProcess node = cluster.nodes().get(0);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");

        await("a snapshot of the catalog").atMost(PATIENCE).until(() -> snapshots(node, 0) > 0);

        assertThat(snapshots(node, cluster.groupOf("orders"))).isZero();
    }

    private static long snapshots(NodeProcess node, int group) {
        return Pattern.compile("group " + group + ": saved snapshot at log index")
                .matcher(node.log())
                .results()
                .count();
    }
}

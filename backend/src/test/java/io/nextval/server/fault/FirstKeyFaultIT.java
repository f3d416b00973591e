package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;

/** A group's first idempotency key or database needs only a quorum, except during an upgrade. */
@Timeout(180)
@Tag("thorough")
class FirstKeyFaultIT {
    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void isAcceptedWhileANodeIsDown() throws Exception {
        TestCluster cluster = clusters.start(3);
        String url = cluster.url();
        Sql.execute(url, "CREATE SEQUENCE orders");
        long before =
                TestCluster.onceAllAreSeen(
                        () -> {
                            Sql.execute(url, "SELECT advance('orders', 100)");
                            return Sql.next(url, "orders");
                        });
        // After a restart, only the log shows what the third node supports.
        cluster.killAll();
        List<NodeProcess> quorum = cluster.nodes().subList(0, 2);
        quorum.forEach(NodeProcess::start);
        quorum.forEach(cluster::awaitAnswering);

        Sql.execute(url, "SELECT number_for('orders', 'order 1')");
        Sql.execute(url, "SELECT number_for('orders', 'order 1')");
        Sql.execute(url, "FOR DATABASE 'shop' USE SEQUENCE orders");

        assertThat(Sql.next(url, "orders")).isEqualTo(before + 2);
    }
}

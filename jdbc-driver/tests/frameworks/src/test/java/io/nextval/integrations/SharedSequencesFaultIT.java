package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Optional;

/** The cluster cannot protect sequences while a node runs a release without that feature. */
@Timeout(240)
@Tag("nightly")
final class SharedSequencesFaultIT {
    @RegisterExtension static final Postgres POSTGRES = new Postgres("shared_fault");
    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void sequencesAreProtectedOnceAllNodesSupportIt() throws Exception {
        Optional<Distribution> released = Distribution.firstRelease();
        assumeTrue(released.isPresent(), "no released version in -Dnextval.released");
        TestCluster cluster = clusters.prepare(3);
        cluster.nodes().forEach(node -> cluster.install(released.get(), node));
        cluster.restartAll();
        upgrade(cluster, cluster.node("n1"));
        upgrade(cluster, cluster.node("n2"));
        String hosts = cluster.url().replace("jdbc:nextval://", "").replace("/public", "");
        String url = POSTGRES.wrappedUrl(hosts, "orders");
        Sql.execute(url, "CREATE SEQUENCE orders");
        assertThat(Sql.numbers(url, "SELECT nextval('orders')")).containsExactly(1L);
        assertThatThrownBy(() -> Sql.execute(url, "DROP SEQUENCE orders"))
                .hasFieldOrPropertyWithValue("SQLState", "0AX00")
                .hasMessageContaining("cannot check whether it has issued numbers");
        assertThat(Sql.numbers(url, "SELECT nextval('orders')")).containsExactly(2L);

        upgrade(cluster, cluster.node("n3"));
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            url, "CREATE SEQUENCE IF NOT EXISTS orders", "DROP SEQUENCE orders");
                    return true;
                });
        assertThat(Sql.numbers(url, "SELECT nextval('orders')"))
                .as("the DROP was skipped")
                .containsExactly(3L);
    }

    private static void upgrade(TestCluster cluster, NodeProcess node) {
        node.terminate();
        cluster.install(Distribution.find(), node);
        cluster.restart(node);
        cluster.awaitLeaders();
    }
}

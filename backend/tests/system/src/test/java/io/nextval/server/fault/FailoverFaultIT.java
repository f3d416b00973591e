package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Alone;
import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.SteadyCaller;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** When leadership passes to another node, and when it must not. */
@Timeout(180)
@Tag("thorough")
@Tag("nightly")
class FailoverFaultIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A transfer takes much less on an idle machine. */
    private static final Duration HAND_OVER_MAX = Duration.ofMillis(1_500);

    @RegisterExtension final ClusterPool pool = new ClusterPool();

    /**
     * They need not wait for the election timeout, because the dead leader's port refuses
     * connections.
     */
    @Test
    void theOthersElectAtOnceWhenTheLeadersProcessHasEnded() throws SQLException {
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        cluster.awaitLeadersWhereTheyBelong();
        NodeProcess leader = cluster.leaderOf(cluster.groupOf("orders"));

        leader.kill();

        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(2);
        assertThat(others(cluster, leader))
                .anySatisfy(
                        node ->
                                assertThat(node.errors())
                                        .contains(
                                                leader.id() + " has exited; starting an election"));
    }

    /** A rolling restart: each node transfers its leaderships before it stops. */
    @Test
    @Alone
    void callersWaitOnlyForAMomentWhenNodesAreToldToStop() throws SQLException {
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        cluster.awaitLeadersWhereTheyBelong();
        try (SteadyCaller caller = new SteadyCaller(cluster.url(), "orders")) {
            for (NodeProcess node : cluster.nodes()) {
                caller.awaitAnswers(100);
                caller.forgetWaits();

                assertThat(node.terminate()).isZero();
                caller.awaitAnswers(100);

                assertThat(caller.longestWait()).as(node.id()).isLessThan(HAND_OVER_MAX);
                cluster.restart(node);
            }
        }
    }

    /** The follower also sees the leader's connection close, but the leader is alive. */
    @Test
    void aPausedAndDisconnectedFollowerDoesNotDisturbTheLeader() throws SQLException {
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        int group = cluster.groupOf("orders");
        cluster.awaitLeadersWhereTheyBelong();
        NodeProcess leader = cluster.leaderOf(group);
        NodeProcess follower = others(cluster, leader).get(0);

        follower.pause();
        await("the leader gives the follower up")
                .atMost(PATIENCE)
                .until(
                        () ->
                                leader.errors()
                                        .contains(
                                                "closing the connection to "
                                                        + follower.id()
                                                        + ": no answer within"));
        assertThat(Sql.next(cluster.url(List.of(leader)), "orders")).isEqualTo(1);
        String before = leader.errors();
        follower.resume();

        // A read at the follower shows that it has rejoined the group.
        assertThat(lastValue(cluster.url(List.of(follower)))).isEqualTo(1);
        assertThat(leader.errors().substring(before.length()))
                .doesNotContain("group " + group + ": not leading");
        assertThat(follower.errors()).doesNotContain("starting an election");
    }

    private static long lastValue(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT last_value FROM orders")) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }

    private static List<NodeProcess> others(TestCluster cluster, NodeProcess than) {
        return cluster.nodes().stream().filter(node -> !node.equals(than)).toList();
    }
}

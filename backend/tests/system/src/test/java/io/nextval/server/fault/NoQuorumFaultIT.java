package io.nextval.server.fault;

import static io.nextval.timeouts.Timeouts.awaitWithin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Alone;
import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Health;
import io.nextval.testkit.NextvalScript;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.wire.GroupInfo;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * With two of three nodes dead, calls fail in time with a clear error. Service resumes when one
 * returns.
 */
@Timeout(300)
@Tag("thorough")
class NoQuorumFaultIT {
    private static final Duration RETRY = Duration.ofSeconds(4);

    /** The duration of a call that ignores its retry timeout. */
    private static final Duration UNLIMITED = Duration.ofSeconds(60);

    /** A leader without a quorum steps down after 4 seconds. */
    private static final Duration PAST_STEPPING_DOWN = Duration.ofSeconds(12);

    private static final String SET = "SELECT SETVAL('orders', 100)";
    private static final String ALTER = "ALTER SEQUENCE orders MAXVALUE 1000";

    @RegisterExtension final Clusters clusters = new Clusters();
    @RegisterExtension final ClusterPool pool = new ClusterPool();

    @Test
    @Alone
    @Tag("nightly")
    void callersGetNv001WithinTheRetryTimeoutAndNoValueIsHandedOutTwiceAfterwards()
            throws Exception {
        TestCluster cluster = pool.lease();
        String url = cluster.url() + "?retryTimeout=" + RETRY.toMillis();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        NodeProcess first = cluster.nodes().get(0);
        NodeProcess second = cluster.nodes().get(1);
        NodeProcess third = cluster.nodes().get(2);
        awaitReady(third);
        cluster.awaitLeadersWhereTheyBelong(); // a group has no leader during a transfer
        assertThat(status(cluster)).contains("group").contains("exit code 0");
        assertThat(first.kill()).isEqualTo(137);
        assertThat(second.kill()).isEqualTo(137);
        assertKnowsThatItIsAlone(third);
        assertThat(status(cluster))
                .contains("action needed: node n1 does not answer; node n2 does not answer;")
                .contains("the catalog has no leader", "group 1 has no leader", "exit code 1");

        long begin = System.nanoTime();
        SQLException refused = Sql.failure(url, "SELECT NEXTVAL('orders')");
        Duration taken = Duration.ofNanos(System.nanoTime() - begin);

        assertThat(refused.getSQLState()).isEqualTo("NV001");
        assertThat(refused.getMessage()).contains("within " + RETRY.toMillis() + " ms");
        assertThat(taken).isLessThan(UNLIMITED);

        cluster.restart(first);
        assertThat(Sql.next(cluster.url(), "orders")).isBetween(2L, 3L);
        awaitReady(third);
        awaitReady(first);
    }

    private String status(TestCluster cluster) throws IOException, InterruptedException {
        String line = "nextval status '" + cluster.url() + "'; echo exit code $?";
        return NextvalScript.create(clusters.newDirectory(), cluster.nodes().get(0).address())
                .output("status", line);
    }

    private static void awaitReady(NodeProcess node) {
        await(node.id() + " is ready")
                .atMost(UNLIMITED)
                .untilAsserted(
                        () ->
                                assertThat(Health.of(node))
                                        .returns("ready\n", Health::text)
                                        .returns(200, Health::status));
    }

    /** The node soon reports that it is not ready, does so quickly, and names no leader. */
    private static void assertKnowsThatItIsAlone(NodeProcess node) {
        awaitWithin(Duration.ofSeconds(5), "not ready")
                .untilAsserted(
                        () ->
                                assertThat(Health.of(node))
                                        .returns(503, Health::status)
                                        .extracting(Health::text, STRING)
                                        .contains("the catalog", "group 1", "group 2", "group 3"));
        assertThat(Health.of(node).taken()).isLessThan(Duration.ofSeconds(2));
        awaitWithin(Duration.ofSeconds(10), "no leader is named")
                .untilAsserted(
                        () ->
                                assertThat(TestCluster.topology(node).orElseThrow().groups())
                                        .extracting(GroupInfo::leaderNodeId)
                                        .containsOnly(""));
    }

    /** The entries are in its log, and are committed if it leads again with a majority. */
    @Test
    void entriesAppendedBeforeTheLeaderSteppedDownHaveAnUnknownOutcome() throws Exception {
        // With the default of two entries in flight, a third request is not appended and fails
        // definitely. With many, the driver's retries would keep the leader from checking its
        // quorum.
        TestCluster cluster = clusters.start(3, "-Dnextval.raft.inFlight=4");
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        cluster.awaitLeadersWhereTheyBelong();
        int group = cluster.groupOf("orders");
        NodeProcess leader = cluster.leaderOf(group);
        List<NodeProcess> followers =
                cluster.nodes().stream().filter(node -> !node.equals(leader)).toList();
        String url = cluster.url() + "?retryTimeout=" + PAST_STEPPING_DOWN.toMillis();

        try (Connection keepsTheDriverRegistered = DriverManager.getConnection(url)) {
            // Run both once, so that the leader need not compile them before it steps down.
            Sql.execute(url, SET);
            Sql.execute(url, ALTER);
            assertThat(Sql.next(url, "orders")).isEqualTo(101);
            cluster.killTogether(followers);
            CompletableFuture<SQLException> setval = failure(url, SET);
            CompletableFuture<SQLException> command = failure(url, ALTER);
            SQLException number = Sql.failure(url, "SELECT NEXTVAL('orders')");

            assertThat(leader.errors()).contains("group " + group + ": not leading any more");
            assertThat(number.getMessage()).contains("outcome unknown");
            assertThat(number.getSQLState()).isEqualTo("NV001");
            assertThat(setval.get().getSQLState()).isEqualTo("08007");
            assertThat(command.get().getSQLState()).isEqualTo("08007");
            assertThat(keepsTheDriverRegistered.isValid(10)).isTrue();
        }

        followers.forEach(NodeProcess::start);
        followers.forEach(cluster::awaitAnswering);
        assertThat(Sql.next(cluster.url(), "orders")).isBetween(101L, 103L);
    }

    /** Each call needs a thread at once, because the leader appends only until it steps down. */
    private static CompletableFuture<SQLException> failure(String url, String sql) {
        return CompletableFuture.supplyAsync(
                () -> Sql.failure(url, sql), call -> new Thread(call).start());
    }
}

package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/** Keys keep their numbers across node failures, and the numbers have no gaps. */
@Timeout(400)
@Tag("thorough")
class KeysFaultIT {
    private static final int CALLERS = 8;
    private static final int KILLS = 2;
    private static final int KEYS = Size.of(50, 200);

    @RegisterExtension final Clusters clusters = new Clusters();
    @RegisterExtension final ClusterPool pool = new ClusterPool();

    /** Two callers request each key, twice each. */
    @Test
    void noNumberIsMissingOrDuplicatedWhenLeadersAreKilledWhileCallersRetry() throws Exception {
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE bills");
        try (Connection connection = DriverManager.getConnection(cluster.url())) {
            assertThat(number(connection, "order 0"))
                    .isEqualTo(1); // all nodes are up and confirm the feature
        }
        ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
        try {
            Map<String, Long> numbers = new HashMap<>();
            for (int kill = 0; kill < KILLS; kill++) {
                cluster.awaitLeadersWhereTheyBelong();
                NodeProcess leader = cluster.leaderOf(cluster.groupOf("bills"));
                CountDownLatch underWay = new CountDownLatch(KEYS);
                List<Future<Map<String, Long>>> callers = new ArrayList<>();
                for (int i = kill * CALLERS; i < (kill + 1) * CALLERS; i++) {
                    int first = i / 2 * KEYS;
                    callers.add(
                            threads.submit(() -> ask(cluster.url(), first, underWay::countDown)));
                }
                underWay.await();
                leader.kill();
                for (Future<Map<String, Long>> caller : callers) {
                    caller.get().forEach((key, no) -> same(key, no, numbers.putIfAbsent(key, no)));
                }
                cluster.restart(leader);
            }
            assertThat(numbers.values())
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.rangeClosed(1, (long) KILLS * CALLERS / 2 * KEYS)
                                    .boxed()
                                    .toList());
            cluster.killAll();
            cluster.restartAll();
            assertThat(ask(cluster.url(), 0, () -> {}))
                    .allSatisfy((k, n) -> same(k, n, requireNonNull(numbers.get(k))));
        } finally {
            threads.shutdownNow();
        }
    }

    private static void same(String key, long number, Long before) {
        assertThat(before == null || before == number).as("%s: %s", key, number).isTrue();
    }

    private static Map<String, Long> ask(String url, int first, Runnable answered)
            throws SQLException {
        Map<String, Long> numbers = new HashMap<>();
        for (int round = 0; round < 2; round++) {
            try (Connection connection = DriverManager.getConnection(url)) {
                for (int i = first; i < first + KEYS; i++) {
                    String key = "order " + i;
                    long number = number(connection, key);
                    answered.run();
                    same(key, number, numbers.putIfAbsent(key, number));
                }
            }
        }
        return numbers;
    }

    private static long number(Connection connection, String key) throws SQLException {
        try (PreparedStatement ask = connection.prepareStatement("SELECT number_for('bills', ?)")) {
            ask.setString(1, key);
            try (ResultSet row = ask.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }
}

package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;

/**
 * A cluster with many sequences: how quickly those are created in JDBC batches, and when the first
 * number comes after all nodes were killed. All nodes share this machine, so one node alone shows
 * how long each takes on a machine of its own.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class ManySequencesBench {
    private static final int IN_BATCH = 1_000;

    @RegisterExtension final Clusters clusters = new Clusters();

    @ParameterizedTest
    @CsvSource({"3, 100000", "1, 100000", "3, 1000000", "1, 1000000"})
    void createsThemAndIsBackAfterAKill(int nodes, int sequences) throws SQLException {
        TestCluster cluster = clusters.start(nodes, Distribution.find().shippedOptions());
        long begin = System.nanoTime();
        try (Connection connection = DriverManager.getConnection(cluster.url());
                Statement statement = connection.createStatement()) {
            for (int i = 1; i <= sequences; i++) {
                statement.addBatch("CREATE SEQUENCE s" + i);
                if (i % IN_BATCH == 0) {
                    assertThat(statement.executeBatch()).hasSize(IN_BATCH);
                }
            }
        }
        double seconds = secondsSince(begin);
        System.out.printf(
                "%d nodes, %,d sequences: %,.0f created a second%n",
                nodes, sequences, sequences / seconds);
        for (int next = 1; next <= 3; next++) {
            cluster.killAll();
            begin = System.nanoTime();
            cluster.restartAll();
            assertThat(Sql.next(cluster.url(), "s" + sequences)).isEqualTo(next);
            System.out.printf("first number %.1f s after a kill%n", secondsSince(begin));
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}

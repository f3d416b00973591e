package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Draws from 1,000 series of one sequence and from 1,000 sequences, with 64 callers on three nodes.
 * The cases take turns on one cluster, and each call picks its series or sequence at random.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class SeriesRateBench {
    private static final int TENANTS = 1_000;
    private static final int CALLERS = 64;
    private static final int TURNS = Integer.getInteger("bench.turns", 5);
    private static final Duration TURN =
            Duration.ofSeconds(Integer.getInteger("bench.seconds", 10));

    private static final List<Case> CASES =
            List.of(
                    new Case(
                            "1,000 sequences, nextval",
                            "SELECT nextval(?)",
                            "SELECT sum(last_value) FROM nextval.sequences WHERE name LIKE 'tenant%'"),
                    new Case(
                            "1,000 series, nextval",
                            "SELECT nextval('numbers', series => ?)",
                            "SELECT sum(last_value) FROM nextval.series WHERE sequence_name = 'numbers'"),
                    new Case(
                            "1,000 series per year, nextcode",
                            "SELECT nextcode('codes', series => ?)",
                            "SELECT sum(last_value) FROM nextval.series WHERE sequence_name = 'codes'"));

    @RegisterExtension final Clusters clusters = new Clusters();

    /** A statement that draws for a tenant, and a query for how many numbers it has issued. */
    private record Case(String name, String draw, String issued) {}

    @Test
    void seriesBesideSequences() throws Exception {
        TestCluster cluster = clusters.start(3, Distribution.find().shippedOptions());
        String url = cluster.url();
        create(url);
        cluster.awaitLeadersWhereTheyBelong();
        long[] calls = new long[CASES.size()];
        double[][] rates = new double[CASES.size()][1 + TURNS];
        for (int turn = 0; turn <= TURNS; turn++) { // turn 0 warms up
            for (int i = 0; i < CASES.size(); i++) {
                long begin = System.nanoTime();
                long made =
                        new Callers(CALLERS, TENANTS, CASES.get(i).draw())
                                .run(() -> DriverManager.getConnection(url), TURN);
                rates[i][turn] = made * 1e9 / (System.nanoTime() - begin);
                calls[i] += made;
            }
        }
        System.out.println("| case | calls a second, median | least | most |");
        for (int i = 0; i < CASES.size(); i++) {
            assertThat(Sql.rows(url, CASES.get(i).issued()))
                    .containsExactly(Long.toString(calls[i]));
            double[] sorted = Arrays.stream(rates[i]).skip(1).sorted().toArray();
            System.out.printf(
                    "| %s | %,.0f | %,.0f | %,.0f |%n",
                    CASES.get(i).name(), sorted[TURNS / 2], sorted[0], sorted[TURNS - 1]);
        }
    }

    private static void create(String url) throws SQLException {
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(url, "CREATE SEQUENCE numbers WITH SERIES");
                    return true;
                });
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE SEQUENCE codes WITH SERIES PER YEAR TIME ZONE 'UTC' FORMAT 'INV/{YYYY}/{N:6}'");
            for (int i = 0; i < TENANTS; i++) {
                statement.addBatch("CREATE SEQUENCE tenant" + i);
            }
            assertThat(statement.executeBatch()).hasSize(TENANTS);
        }
    }
}

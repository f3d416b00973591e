package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/**
 * Compares the throughput of this version with that of the newest release in {@code
 * -Dnextval.released}. Each version has three nodes and uses its own driver.
 *
 * <p>The speed of a shared machine drifts within a minute by more than the versions differ. So both
 * clusters keep running and take short turns, in the order A B B A, which cancels a steady drift.
 * Each such round gives one ratio.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class ReleaseRateBench {
    private static final int SEQUENCES = 1_000;
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 30);
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final Duration WARM_UP = Duration.ofSeconds(25);
    private static final String DRAW = "SELECT nextval(?)";
    private static final List<Callers> LOADS =
            List.of(
                    new Callers(1, 1, DRAW),
                    new Callers(64, 1, DRAW),
                    new Callers(64, SEQUENCES, DRAW));

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void thisVersionBesideTheLastRelease() throws Exception {
        Optional<Distribution> release = Distribution.released();
        assumeTrue(release.isPresent(), "no released version in -Dnextval.released");
        try (Version current = new Version(Distribution.find());
                Version released = new Version(release.get())) {
            for (Callers load : LOADS) {
                current.run(load, WARM_UP);
                released.run(load, WARM_UP);
            }
            System.out.println("| callers | sequences | this version | release | ratio | range |");
            for (Callers load : LOADS) {
                compare(load, current, released);
            }
            current.assertOneNumberPerCall();
            released.assertOneNumberPerCall();
        }
    }

    /** Prints the geometric mean of the ratios, and the range of two standard errors around it. */
    private static void compare(Callers load, Version current, Version released) throws Exception {
        double[] currentRates = new double[ROUNDS];
        double[] releasedRates = new double[ROUNDS];
        double[] logRatios = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            double first = current.rate(load);
            releasedRates[round] = (released.rate(load) + released.rate(load)) / 2;
            currentRates[round] = (first + current.rate(load)) / 2;
            logRatios[round] = Math.log(currentRates[round] / releasedRates[round]);
        }
        double mean = mean(logRatios);
        double squares = Arrays.stream(logRatios).map(x -> (x - mean) * (x - mean)).sum();
        double margin = 2 * Math.sqrt(squares / (ROUNDS - 1) / ROUNDS);
        System.out.printf(
                "| %d | %,d | %,.0f | %,.0f | %.2f | %.2f to %.2f |%n",
                load.count(),
                load.tenants(),
                mean(currentRates),
                mean(releasedRates),
                Math.exp(mean),
                Math.exp(mean - margin),
                Math.exp(mean + margin));
    }

    private static double mean(double[] values) {
        return Arrays.stream(values).average().orElseThrow();
    }

    /** The cluster and the driver of one version. */
    private final class Version implements AutoCloseable {
        private final Driver driver;
        private final String url;

        /** Keeps the driver's sockets open between turns, as a connection pool would. */
        private final Connection idle;

        private long calls;

        Version(Distribution distribution) throws SQLException {
            TestCluster cluster = clusters.prepare(3, distribution.shippedOptions());
            cluster.nodes().forEach(node -> cluster.install(distribution, node));
            cluster.restartAll();
            cluster.awaitLeadersWhereTheyBelong();
            driver = distribution.driver();
            url = cluster.url();
            idle = connect();
            try (Statement statement = idle.createStatement()) {
                for (int i = 0; i < SEQUENCES; i++) {
                    statement.execute("CREATE SEQUENCE tenant" + i);
                }
            }
        }

        private Connection connect() throws SQLException {
            return driver.connect(url, new Properties());
        }

        void run(Callers load, Duration duration) throws Exception {
            calls += load.run(this::connect, duration);
        }

        /** Runs one turn and returns its calls per second. */
        double rate(Callers load) throws Exception {
            long before = calls;
            long begin = System.nanoTime();
            run(load, TURN);
            return (calls - before) * 1e9 / (System.nanoTime() - begin);
        }

        void assertOneNumberPerCall() throws SQLException {
            assertThat(Sql.rows(url, "SELECT sum(last_value) FROM nextval.sequences"))
                    .containsExactly(Long.toString(calls));
        }

        @Override
        public void close() throws SQLException {
            idle.close();
        }
    }
}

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
 * Compares the throughput of this version with that of the previous release in {@code
 * -Dnextval.released}. Each version has three nodes and uses its own driver.
 *
 * <p>The speed of a shared machine drifts within a minute by more than the versions differ. So both
 * clusters keep running and take short turns, in the order A B B A, which cancels a steady drift.
 * Each such round gives one ratio.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class ReleaseRateBench {
    private static final int SEQUENCES = 1_000;
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 15);
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    private static final String DRAW = "SELECT nextval(?)";
    private static final List<Callers> LOADS =
            List.of(
                    new Callers(1, 1, DRAW),
                    new Callers(64, 1, DRAW),
                    new Callers(64, SEQUENCES, DRAW));

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void thisVersionBesideThePreviousRelease() throws Exception {
        Optional<Distribution> release = Distribution.released();
        assumeTrue(release.isPresent(), "no released version in -Dnextval.released");
        Calibration first = Calibration.measure(clusters.newDirectory());
        try (Version current = new Version(Distribution.find());
                Version last = new Version(release.get())) {
            List<Version> versions = List.of(current, last);
            for (Callers load : LOADS) {
                for (Version version : versions) {
                    version.run(load, WARM_UP);
                }
            }
            System.out.printf("| callers | sequences | this version | against %s |%n", last.name);
            for (Callers load : LOADS) {
                compare(load, versions);
            }
            for (Version version : versions) {
                version.assertOneNumberPerCall();
            }
        }
        Calibration after = Calibration.measure(clusters.newDirectory());
        System.out.printf(
                "fsync, round trip and computation: %s, then %s; %s%n",
                first.cells(), after.cells(), Calibration.judge(List.of(first, after)));
    }

    private static void compare(Callers load, List<Version> versions) throws Exception {
        int count = versions.size();
        double[][] rates = new double[count][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            for (int turn = 0; turn < 2 * count; turn++) {
                int version = Math.min(turn, 2 * count - 1 - turn);
                rates[version][round] += versions.get(version).rate(load) / 2;
            }
        }
        System.out.printf(
                "| %d | %,d | %,.0f | %s |%n",
                load.count(), load.tenants(), mean(rates[0]), ratio(rates[0], rates[1]));
    }

    /** The geometric mean of the ratios, and the range of two standard errors around it. */
    private static String ratio(double[] current, double[] released) {
        double[] logRatios = new double[ROUNDS];
        Arrays.setAll(logRatios, round -> Math.log(current[round] / released[round]));
        double mean = mean(logRatios);
        double squares = Arrays.stream(logRatios).map(x -> (x - mean) * (x - mean)).sum();
        double margin = 2 * Math.sqrt(squares / (ROUNDS - 1) / ROUNDS);
        return "%.2f (%.2f to %.2f)"
                .formatted(Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin));
    }

    private static double mean(double[] values) {
        return Arrays.stream(values).average().orElseThrow();
    }

    /** The cluster and the driver of one version. */
    private final class Version implements AutoCloseable {
        private final String name;
        private final TestCluster cluster;
        private final Driver driver;
        private final String url;

        /** Keeps the driver's sockets open between turns, as a connection pool would. */
        private final Connection idle;

        private long calls;

        Version(Distribution distribution) throws SQLException {
            name = distribution.directory().getFileName().toString();
            cluster = clusters.prepare(3, distribution.shippedOptions());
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
            cluster.killAll();
        }
    }
}

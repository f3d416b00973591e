package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Spread;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Gives each node the same small share of the processors, to show where a split pays. The history
 * checker sees every call. Requires Linux and root.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class SpreadingBench {
    private static final double PROCESSORS =
            Double.parseDouble(System.getProperty("bench.processors", "0.12"));

    /** Callers, and how many drivers they share. Each driver has its own sockets, like a JVM. */
    private record Load(int callers, int drivers) {}

    private static final List<Load> LOADS =
            List.of(new Load(16, 16), new Load(256, 1), new Load(1_024, 1), new Load(256, 256));
    private static final int DRIVERS_MAX = 256;
    private static final String CLIENT_THREADS = "client-io.*";
    private static final String JAVA_THREADS = "(?!C[12] Compiler|VM Thread).*";

    private static final Duration WARM_UP =
            Duration.ofSeconds(Integer.getInteger("bench.warmup", 20));
    private static final Duration TURN = Duration.ofSeconds(Integer.getInteger("bench.seconds", 6));

    private static final int WINDOWS = Integer.getInteger("bench.windows", 6);
    private static final String COMPILERS = "C[12] Compiler.*";

    private static final List<String> SEQUENCES =
            IntStream.range(0, 1_000).mapToObj(i -> "s" + i).toList();

    @RegisterExtension final Clusters clusters = new Clusters();

    private final HistoryRecorder recorder =
            new HistoryRecorder(1, SEQUENCES.stream().map(SequenceRule::ascending).toList());
    private final List<ProcessorLimit> limits = new ArrayList<>();

    /** A connection of each driver, which keeps its plans and sockets between the loads. */
    private final List<Connection> drivers = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void fixedGroups(int nodes) throws Exception {
        run(nodes, this::compareGroups);
    }

    @Test
    void overMinutes() throws Exception {
        run(Integer.getInteger("bench.nodes", 3), this::splitAndMerge);
    }

    private interface Experiment {
        void run(TestCluster cluster) throws Exception;
    }

    private void run(int nodes, Experiment experiment) throws Exception {

        TestCluster cluster =
                clusters.prepare(
                        nodes, Clusters.DEFAULT_GROUPS, Distribution.find().shippedOptions());
        try {
            for (NodeProcess node : cluster.nodes()) {
                limits.add(new ProcessorLimit("nextval-bench-" + node.id()));
                node.startBy(limits.get(limits.size() - 1).launcher());
            }
            cluster.restartAll();
            createSequences(cluster);
            for (int driver = 0; driver < DRIVERS_MAX; driver++) {
                drivers.add(connect(cluster, driver));
            }
            warmUp(cluster, WARM_UP);
            System.out.println(
                    "| nodes | callers | drivers | groups | numbers per second | calls per entry | clients' share | throttled, most | throttled, least | compilers' share |");
            experiment.run(cluster);
        } finally {
            for (Connection driver : drivers) {
                driver.close();
            }

            cluster.close();
            for (ProcessorLimit limit : limits) {
                limit.close();
            }
        }
        Report report = HistoryChecker.check(recorder.history());
        System.out.println(report.verdict() + " for " + recorder.answers() + " calls");
        assertThat(report.verdict()).as("%s", report).isEqualTo(Report.Verdict.HELD);
    }

    /** Lets the JIT compilers work without the limit, for too short a time to cause a split. */
    private void warmUp(TestCluster cluster, Duration each) throws IOException, SQLException {
        lift();
        for (Load load : List.of(new Load(DRIVERS_MAX, DRIVERS_MAX), new Load(64, 1))) {
            try (Workload running = start(cluster, load)) {
                pass(each);
                running.stop();
            }
        }
        limit();
    }

    private void limit() throws IOException {
        for (ProcessorLimit limit : limits) {
            limit.set(PROCESSORS);
        }
    }

    private void lift() throws IOException {
        for (ProcessorLimit limit : limits) {
            limit.lift();
        }
    }

    private void compareGroups(TestCluster cluster) throws Exception {
        for (int groups : List.of(3, 2, 1)) {
            lift();
            Spread.setGroups(cluster, groups);
            warmUp(cluster, WARM_UP.dividedBy(groups == 3 ? 2 : 6));
            for (Load load : LOADS) {
                try (Workload running = start(cluster, load)) {
                    pass(TURN.dividedBy(3));
                    measure(cluster, load);
                    running.stop();
                }
            }
        }
    }

    /** Measures one group before and after a long time with two, so that a drift shows. */
    private void splitAndMerge(TestCluster cluster) throws Exception {
        Load heavy = new Load(DRIVERS_MAX, DRIVERS_MAX);
        for (int groups : List.of(1, 2, 1)) {
            lift();
            Spread.setGroups(cluster, groups);
            try (Workload running = start(cluster, heavy)) {
                // The moves make the JVMs compile again, which takes minutes under the limit.
                pass(TURN.multipliedBy(2));
                limit();
                for (int i = 0; i < (groups == 1 ? WINDOWS : 4 * WINDOWS); i++) {
                    assertThat(measure(cluster, heavy)).isEqualTo(groups);
                }
                running.stop();
                assertThat(running.exceptions()).isEmpty();
            }
        }
    }

    private static void createSequences(TestCluster cluster) throws SQLException {
        try (Connection connection = DriverManager.getConnection(cluster.url());
                Statement statement = connection.createStatement()) {
            for (String sequence : SEQUENCES) {
                statement.addBatch("CREATE SEQUENCE " + sequence);
            }
            statement.executeBatch();
        }
    }

    /** Connections share a driver only if their timeouts are equal. */
    private static Connection connect(TestCluster cluster, int driver) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("connectTimeout", Integer.toString(5_000 + driver));
        return DriverManager.getConnection(cluster.url(), properties);
    }

    /** The drivers divide the sequences among them. */
    private Workload start(TestCluster cluster, Load load) throws SQLException {
        List<Workload.Client> clients = new ArrayList<>();
        for (int i = 0; i < load.callers(); i++) {
            int driver = i % load.drivers();
            List<String> own =
                    SEQUENCES.subList(
                            SEQUENCES.size() * driver / load.drivers(),
                            SEQUENCES.size() * (driver + 1) / load.drivers());
            clients.add(new Drawer(connect(cluster, driver), own, i));
        }
        return new Workload("caller", clients, () -> 0, recorder);
    }

    private final class Drawer implements Workload.Client {
        private final Connection connection;
        private final PreparedStatement draw;
        private final List<String> sequences;
        private final SplittableRandom random;

        Drawer(Connection connection, List<String> sequences, int seed) throws SQLException {
            this.sequences = sequences;
            this.connection = connection;
            this.draw = connection.prepareStatement("SELECT nextval(?)");
            this.random = new SplittableRandom(seed);
        }

        @Override
        public void call() throws SQLException {
            String sequence = sequences.get(random.nextInt(sequences.size()));
            draw.setString(1, sequence);
            HistoryRecorder.Call call = recorder.invoke(sequence, 1);
            try (ResultSet row = draw.executeQuery()) {
                call.granted(Sql.range(row, 1));
            } catch (SQLException e) {
                call.unknown();
                throw e;
            }
        }

        @Override
        public void close() {
            try {
                connection.close();
            } catch (SQLException e) {
                throw new IllegalStateException("cannot close a connection", e);
            }
        }
    }

    /** Prints a row of the table, and returns the number of groups. */
    private int measure(TestCluster cluster, Load load) throws IOException {
        double calls = -metric(cluster, "nextval_batch_calls_sum");
        double entries = -metric(cluster, "nextval_batch_calls_count");
        double[] throttled = new double[limits.size()];
        for (int i = 0; i < throttled.length; i++) {
            throttled[i] = -limits.get(i).throttledSeconds();
        }
        long[] clients = threadNanos(cluster, CLIENT_THREADS);
        long[] all = threadNanos(cluster, JAVA_THREADS);
        long[] compilers = threadNanos(cluster, COMPILERS);
        long answers = recorder.answers();
        long begin = System.nanoTime();
        pass(TURN);
        double seconds = (System.nanoTime() - begin) / 1e9;
        double rate = (recorder.answers() - answers) / seconds;
        for (int i = 0; i < throttled.length; i++) {
            throttled[i] = (throttled[i] + limits.get(i).throttledSeconds()) / seconds;
        }
        Arrays.sort(throttled);
        long[] clientsAfter = threadNanos(cluster, CLIENT_THREADS);
        long[] allAfter = threadNanos(cluster, JAVA_THREADS);
        long[] compilersAfter = threadNanos(cluster, COMPILERS);
        long compiling =
                IntStream.range(0, all.length)
                        .mapToLong(i -> compilersAfter[i] - compilers[i])
                        .max()
                        .orElseThrow();
        double share =
                IntStream.range(0, all.length)
                        .mapToDouble(
                                i ->
                                        (double) (clientsAfter[i] - clients[i])
                                                / (allAfter[i] - all[i]))
                        .max()
                        .orElseThrow();
        int groups = Spread.at(cluster.nodes().get(0)).slotsByGroup().size();
        calls += metric(cluster, "nextval_batch_calls_sum");
        entries += metric(cluster, "nextval_batch_calls_count");
        System.out.printf(
                Locale.ROOT,
                "| %d | %,d | %d | %d | %,.0f | %.0f | %.0f %% | %.2f | %.2f | %.0f %% |%n",
                limits.size(),
                load.callers(),
                load.drivers(),
                groups,
                rate,
                calls / entries,
                100 * share,
                throttled[throttled.length - 1],
                throttled[0],
                100 * compiling / (PROCESSORS * seconds * 1e9));
        return groups;
    }

    private static long[] threadNanos(TestCluster cluster, String names) throws IOException {
        long[] nanos = new long[cluster.nodes().size()];
        for (int i = 0; i < nanos.length; i++) {
            nanos[i] = ProcessorLimit.threadNanos(cluster.nodes().get(i).pid(), names);
        }
        return nanos;
    }

    /** The sum of a metric over all nodes and sequencer groups. */
    private static double metric(TestCluster cluster, String name) throws IOException {
        double sum = 0;
        for (NodeProcess node : cluster.nodes()) {
            try (InputStream page =
                    URI.create("http://127.0.0.1:" + node.address().httpPort() + "/metrics")
                            .toURL()
                            .openStream()) {
                sum +=
                        new String(page.readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .filter(
                                        line ->
                                                line.startsWith(name + "{")
                                                        && !line.contains("group=\"0\""))
                                .mapToDouble(
                                        line ->
                                                Double.parseDouble(
                                                        line.substring(line.lastIndexOf(' ') + 1)))
                                .sum();
            }
        }
        return sum;
    }

    /** Lets the callers run. */
    private static void pass(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}

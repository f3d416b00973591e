package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Health;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Nodes with a small heap, and a client that tries to fill it. */
@Timeout(400)
@Tag("thorough")
class MemoryFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String SMALL_HEAP = "-Xmx112m";
    private static final String CRASH = "-XX:+ExitOnOutOfMemoryError";
    private static final String PASSWORD = "correct-horse";
    private static final int CALLERS = 64;
    private static final long MIB = 1 << 20;

    @RegisterExtension final Clusters clusters = new Clusters();
    @TempDir Path directory;

    private final SplittableRandom random = new SplittableRandom(Seed.next("MemoryFaultIT"));

    @Test
    void aUserWithOnlyUsageIsRefusedAtTheBudgetWhileOtherCallsSucceed() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), PASSWORD);
        TestCluster cluster =
                clusters.prepare(
                        3,
                        SMALL_HEAP,
                        Clusters.BUSY_NODES,
                        CRASH,
                        "-Dnextval.raft.snapshotThreshold=200",
                        "-Dnextval.raft.logPreserve=10",
                        "--auth=scram",
                        "--superuser=admin",
                        "--superuser_password_file=" + password);
        String admin = cluster.url() + "?user=admin&password=" + PASSWORD;
        String user = cluster.url() + "?user=app&password=" + PASSWORD;
        start(cluster.nodes());
        Sql.execute(admin, "CREATE USER app PASSWORD '" + PASSWORD + "'");
        Sql.execute(admin, "CREATE SEQUENCE plain");
        TestCluster.onceAllAreSeen(() -> run(admin, "CREATE SEQUENCE invoices WITH ACCOUNTS"));
        Sql.execute(admin, "CREATE SEQUENCE codes WITH SERIES FORMAT 'C{N:1}'");
        Sql.execute(admin, "ALTER SEQUENCE codes QUOTA COUNTERS UNLIMITED");
        Sql.execute(admin, "GRANT USAGE ON SEQUENCE plain, invoices, codes TO app");
        assertThat(value(user, nextCode("acme"))).isEqualTo("C1");
        String known = "SELECT number_for('invoices', 'first')";
        assertThat(value(user, known)).isEqualTo("1");
        NodeProcess absent = cluster.node("n3");
        absent.terminate();

        assertOthersGoOnBesideAFullSequence(admin, user);
        Sql.execute(admin, "ALTER SEQUENCE invoices QUOTA KEYS UNLIMITED ACCOUNTS UNLIMITED");
        SQLException refusal = fill(user, "invoices");

        assertThat(refusal.getSQLState()).as(refusal.toString()).isEqualTo("54000");
        assertThat(refusal.getMessage()).contains("memory budget");
        NodeProcess live = cluster.node("n1");
        assertThat(metric(live, "nextval_memory_used_ratio{limit=\"data\"}")).isBetween(0.9, 1.01);
        assertWarnings(live, admin);

        start(List.of(absent));
        await().atMost(LIMIT)
                .until(() -> metric(absent, "nextval_memory_used_ratio{limit=\"data\"}") > 0.9);
        assertThat(absent.log()).contains("installed snapshot");
        assertThat(cluster.nodes()).allMatch(NodeProcess::alive);
        cluster.killAll();
        start(cluster.nodes());

        assertThat(value(user, known)).isEqualTo("1");
        assertThat(Sql.next(user, "plain")).isEqualTo(1);
        assertThat(fill(user, "invoices").getSQLState()).isEqualTo("54000");
        SQLException noCounter = createCountersUntilRefused(user);
        assertThat(noCounter.getSQLState()).isEqualTo("54000");
        assertThat(noCounter.getMessage()).contains("another counter");
        assertThat(value(user, nextCode("acme"))).isEqualTo("C2");
        Sql.execute(user, "SELECT settle('invoices', 1)");
        Sql.execute(user, "SELECT void('invoices', 2, '" + "r".repeat(1_000) + "')");
        assertThat(value(admin, "SELECT forget('invoices', 2)")).isEqualTo("2");
        assertThat(value(admin, "SELECT count(*) > 10000 FROM nextval.numbers")).isIn("t", "true");
        Sql.execute(admin, "DROP SEQUENCE invoices");
        await().atMost(LIMIT)
                .until(() -> metric(live, "nextval_memory_used_ratio{limit=\"data\"}") < 0.2);
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> value(user, "SELECT number_for('plain', 'new')") != null);
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> "C1".equals(value(user, nextCode("beta"))));
        assertThat(cluster.nodes()).allMatch(NodeProcess::alive);
    }

    private static String nextCode(String series) {
        return "SELECT nextcode('codes', series => '" + series + "')";
    }

    /** The remaining budget is too small for a long key, but may still hold some counters. */
    private static SQLException createCountersUntilRefused(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement draw =
                        connection.prepareStatement("SELECT nextcode('codes', series => ?)")) {
            for (int i = 0; i < 5_000; i++) {
                draw.setString(1, "s".repeat(55) + i);
                try {
                    draw.executeQuery().close();
                } catch (SQLException e) {
                    return e;
                }
            }
        }
        throw new AssertionError("a full budget refused no new counter");
    }

    /** By default one sequence cannot take the whole budget. */
    private void assertOthersGoOnBesideAFullSequence(String admin, String user) throws Exception {
        SQLException refusal = fill(user, "invoices");
        assertThat(refusal.getSQLState()).as(refusal.toString()).isEqualTo("54000");
        assertThat(refusal.getMessage()).contains("default quota").doesNotContain("forget");
        String problems = "SELECT coalesce(string_agg(problem, ' '), '') FROM nextval.problems";
        await().atMost(LIMIT)
                .until(
                        () ->
                                value(user, problems)
                                        .contains("draws of sequence invoices are refused"));
        assertThat(Sql.failure(user, "ALTER SEQUENCE invoices QUOTA KEYS UNLIMITED").getSQLState())
                .isEqualTo("42501");

        Sql.execute(admin, "CREATE SEQUENCE receipts WITH ACCOUNTS");
        for (int i = 1; i <= 50; i++) {
            assertThat(
                            value(
                                    admin,
                                    "SELECT number_for('receipts', '"
                                            + "k".repeat(1000)
                                            + i
                                            + "')"))
                    .isEqualTo(String.valueOf(i));
            assertThat(
                            value(
                                    admin,
                                    "SELECT void('receipts', "
                                            + i
                                            + ", '"
                                            + "r".repeat(1000)
                                            + "')"))
                    .isEqualTo("1");
        }
    }

    /** The harness's readiness check cannot log in. */
    private static void start(List<NodeProcess> nodes) {
        nodes.forEach(NodeProcess::start);
        for (NodeProcess node : nodes) {
            await().atMost(LIMIT).ignoreExceptions().until(() -> Health.of(node).status() == 200);
        }
    }

    private static void assertWarnings(NodeProcess node, String admin) throws Exception {
        String warning =
                "(?s).*% of the memory budget is used.*accounts.*largest sequences: invoices.*";
        await().atMost(LIMIT).until(() -> node.log().matches(warning));
        assertThat(value(admin, "SELECT string_agg(problem, ' ') FROM nextval.problems"))
                .matches(warning);
        assertThat(page(node, "/api/cluster")).matches(warning);
        await().atMost(LIMIT)
                .until(
                        () ->
                                page(node, "/api/cluster")
                                        .contains("are refused: the memory budget is used up"));
        assertThat(metric(node, "nextval_capacity_days_left")).isZero();
        assertThat(page(node, "/metrics"))
                .contains(
                        "nextval_sequence_capacity_days_left{schema=\"public\",sequence=\"invoices\"");
        assertThat(page(node, "/metrics"))
                .contains("nextval_sequence_memory_bytes{schema=\"public\",sequence=\"invoices\"}");
    }

    @Test
    @Tag("nightly")
    void theBudgetFollowsTheSmallestHeapAmongTheLiveNodes() throws Exception {
        TestCluster cluster = clusters.start(3, "-Dnextval.memory.graceSeconds=3");
        NodeProcess first = cluster.node("n1");
        awaitBudget(first, 100 * MIB, 140 * MIB);

        NodeProcess small = cluster.node("n3");
        small.terminate();
        small.startBy(List.of("env", "_JAVA_OPTIONS=" + SMALL_HEAP));
        cluster.restart(small);
        awaitBudget(first, 10 * MIB, 20 * MIB);

        small.kill();
        awaitBudget(first, 100 * MIB, 140 * MIB);
    }

    private static void awaitBudget(NodeProcess node, long least, long most) {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                assertThat(metric(node, "nextval_memory_budget_bytes"))
                                        .isBetween((double) least, (double) most));
    }

    /**
     * Draws with long keys until it has been refused for a whole second; returns the last error.
     */
    private SQLException fill(String url, String sequence) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
        try {
            List<Callable<SQLException>> callers = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                SplittableRandom own = random.split();
                callers.add(() -> drawUntilRefused(url, sequence, own));
            }
            for (Future<SQLException> caller : threads.invokeAll(callers)) {
                SQLException refusal = caller.get();
                if (!"54000".equals(refusal.getSQLState())) {
                    return refusal;
                }
            }
            return drawUntilRefused(url, sequence, random);
        } finally {
            threads.shutdownNow();
        }
    }

    private static SQLException drawUntilRefused(
            String url, String sequence, SplittableRandom random) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement draw =
                        connection.prepareStatement("SELECT number_for('" + sequence + "', ?)")) {
            byte[] key = new byte[750];
            long grantedNanos = System.nanoTime();
            while (true) {
                random.nextBytes(key);
                draw.setString(1, Base64.getEncoder().encodeToString(key));
                try {
                    draw.executeQuery().close();
                    grantedNanos = System.nanoTime();
                } catch (SQLException e) {
                    if (!"54000".equals(e.getSQLState())
                            || System.nanoTime() - grantedNanos > 1_000_000_000) {
                        return e;
                    }
                }
            }
        }
    }

    private static boolean run(String url, String sql) throws SQLException {
        Sql.execute(url, sql);
        return true;
    }

    private static String value(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    private static double metric(NodeProcess node, String name) throws IOException {
        Matcher found =
                Pattern.compile("(?m)^" + Pattern.quote(name) + " (\\S+)")
                        .matcher(page(node, "/metrics"));
        return found.find() ? Double.parseDouble(found.group(1)) : Double.NaN;
    }

    private static String page(NodeProcess node, String path) throws IOException {
        NodeAddress address = node.address();
        URLConnection connection =
                URI.create("http://127.0.0.1:" + address.httpPort() + path)
                        .toURL()
                        .openConnection();
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

package io.nextval.server.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.authority.TestAuthority;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.server.instruments.GroupMeters;
import io.nextval.server.node.Node;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Sequences with CACHE n ORDER on three nodes with TLS and passwords, through every port. */
@Tag("thorough")
@Timeout(240)
final class OrderedSequenceIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int DRAWS_MAX = 200;

    private static TestAuthority authority;
    private static ThreeNodes nodes;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        authority = new TestAuthority(directory, "ca");
        Path password = Files.writeString(directory.resolve("password"), "sesame");
        nodes =
                new ThreeNodes(
                        directory,
                        config -> {
                            TestAuthority.Issued own = authority.issue(config.id(), "IP:127.0.0.1");
                            TlsConfig tls =
                                    new TlsConfig(
                                            TlsConfig.Mode.REQUIRE,
                                            own.cert(),
                                            own.key(),
                                            authority.cert());
                            return config.with(
                                            new SecurityConfig(
                                                    Auth.SCRAM, "boss", password, false, tls))
                                    .withPostgres(ANY)
                                    .inZone(config.id());
                        });
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private static String url(int node, String user) {
        return "%s/public?user=%s&password=sesame&tls=verify-full&tlsRootCert=%s"
                .formatted(nodes.url(node), user, authority.cert());
    }

    private static String url(int node) {
        return url(node, "boss");
    }

    private static String postgres(int node, String user) {
        return "jdbc:postgresql://%s/nextval?user=%s&password=sesame&sslmode=require"
                .formatted(Objects.requireNonNull(nodes.node(node).postgresAddress()), user);
    }

    private static String http(int node, String user, String sequence) {
        String address =
                "https://%s/v1/sequences/%s/next"
                        .formatted(nodes.node(node).httpAddress(), sequence);
        return TestAuthority.run(
                        List.of(
                                "curl",
                                "-sS",
                                "--max-time",
                                "60",
                                "--cacert",
                                authority.cert().toString(),
                                "-X",
                                "POST",
                                "-H",
                                "Accept: text/plain",
                                "-u",
                                user + ":sesame",
                                address))
                .strip();
    }

    private static String value(int node, String sql) throws SQLException {
        return Sql.rows(url(node), sql).get(0);
    }

    private static int leaderOf(String sequence) throws SQLException {
        String sql = "SELECT leader FROM nextval.sequences WHERE schema = 'public' AND name = '%s'";
        return Integer.parseInt(value(1, sql.formatted(sequence)).substring(1));
    }

    private static long fromMemory(Node node) {
        return node.meters().groups().stream().mapToLong(GroupMeters::blockNumbers).sum();
    }

    private static long fromMemory() {
        return IntStream.rangeClosed(1, 3).mapToLong(n -> fromMemory(nodes.node(n))).sum();
    }

    /** Draws consecutive numbers until a block has served one, and returns that one. */
    private static long drawFromBlock(long last, Callable<Long> draw) throws Exception {
        long before = fromMemory();
        long expected = last;
        while (fromMemory() == before) {
            assertThat(expected - last).as("draws through the log").isLessThan(DRAWS_MAX);
            assertThat(draw.call()).isEqualTo(++expected);
        }
        return expected;
    }

    private static long drawFromBlock(long last, String sequence) throws Exception {
        return drawFromBlock(last, () -> Sql.next(url(1), sequence));
    }

    @Test
    void everyPortOfEveryNodeContinuesTheSameBlock() throws Exception {
        Sql.execute(url(1), "CREATE SEQUENCE ports CACHE 1000 ORDER");
        long last = 0;
        for (int node : List.of(1, 2, 3, 1, 2, 3)) {
            last = drawFromBlock(last, () -> Sql.next(url(node), "ports"));
            last = drawFromBlock(last, () -> Sql.next(postgres(node, "boss"), "ports"));
            last = drawFromBlock(last, () -> Long.parseLong(http(node, "boss", "ports")));
        }
    }

    @Test
    void statementsAndReadsOnAnyNodeLeaveNoGap() throws Exception {
        Sql.execute(url(1), "CREATE SEQUENCE exact CACHE 1000 ORDER");
        long last = 0;
        for (int node = 1; node <= 3; node++) {
            for (String read :
                    List.of(
                            "SELECT last_value FROM exact",
                            "SELECT max(last_value) FROM nextval.sequences WHERE name LIKE 'exa%'",
                            "SELECT last_value FROM pg_sequences WHERE sequencename = 'exact'",
                            "SELECT advance('exact', 1)")) {
                last = drawFromBlock(last, "exact");
                assertThat(value(node, read)).as(read).isEqualTo("" + last);
            }
            for (String statement :
                    List.of(
                            "COMMENT ON SEQUENCE exact IS 'n'",
                            "ALTER SEQUENCE exact CACHE 500",
                            "GRANT SELECT ON ALL SEQUENCES IN SCHEMA public TO PUBLIC",
                            "ALTER SEQUENCE exact RENAME TO inexact; ALTER SEQUENCE inexact RENAME TO exact")) {
                last = drawFromBlock(last, "exact");
                for (String part : statement.split("; ", -1)) {
                    Sql.execute(url(node), part);
                }
            }
            last = drawFromBlock(last, "exact");
            assertThat(value(node, "SELECT number_for('exact', 'k" + node + "')"))
                    .isEqualTo("" + ++last);
            last = drawFromBlock(last, "exact") + 3; // inside the block
            assertThat(value(node, "SELECT advance('exact', " + last + ")")).isEqualTo("" + last);
        }
        assertThat(Sql.next(url(1), "exact")).isEqualTo(last + 1);
    }

    @Test
    void pollsOfOtherSequencesLeaveTheBlockOpen() throws Exception {
        // Twelve names, so that each group has one.
        for (int i = 0; i < 12; i++) {
            Sql.execute(url(1), "CREATE SEQUENCE polled" + i + " WITH ACCOUNTS");
        }
        Sql.execute(url(1), "CREATE SEQUENCE undisturbed CACHE 1000 ORDER");
        long last = drawFromBlock(0, "undisturbed");
        long before = fromMemory();
        for (int i = 0; i < 12; i++) {
            int node = 1 + i % 3;
            value(node, "SELECT settled('polled" + i + "')");
            value(node, "SELECT last_value FROM polled" + i);
            assertThat(Sql.failure(url(node), "SELECT nextval('missing')").getSQLState())
                    .isEqualTo("42P01");
            assertThat(nodes.node(node).awaitReady(PATIENCE)).isTrue();
            assertThat(Sql.next(url(node), "undisturbed")).isEqualTo(++last);
        }
        // A term check may be late on a busy machine; a closed block costs every second draw.
        assertThat(fromMemory() - before).isGreaterThan(8);
    }

    @Test
    void aBlockServesOnlyUsersWithThePrivilege() throws Exception {
        Sql.execute(url(1), "CREATE SEQUENCE guarded CACHE 1000 ORDER");
        Sql.execute(url(1), "CREATE USER clerk PASSWORD 'sesame'");
        Sql.execute(url(1), "GRANT USAGE ON SEQUENCE guarded TO clerk");
        int leader = leaderOf("guarded");
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> !Sql.rows(url(leader, "clerk"), "SELECT 1").isEmpty());
        long last = drawFromBlock(0, () -> Sql.next(postgres(leader, "clerk"), "guarded"));
        last = drawFromBlock(last, () -> Long.parseLong(http(leader, "clerk", "guarded")));

        Sql.execute(url(1), "REVOKE USAGE ON SEQUENCE guarded FROM clerk");
        for (String denied : List.of(url(leader, "clerk"), postgres(leader, "clerk"))) {
            last = drawFromBlock(last, "guarded");
            assertThatThrownBy(() -> Sql.next(denied, "guarded"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(e.getSQLState()).isEqualTo("42501"));
        }
        last = drawFromBlock(last, "guarded");
        assertThat(http(leader, "clerk", "guarded")).contains("permission denied");
        assertThat(Sql.next(url(1), "guarded")).isEqualTo(last + 1);
    }

    @Test
    void transfersAndSlotMovesLeaveNoGapAmongConcurrentCallers() throws Exception {
        List<String> names = List.of("moved1", "moved2", "moved3", "moved4");
        for (String name : names) {
            Sql.execute(url(1), "CREATE SEQUENCE " + name + " CACHE 100 ORDER");
        }
        long seed = Seed.next("ordered moves");
        // The rules of strict sequences allow no gap at all.
        HistoryRecorder recorder =
                new HistoryRecorder(seed, names.stream().map(SequenceRule::ascending).toList());
        recorder.plan("moves");
        long before = fromMemory();
        try (Workload load = new Workload("caller", url(1), names, 8, seed, recorder)) {
            load.awaitAnswers(100);
            String zone = "n" + (leaderOf("moved1") % 3 + 1);
            Sql.execute(url(1), "ALTER CLUSTER SET LEADER ZONE '" + zone + "'");
            await().atMost(PATIENCE).until(() -> zone.equals("n" + leaderOf("moved1")));
            load.awaitAnswers(100);
            Sql.execute(url(1), "ALTER CLUSTER SET GROUPS 2");
            await().atMost(PATIENCE)
                    .until(
                            () ->
                                    value(1, "SELECT count(*) FROM nextval.groups WHERE slots > 0")
                                            .equals("2"));
            recorder.fired("moves", "to " + zone + ", and into two groups");
            load.awaitAnswers(100);
            load.stop();
            assertThat(load.exceptions()).isEmpty();
        }
        Report report = HistoryChecker.check(recorder.history());
        assertThat(report.verdict()).as(report.toString()).isEqualTo(Report.Verdict.HELD);
        assertThat(fromMemory() - before).isGreaterThan(100);
    }

    @Test
    void aClusterThatStopsItsFollowersFirstLeavesNoGap(@TempDir Path directory) throws Exception {
        try (ThreeNodes own = new ThreeNodes(directory)) {
            Sql.execute(own.url(1), "CREATE SEQUENCE s CACHE 1000 ORDER");
            String id = Sql.rows(own.url(1), "SELECT leader FROM nextval.sequences").get(0);
            int leader = Integer.parseInt(id.substring(1));
            long last = drawFromBlock(own.node(leader), own.url(leader));
            for (int i = 1; i <= 3; i++) {
                own.node((leader + i - 1) % 3 + 1).close();
            }
            IntStream.rangeClosed(1, 3).forEach(own::restart);
            assertThat(own.node(1).awaitReady(PATIENCE)).isTrue();
            assertThat(Sql.next(own.url(1), "s")).isEqualTo(last + 1);
        }
    }

    @Test
    void aSingleNodeLeavesNoGapWhenItStops(@TempDir Path directory) throws Exception {
        NodeConfig config = new NodeConfig("n1", directory, ANY, null, ANY, ANY, Map.of());
        long last;
        try (Node node = Node.start(config)) {
            assertThat(node.awaitReady(PATIENCE)).isTrue();
            String url = "jdbc:nextval://" + node.clientAddress();
            Sql.execute(url, "CREATE SEQUENCE s CACHE 1000 ORDER");
            last = drawFromBlock(node, url);
        }
        try (Node node = Node.start(config)) {
            assertThat(node.awaitReady(PATIENCE)).isTrue();
            assertThat(Sql.next("jdbc:nextval://" + node.clientAddress(), "s")).isEqualTo(last + 1);
        }
    }

    /** Draws from the new sequence s until this node's block has served a number. */
    private static long drawFromBlock(Node leader, String url) throws SQLException {
        long last = 0;
        while (fromMemory(leader) == 0) {
            assertThat(last).as("draws through the log").isLessThan(DRAWS_MAX);
            assertThat(Sql.next(url, "s")).isEqualTo(++last);
        }
        return last;
    }
}

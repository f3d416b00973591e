package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.cli.backup.Run;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;
import io.nextval.testkit.Spread;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Outcome;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Upgrades the nodes from the previous release to this one while callers draw numbers. {@code
 * .ci/released} builds that release.
 */
@Timeout(600)
@Tag("thorough")
class UpgradeFaultIT {
    private static final List<String> SEQUENCES = List.of("orders", "bills", "tickets");

    /** Created with {@link #CACHE_ORDER} during the upgrade, and after it. */
    private static final List<String> LATER = List.of("during", "ids");

    private static final String CACHE_ORDER = " CACHE 100 ORDER";
    private static final String KINDS =
            "SELECT name, strictness FROM nextval.sequences WHERE name IN ('tickets', 'during', 'ids') ORDER BY name";
    private static final int ANSWERS_BETWEEN_CHANGES = Size.of(100, 300);
    private static final int CALLERS = 6;
    private static final String CREATE_CODES =
            "CREATE SEQUENCE codes WITH SERIES PER YEAR FORMAT '{YYYY}-{N:3}'";
    private static final String NEXT_CODE =
            "SELECT nextcode('codes', series => 'acme', on_date => '2026-05-01')";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @RegisterExtension final Clusters clusters = new Clusters();

    private final long seed = Seed.next("upgrade");
    private final HistoryRecorder recorder =
            new HistoryRecorder(
                    seed,
                    Stream.concat(SEQUENCES.stream(), LATER.stream())
                            .map(SequenceRule::ascending)
                            .toList());

    @Test
    void everyNodeIsUpgradedAndThenReplacesItsDisk() throws Exception {
        Optional<Distribution> given = Distribution.released();
        assumeTrue(given.isPresent(), "no released version in -Dnextval.released");
        Distribution released = given.get();
        Distribution latest = Distribution.find();
        TestCluster cluster = clusters.prepare(3, "-Dnextval.raft.compareMillis=2400");
        List<NodeProcess> first = cluster.nodes();
        first.forEach(node -> cluster.install(released, node));
        cluster.restartAll();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        Sql.execute(cluster.url(), "CREATE SEQUENCE bills");
        Sql.execute(cluster.url(), "CREATE SEQUENCE tickets" + CACHE_ORDER);
        assertCopiesOfTheOldClusterAreStrict(cluster.url());
        first.forEach(node -> recorder.plan(node.id() + " upgraded"));
        first.forEach(node -> recorder.plan(node.id() + " replaced"));
        recorder.plan("n1 went back");
        recorder.plan("slots moved");

        long begin = System.nanoTime();
        Driver driver = released.driver();
        String url = cluster.url();
        try (Workload workload = new Workload("latest", url, SEQUENCES, CALLERS, seed, recorder);
                Workload older =
                        new Workload(
                                "released",
                                () -> driver.connect(url, new Properties()),
                                SEQUENCES,
                                CALLERS,
                                seed + CALLERS,
                                recorder)) {
            change(cluster, first.get(0), latest, "upgraded", workload);
            change(cluster, first.get(1), latest, "upgraded", workload);
            Sql.execute(cluster.url(first.subList(0, 1)), "CREATE SEQUENCE during" + CACHE_ORDER);
            assertLoadsReportTheStrictKind(cluster.url(first.subList(0, 1)));
            change(cluster, first.get(0), released, "went back", workload);
            change(cluster, first.get(0), latest, "upgraded", workload);
            change(cluster, first.get(2), latest, "upgraded", workload);
            assertNoErrors(workload, older);
            TestCluster.onceAllAreSeen(
                    () -> {
                        Sql.execute(url, CREATE_CODES);
                        return true;
                    });
            assertThat(Sql.rows(url, NEXT_CODE)).containsExactly("2026-001");
            assertReplicasAgree(first);
            createOrdered(url);
            try (Workload later = new Workload("later", url, LATER, 2, seed - 2, recorder);
                    Workload olderLater =
                            new Workload(
                                    "released, later",
                                    () -> driver.connect(url, new Properties()),
                                    LATER,
                                    2,
                                    seed - 4,
                                    recorder)) {
                olderLater.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
                assertTheReleasedDumpKeepsEachKind(released, url);
                assertThat(cluster.groupOf("orders")).isEqualTo(3);
                Spread.setGroups(cluster, 2);
                recorder.fired("slots moved", "orders is in group " + cluster.groupOf("orders"));
                for (NodeProcess node : first) {
                    replace(cluster, node);
                    workload.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
                }
                later.stop();
                olderLater.stop();
                assertNoErrors(later, olderLater);
            }
            assertKinds(url);
            assertThat(Sql.rows(url, NEXT_CODE)).containsExactly("2026-002");
            workload.stop();
            older.stop();
            recorder.healthy(begin, System.nanoTime());
            assertNoErrors(workload, older);
        }
        Report report = Verdicts.assertHeld(recorder);
        assertThat(report.count(Outcome.UNKNOWN)).isZero();
        assertThat(report.count(Outcome.FAILED)).isZero();
    }

    /** No other voter can confirm the exports of the upgraded coordinator. */
    @Test
    @Tag("nightly")
    void renamesWhileOnlyTheLeaderOfTheCatalogIsUpgraded() throws SQLException {
        Optional<Distribution> release = Distribution.released();
        assumeTrue(release.isPresent(), "no released version in -Dnextval.released");
        TestCluster cluster = clusters.prepare(3);
        cluster.nodes().forEach(node -> cluster.install(release.get(), node));
        cluster.restartAll();
        cluster.awaitLeadersWhereTheyBelong();
        String url = cluster.url();
        Sql.execute(url, "CREATE SEQUENCE s0");
        NodeProcess coordinator = cluster.leaderOf(0);
        assertThat(coordinator.terminate()).isZero();
        cluster.install(Distribution.find(), coordinator);
        cluster.restart(coordinator);
        await().atMost(LIMIT).until(() -> cluster.findLeader(0).equals(Optional.of(coordinator)));

        for (int n = 1; n <= 6; n++) {
            Sql.execute(url, "ALTER SEQUENCE s" + (n - 1) + " RENAME TO s" + n);
            assertThat(Sql.next(url, "s" + n)).isEqualTo(n);
        }

        assertThat(IntStream.rangeClosed(0, 6).map(n -> cluster.groupOf("s" + n)).distinct())
                .hasSizeGreaterThan(1);
    }

    /** The groups record the new cluster version shortly after the last node has reported it. */
    private static void createOrdered(String url) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> {
                            Sql.execute(url, "DROP SEQUENCE IF EXISTS ids");
                            Sql.execute(url, "CREATE SEQUENCE ids" + CACHE_ORDER);
                            assertKinds(url);
                        });
    }

    private static void assertKinds(String url) throws SQLException {
        assertThat(Sql.rows(url, KINDS))
                .containsExactly("during|strict", "ids|ordered", "tickets|strict");
    }

    /** The old nodes show {@code CACHE 100 ORDER} for the strict sequence. */
    private static void assertCopiesOfTheOldClusterAreStrict(String url) throws SQLException {
        String copy = "jdbc:nextval:mem:upgrade-import";
        Run.of("import", "--from=" + url, "--to=" + copy, "--margin=0").done();
        assertThat(Sql.rows(copy, KINDS)).containsExactly("tickets|strict");
        assertThat(Run.of("dump", url).done().out())
                .contains("tickets")
                .doesNotContain(CACHE_ORDER);
    }

    private void assertLoadsReportTheStrictKind(String url) throws SQLException {
        String source = "jdbc:nextval:mem:upgrade-source";
        Path dump = clusters.newDirectory().resolve("dump.sql");
        Sql.execute(source, "CREATE SEQUENCE loaded" + CACHE_ORDER);
        Run.of("dump", source, "-o", dump.toString(), "--margin=0").done();

        assertThat(Run.of("sql", url, "-f", dump.toString()).done().err())
                .contains("\"public.loaded\" is ORDER: it is served in strict order");
        Sql.execute(url, "DROP SEQUENCE loaded");
        assertThat(Run.of("restore", url, "--dump=" + dump).done().out())
                .contains(
                        "strict instead of ordered", "ALTER SEQUENCE public.loaded" + CACHE_ORDER);
    }

    private void assertTheReleasedDumpKeepsEachKind(Distribution released, String url)
            throws Exception {
        Path dump = clusters.newDirectory().resolve("dump.sql");
        long issued = Long.parseLong(Sql.rows(url, "SELECT last_value FROM ids").get(0));
        run(released, "dump", url, "-o", dump.toString(), "--margin=0");

        String copy = "jdbc:nextval:mem:upgrade-restore";
        Run.of("restore", copy, "--dump=" + dump).done();
        assertKinds(copy);
        assertThat(Sql.next(copy, "ids")).isGreaterThan(issued);
    }

    private static void run(Distribution release, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, release.directory().resolve("bin/nextval").toString());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Each node has loaded the state of the older version at another entry. */
    private static void assertReplicasAgree(List<NodeProcess> nodes) {
        for (NodeProcess node : nodes) {
            long before = Metrics.comparisons(node);
            await("comparisons").atMost(LIMIT).until(() -> Metrics.comparisons(node) >= before + 6);
            assertThat(node.log()).doesNotContain("issued twice");
        }
    }

    private static void assertNoErrors(Workload latest, Workload released) {
        assertThat(latest.exceptions()).isEmpty();
        assertThat(released.exceptions()).isEmpty();
    }

    private void change(
            TestCluster cluster,
            NodeProcess node,
            Distribution version,
            String what,
            Workload workload) {
        workload.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
        int code = node.terminate();
        cluster.install(version, node);
        cluster.restart(node);
        recorder.fired(node.id() + " " + what, "it ended with " + code + " and serves again");
        workload.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
    }

    private void replace(TestCluster cluster, NodeProcess node) throws SQLException {
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(cluster.url(), "ALTER CLUSTER REMOVE NODE " + node.id());
                    return true;
                });
        assertThat(node.awaitExit(LIMIT)).as(node.tail(20)).isZero();
        NodeAddress empty = node.address().withData(clusters.newDirectory().resolve(node.id()));
        cluster.join(empty);
        cluster.awaitMembers(3);
        recorder.fired(node.id() + " replaced", "its directory is " + empty.data());
    }
}

package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.Objects.requireNonNull;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.ReleasedData;
import io.nextval.testkit.Spread;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table of state × event. {@link StoredState} asserts the columns: position, options, grants,
 * keys, accounts and counters.
 */
@Timeout(400)
@Tag("thorough")
final class StateTableFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String STORED_NODE = "node.tar.gz";

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void restartCopiesMovesRenamesSnapshotInstallationReplacementAndRecovery() throws Exception {
        TestCluster cluster =
                clusters.start(
                        1, "-Dnextval.raft.snapshotThreshold=50", "-Dnextval.raft.logPreserve=5");
        StoredState state = StoredState.create(cluster.url());

        cluster.killAll();
        cluster.restartAll();
        state.assertKept("restart from the log", cluster.url());
        NodeProcess first = cluster.node("n1");
        first.terminate();
        cluster.restart(first);
        state.assertKept("restart from a snapshot", cluster.url());

        assertCopies(state, cluster.url(), "current");
        assertMovesAndRenames(state, cluster);

        // The log is cut behind a snapshot, so the nodes that stay have installed one.
        Sql.execute(cluster.url(), "CREATE SEQUENCE filler");
        for (int i = 0; i < 200; i++) {
            Sql.next(cluster.url(), "filler");
        }
        NodeProcess second = cluster.join(NodeAddress.create("n2", clusters.newDirectory()));
        NodeProcess third = cluster.join(NodeAddress.create("n3", clusters.newDirectory()));
        cluster.awaitMembers(3);
        assertThat(List.of(second.log(), third.log()))
                .allMatch(log -> log.contains("group 1: installed snapshot"));
        state.assertKept("snapshot installation", cluster.url(List.of(second)));
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(cluster.url(), "ALTER CLUSTER REMOVE NODE n1");
                    return true;
                });
        assertThat(first.awaitExit(LIMIT)).isZero();
        cluster.forget(first);
        state.assertKept("node replacement", cluster.url());

        cluster.killAll();
        Path data = second.address().data();
        Run recovery =
                Run.of("recover", "--data", data.toString(), "--margin", "70", "--yes").done();
        assertThat(recovery.out() + recovery.err())
                .contains("would get a new number", "nextval reconcile", "NEW COUNTERS SKIP 0");
        NodeProcess alone = clusters.launch(second.address(), second.address().arguments());
        await().atMost(LIMIT).until(() -> alone.log().contains(" ready: "));
        // The driver keeps a client for a second, and that client would refuse the new cluster.
        state.assertKept("recover", cluster.url() + "?connectTimeout=9001", 70, true);
    }

    /** Leaves one group with all slots, and three without any. */
    private static void assertMovesAndRenames(StoredState state, TestCluster cluster)
            throws SQLException {
        String url = cluster.url();
        List<String> names = Sql.rows(url, "SELECT name FROM nextval.sequences");
        Spread.setGroups(cluster, 4);
        assertThat(names).extracting(cluster::groupOf).isNotEmpty().doesNotContain(1);
        state.assertKept("slot move", url);

        Sql.execute(url, "CREATE SCHEMA attic");
        for (String name : names) {
            StoredState.run(
                    url,
                    "ALTER SEQUENCE " + name + " RENAME TO old_" + name,
                    "ALTER SEQUENCE old_" + name + " SET SCHEMA attic",
                    "ALTER SEQUENCE attic.old_" + name + " RENAME TO " + name,
                    "ALTER SEQUENCE attic." + name + " SET SCHEMA public");
        }
        Sql.execute(url, "DROP SCHEMA attic");
        state.assertKept("rename", url);

        Spread.setGroups(cluster, 1);
        state.assertKept("slot move back", url);
    }

    private void assertCopies(StoredState state, String url, String name) throws SQLException {
        String copy = "jdbc:nextval:mem:state-table-" + name;
        String file = clusters.newDirectory().resolve("dump.sql").toString();
        Run.of("dump", url, "-o", file, "--margin=0").done();

        Run.of("sql", copy + "-loaded", "-q", "-f", file).done();
        state.assertKept("dump and load", copy + "-loaded", 0, true);
        Run.of("import", "--from", file, "--to", copy + "-file", "--margin=30").done();
        state.assertKept("import from a file", copy + "-file", 30, true);
        Run.of("import", "--from", url, "--to", copy + "-cluster", "--margin=40").done();
        state.assertKept("import from a cluster", copy + "-cluster", 40, false);
    }

    @Test
    void upgradeCopiesMovesAndRenames() throws Exception {
        Optional<Distribution> release = Distribution.released();
        assumeTrue(release.isPresent(), "no released version in -Dnextval.released");
        TestCluster cluster = clusters.prepare(1);
        NodeProcess node = cluster.node("n1");
        cluster.install(release.get(), node);
        cluster.restartAll();
        StoredState state = StoredState.create(cluster.url());
        assertCopies(state, cluster.url(), "released");

        node.terminate();
        cluster.install(Distribution.find(), node);
        cluster.restart(node);
        state.assertKept("upgrade", cluster.url());
        assertMovesAndRenames(state, cluster);
    }

    static Stream<ReleasedData> olderReleases() {
        return ReleasedData.all().stream().filter(release -> release.has(STORED_NODE));
    }

    @ParameterizedTest
    @MethodSource("olderReleases")
    void theDataOfAnOlderReleaseOpens(ReleasedData release) throws Exception {
        Path data = release.unpack(STORED_NODE, clusters.newDirectory()).resolve("n1");
        StoredState state = StoredState.of(release, data);

        try (LocalNode node = LocalNode.start(data)) {
            state.assertKept("upgrade", node.url());
            state.assertCountersWork(node.url());
        }
    }

    @ParameterizedTest
    @MethodSource("olderReleases")
    @Tag("nightly")
    void theDataOfAnOlderReleaseIsCopiedMovedAndRenamed(ReleasedData release) throws Exception {
        TestCluster cluster = clusters.prepare(1);
        Path data = cluster.node("n1").address().data();
        release.unpack(STORED_NODE, requireNonNull(data.getParent()));
        StoredState state = StoredState.of(release, data);
        cluster.restartAll();

        state.assertKept("upgrade", cluster.url());
        assertCopies(state, cluster.url(), release.version());
        assertMovesAndRenames(state, cluster);
        state.assertCountersWork(cluster.url());
    }

    @Test
    @Tag("nightly")
    void datesFollowTheWallClockAcrossAFailoverAndARestart() throws Exception {
        TestCluster cluster = clusters.start(3, Clusters.DEFAULT_GROUPS);
        String url = cluster.url();
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(url, "CREATE SEQUENCE invoices WITH ACCOUNTS");
                    return true;
                });
        List<Optional<Instant>> first = drawAndSettleNow(url, 1);

        cluster.leaderOf(cluster.groupOf("invoices")).kill();
        List<Optional<Instant>> second = drawAndSettleNow(url, 2);

        // Log time stands still while all nodes are down; dates must not.
        cluster.killTogether(cluster.nodes().stream().filter(NodeProcess::running).toList());
        cluster.restartAll();
        drawAndSettleNow(url, 3);
        assertThat(StoredState.dates(url, 1)).isEqualTo(first);
        assertThat(StoredState.dates(url, 2)).isEqualTo(second);
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT count(*) FROM nextval.numbers WHERE drawn_at < now() - interval '1 hour'"))
                .containsExactly("0");
    }

    private static List<Optional<Instant>> drawAndSettleNow(String url, long number)
            throws SQLException {
        Instant before = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        assertThat(Sql.next(url, "invoices")).isEqualTo(number);
        Instant between = Instant.now();
        Sql.execute(url, "SELECT settle('invoices', " + number + ")");
        List<Optional<Instant>> dates = StoredState.dates(url, number);
        assertThat(dates.get(0).orElseThrow()).isBetween(before, between);
        assertThat(dates.get(1).orElseThrow())
                .isBetween(between.truncatedTo(ChronoUnit.MILLIS), Instant.now());
        return dates;
    }
}

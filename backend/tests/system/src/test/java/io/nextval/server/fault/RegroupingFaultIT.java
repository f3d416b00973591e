package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.state.value.Slots;
import io.nextval.testkit.Alone;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Spread;
import io.nextval.testkit.Sql;
import io.nextval.testkit.SteadyCaller;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The groups follow the operator's statement, and callers notice no more than a pause. */
@Timeout(400)
@Tag("thorough")
@Tag("nightly")
class RegroupingFaultIT {
    private static final List<String> SEQUENCES =
            IntStream.range(0, 60).mapToObj(i -> "s" + i).toList();
    private static final int ANSWERS_BETWEEN_STEPS = 500;
    private static final long PAUSE_NANOS = 40_000_000;

    /** The aim is one second. This bound also holds on a machine that is busy with other work. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    @RegisterExtension final Clusters clusters = new Clusters();

    private final long seed = Seed.next("regrouping");
    private final HistoryRecorder recorder =
            new HistoryRecorder(seed, SEQUENCES.stream().map(SequenceRule::ascending).toList());
    private final AtomicLong keys = new AtomicLong();

    @Test
    void slotsAndLeadersFollowOneThreeFiveAndThreeNodes() throws SQLException {
        Optional<Distribution> older = Distribution.released();
        assumeTrue(older.isPresent(), "no released version in -Dnextval.released");
        List<Driver> drivers = new ArrayList<>();
        drivers.add(older.get().driver());
        TestCluster cluster = clusters.start(1);
        // The callers know only the first node, which leaves in the end.
        String url = cluster.url();
        for (String sequence : SEQUENCES) {
            Sql.execute(url, "CREATE SEQUENCE " + sequence);
        }
        List<Workload.Client> clients = new ArrayList<>();
        drivers.add(DriverManager.getDriver(url));
        for (Driver driver : drivers) {
            for (int i = 0; i < 3; i++) {
                clients.add(
                        caller(
                                driver.connect(url, new Properties()),
                                new Random(seed + clients.size())));
            }
        }

        long begin = System.nanoTime();
        try (Workload load = new Workload("caller", clients, () -> PAUSE_NANOS, recorder)) {
            step(cluster, load, "1 node", () -> {});
            step(cluster, load, "1 to 3 nodes", () -> join(cluster, "n2", "n3"));
            step(cluster, load, "3 to 5 nodes", () -> join(cluster, "n4", "n5"));
            step(
                    cluster,
                    load,
                    "5 to 3 nodes",
                    () -> Stream.of("n1", "n4").map(cluster::node).forEach(cluster::remove));
            load.stop();
            recorder.healthy(begin, System.nanoTime());
            assertThat(load.exceptions()).isEmpty();
        }
        Report report = Verdicts.assertHeld(recorder);
        System.out.println(
                "longest silence of a sequence: " + report.longestSilence().toMillis() + " ms");
        assertThat(Sql.rows(cluster.url(), "SELECT name FROM nextval.sequences"))
                .containsExactlyInAnyOrderElementsOf(SEQUENCES);
    }

    private void join(TestCluster cluster, String... ids) {
        List<NodeProcess> nodes =
                Stream.of(ids)
                        .map(
                                id ->
                                        cluster.prepareJoin(
                                                NodeAddress.create(id, clusters.newDirectory())))
                        .toList();
        nodes.forEach(NodeProcess::start);
        nodes.forEach(cluster::awaitAnswering);
    }

    /** After the change, the operator asks for one group per node. Each node then leads one. */
    private void step(TestCluster cluster, Workload load, String name, Runnable change) {
        System.out.println(name + ", before: " + Spread.at(cluster.nodes().get(0)));
        long begin = System.nanoTime();
        change.run();
        int nodes = cluster.nodes().size();
        Spread.setGroups(cluster, nodes);
        Spread.awaitEach(
                cluster,
                spread -> {
                    assertThat(spread.isEvenOver(nodes)).as("%s", spread).isTrue();
                    assertThat(spread.groupsByLeader().values())
                            .as("%s", spread)
                            .hasSize(nodes)
                            .allMatch(groups -> groups.size() == 1);
                });
        String after = Spread.at(cluster.nodes().get(0)).toString();
        System.out.printf("%s, after %.1f s: %s%n", name, (System.nanoTime() - begin) / 1e9, after);
        load.awaitAnswers(ANSWERS_BETWEEN_STEPS);
    }

    /** Calls {@code nextval}, and {@code number_for} with new keys and with those of any caller. */
    private Workload.Client caller(Connection connection, Random random) {
        return new Workload.Client() {
            @Override
            public void call() throws SQLException {
                int kind = random.nextInt(3);
                long turn = kind == 0 ? keys.getAndIncrement() : random.nextLong(1 + keys.get());
                String sequence = SEQUENCES.get((int) (turn % SEQUENCES.size()));
                draw(connection, sequence, kind == 2 ? null : "key " + turn);
            }

            @Override
            public void close() {
                try {
                    connection.close();
                } catch (SQLException e) {
                    throw new IllegalStateException("cannot close a connection", e);
                }
            }
        };
    }

    private void draw(Connection connection, String sequence, @Nullable String key)
            throws SQLException {
        String sql =
                key == null
                        ? "SELECT nextval('" + sequence + "')"
                        : "SELECT number_for('" + sequence + "', ?)";
        HistoryRecorder.Call call = recorder.invoke(sequence, 1, key);
        Range values;
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (key != null) {
                statement.setString(1, key);
            }
            try (ResultSet result = statement.executeQuery()) {
                values = Sql.range(result, 1);
            }
        } catch (SQLException e) {
            call.unknown();
            throw e;
        }
        call.granted(values);
    }

    /** Every node stores every group, so a second group would add no capacity. */
    @Test
    void aNewClusterKeepsItsOneGroupForMillionsOfAccounts() throws SQLException {
        TestCluster cluster =
                clusters.start(3, Clusters.DEFAULT_GROUPS, Clusters.BUSY_NODES, "-Xmx1g");
        String url = cluster.url();
        for (String sequence : SEQUENCES.subList(0, 30)) {
            Sql.execute(url, "CREATE SEQUENCE " + sequence + " WITH ACCOUNTS");
            Sql.execute(
                    url, "SELECT max(nextval('" + sequence + "')) FROM generate_series(1, 100000)");
        }

        cluster.killAll();
        cluster.restartAll();
        for (String sequence : SEQUENCES.subList(0, 30)) {
            assertThat(Sql.next(url, sequence)).isEqualTo(100_001);
        }
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT group_id, planned_slots FROM nextval.groups WHERE group_id > 0"))
                .containsExactly("1|4096");
    }

    @Test
    @Alone
    void aCallerPausesBrieflyWhileItsSlotMoves() throws SQLException {
        TestCluster cluster = clusters.start(3);
        // The first is in group 3, and moves with each statement. The second stays in group 1.
        String moving = "receipts";
        String staying =
                SEQUENCES.stream()
                        .filter(name -> Slots.of("public", name) < Slots.COUNT / 4)
                        .findFirst()
                        .orElseThrow();
        Sql.execute(cluster.url(), "CREATE SEQUENCE " + moving);
        Sql.execute(cluster.url(), "CREATE SEQUENCE " + staying);
        cluster.awaitLeadersWhereTheyBelong();

        try (SteadyCaller moved = new SteadyCaller(cluster.url(), moving);
                SteadyCaller other = new SteadyCaller(cluster.url(), staying)) {
            moved.awaitAnswers(100);
            for (int groups : List.of(2, 4)) {
                int before = cluster.groupOf(moving);
                moved.forgetWaits();
                other.forgetWaits();

                Spread.setGroups(cluster, groups);

                moved.awaitAnswers(20);
                other.awaitAnswers(20);
                System.out.printf(
                        "SET GROUPS %d: the longest call took %d ms in a slot that moved, %d ms in one that stayed%n",
                        groups, moved.longestWait().toMillis(), other.longestWait().toMillis());
                assertThat(cluster.groupOf(moving)).isNotEqualTo(before);
                assertThat(cluster.groupOf(staying)).isOne();
                assertThat(List.of(moved.longestWait(), other.longestWait()))
                        .allSatisfy(wait -> assertThat(wait).isLessThan(WAIT_MAX));
            }
        }
    }
}

package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.server.soak.testbed.NodeLogs;
import io.nextval.server.soak.wire.Terms.Succession;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.history.Failures;
import io.nextval.testkit.history.Failures.LeaderChange;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Position;
import io.nextval.testkit.history.Range;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Draws, reads and comments on a sequence with {@code CACHE n ORDER}. Its values stay unique and in
 * order, and only a killed leader loses a block.
 */
final class OrderedRounds {
    private static final String SEQUENCE = "ids";
    private static final int CACHE = 50;
    private static final int CALLERS = 2;
    private static final int DRAWS_PER_ROUND = 10;

    /** Half of the driver's default {@code answerTimeout}. */
    private static final Duration RETRY_AFTER = Duration.ofMillis(750);

    private final TestCluster cluster;
    private final String url;
    private final HistoryRecorder history =
            new HistoryRecorder(0, List.of(SequenceRule.ordered(SEQUENCE, CACHE)));

    /** The sequence stays strict until the cluster knows the versions of all its nodes. */
    OrderedRounds(TestCluster cluster) throws SQLException {
        this.cluster = cluster;
        this.url = cluster.url();
        Sql.execute(url, "CREATE SEQUENCE " + SEQUENCE);
        await().atMost(Duration.ofSeconds(30))
                .pollDelay(Duration.ZERO)
                .untilAsserted(
                        () -> {
                            Sql.execute(url, "ALTER SEQUENCE ids CACHE " + CACHE + " ORDER");
                            assertThat(
                                            Sql.rows(
                                                    url,
                                                    "SELECT strictness FROM nextval.sequences WHERE name = 'ids'"))
                                    .containsExactly("ordered");
                        });
    }

    int group() {
        return cluster.groupOf(SEQUENCE);
    }

    void start(Rounds rounds) {
        for (int caller = 0; caller < CALLERS; caller++) {
            rounds.repeat("ordered" + caller, this::round);
        }
    }

    private void round(int number) throws SQLException {
        for (int i = 0; i < DRAWS_PER_ROUND; i++) {
            draw();
        }
        if (number % 2 == 0) {
            long begin = System.nanoTime();
            long lastValue = Long.parseLong(Sql.rows(url, "SELECT last_value FROM ids").get(0));
            history.add(new Position.Read(SEQUENCE, begin, System.nanoTime(), lastValue));
        } else {
            Sql.execute(url, "COMMENT ON SEQUENCE ids IS 'round " + number + "'");
        }
    }

    private void draw() throws SQLException {
        HistoryRecorder.Call call = history.invoke(SEQUENCE, 1);
        call.granted(Range.of(Sql.next(url, SEQUENCE)));
    }

    /** Call it after the rounds have ended. */
    void assertHeld(List<Rounds.Kill> kills) throws SQLException {
        draw(); // shows what the last leader has lost
        Path directory = requireNonNull(cluster.nodes().get(0).address().data().getParent());
        NodeLogs logs =
                new NodeLogs(directory, cluster.nodes().stream().map(NodeProcess::id).toList());
        long precision = NodeLogs.PRECISION.toNanos();
        List<LeaderChange> changes =
                logs.successions(group()).stream()
                        .map(
                                each ->
                                        new LeaderChange(
                                                each.nanos() - precision,
                                                each.nanos() + precision,
                                                wasKilled(each, kills),
                                                SEQUENCE::equals))
                        .toList();
        assertThat(changes).as("changes of the leader").anyMatch(LeaderChange::failed);

        Failures failures =
                new Failures(changes, Optional.of(RETRY_AFTER), ended -> Long.MAX_VALUE);
        Report report = HistoryChecker.check(history.history().with(failures));
        assertThat(report.verdict()).as("%s", report).isEqualTo(Report.Verdict.HELD);
    }

    private static boolean wasKilled(Succession succession, List<Rounds.Kill> kills) {
        return kills.stream()
                .anyMatch(
                        kill ->
                                kill.node().equals(succession.leader())
                                        && kill.fromNanos() <= succession.nanos()
                                        && succession.nanos() <= kill.untilNanos());
    }
}

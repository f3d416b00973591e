package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Draws without a date from nodes whose wall clocks are 400 days ahead. */
@Timeout(300)
@Tag("thorough")
class WrongClockFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration ERROR = Duration.ofDays(400);
    private static final String DRAW = "SELECT nextcode('inv')";

    @RegisterExtension final Clusters clusters = new Clusters();

    private final Map<NodeProcess, FaultyMachine> machines = new HashMap<>();

    /** The offset of a correct clock. It keeps the test far from midnight. */
    private final Duration correct =
            Duration.between(Instant.now(), Instant.parse("2031-06-15T12:00:00Z"));

    private TestCluster start(int size) {
        assumeTrue(FaultyMachine.isPossible(), "no C compiler");
        TestCluster cluster = clusters.prepare(size);
        Path scratch = clusters.newDirectory();
        for (NodeProcess node : cluster.nodes()) {
            machines.put(node, FaultyMachine.attach(node, scratch));
            setError(node, Duration.ZERO);
        }
        cluster.restartAll();
        cluster.awaitLeadersWhereTheyBelong();
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            cluster.url(),
                            "CREATE SEQUENCE inv PER YEAR TIME ZONE 'UTC' FORMAT '{YYYY}-{N}'"
                                    + " WITH DATES IN ORDER WITH ACCOUNTS");
                    return true;
                });
        return cluster;
    }

    private void setError(NodeProcess node, Duration error) {
        requireNonNull(machines.get(node)).clockOffset(correct.plus(error));
    }

    @Test
    void aLeaderWithAWrongClockIsReportedAndDecidesNoDate() throws SQLException {
        TestCluster cluster = start(3);
        String url = cluster.url();
        NodeProcess leader = cluster.leaderOf(cluster.groupOf("inv"));
        Sql.execute(url, "CREATE SEQUENCE builds");
        assertThat(Sql.rows(url, "SELECT number_for('builds', 'a')")).containsExactly("1");
        assertThat(Sql.rows(url, DRAW)).containsExactly("2031-1");

        setError(leader, ERROR);
        assertThat(Sql.rows(url, DRAW)).containsExactly("2031-2");
        assertThat(Sql.rows(url, "SELECT nextcode('inv', key => 'a')")).containsExactly("2031-3");
        assertThat(Sql.rows(url, "SELECT nextcode('inv', on_date => current_date)"))
                .containsExactly("2031-4");
        assertThat(Sql.rows(url, "SELECT peekcode('inv')")).containsExactly("2031-5");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT count(*) FROM nextval.numbers WHERE drawn_at < '2032-01-01'"))
                .containsExactly("4");
        assertThat(Sql.rows(url, "SELECT number_for('builds', 'a')")).containsExactly("1");
        assertThat(Sql.failure(url, "ALTER SEQUENCE inv CLOSE BEFORE '2032-01-01'").getMessage())
                .contains("would close future dates");

        String problem =
                "the clock of node " + leader.id() + " is 400 days ahead of the other nodes";
        for (NodeProcess node : cluster.nodes()) {
            awaitProblems(cluster.url(List.of(node)), problem);
            assertThat(Metrics.clockOffsetSeconds(node))
                    .isBetween(
                            node.equals(leader) ? ERROR.toSeconds() - 10 : -10,
                            node.equals(leader) ? ERROR.toSeconds() + 10 : 10);
        }
        assertThat(failedStatus(url)).contains(problem);
        await().atMost(LIMIT).until(() -> leader.log().contains(problem));

        setError(leader, Duration.ZERO);
        awaitProblems(url);
        assertThat(Sql.rows(url, DRAW)).containsExactly("2031-5");
    }

    @Test
    @Tag("nightly")
    void twoNodesThatDisagreeHoldOnlyTheDrawsThatNeedTodaysDate() throws SQLException {
        TestCluster cluster = start(3);
        NodeProcess down = cluster.node("n3");
        List<NodeProcess> left = List.of(cluster.node("n1"), cluster.node("n2"));
        String url = cluster.url(left);
        assertThat(Sql.rows(url, DRAW)).containsExactly("2031-1");
        down.kill();
        assertThat(Sql.rows(url, DRAW)).containsExactly("2031-2");

        NodeProcess wrong = cluster.leaderOf(cluster.groupOf("inv"));
        setError(wrong, ERROR);
        assertThat(Sql.rows(url, DRAW)).as("n3's last time decides").containsExactly("2031-3");

        left.forEach(NodeProcess::kill);
        left.forEach(NodeProcess::start);
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> problems(url).toString().contains("differ by 400 days"));
        assertThat(Sql.rows(url, "SELECT nextcode('inv', on_date => '2031-06-15')"))
                .containsExactly("2031-4");
        String impatient = url + (url.contains("?") ? "&" : "?") + "retryTimeout=5000";
        for (String draw : List.of(DRAW, "SELECT nextcode('inv', on_date => current_date)")) {
            assertThat(Sql.failure(impatient, draw).getMessage()).contains("differ by 400 days");
        }

        setError(wrong, Duration.ZERO);
        assertThat(Sql.rows(url, DRAW)).containsExactly("2031-5");
    }

    @Test
    @Tag("nightly")
    void aSingleNodeReportsAJumpAndKeepsServing() throws SQLException {
        TestCluster cluster = start(1);
        NodeProcess node = cluster.node("n1");
        assertThat(Sql.rows(cluster.url(), DRAW)).containsExactly("2031-1");

        setError(node, ERROR);
        awaitProblems(cluster.url(), "the clock of node n1 has jumped 400 days forward");
        assertThat(Metrics.clockOffsetSeconds(node)).isGreaterThan(ERROR.toSeconds() - 10);
        assertThat(Sql.rows(cluster.url(), DRAW)).containsExactly("2032-1");

        setError(node, Duration.ZERO);
        awaitProblems(cluster.url());
    }

    private static List<String> problems(String url) throws SQLException {
        return Sql.rows(url, "SELECT problem FROM nextval.problems WHERE kind = 'clock_wrong'");
    }

    private static void awaitProblems(String url, String... expected) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(problems(url)).containsExactly(expected));
    }

    private static String failedStatus(String url) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        int exitCode =
                new Launcher(new Streams(new BufferedReader(new StringReader("")), writer, writer))
                        .run("status", url);
        assertThat(exitCode).as(out.toString()).isEqualTo(1);
        return out.toString();
    }
}

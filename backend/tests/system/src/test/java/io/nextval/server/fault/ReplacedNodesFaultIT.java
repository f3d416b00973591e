package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Operation;
import io.nextval.testkit.history.Outcome;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Nodes join and leave under load, and callers notice no more than a pause. */
@Timeout(400)
@Tag("thorough")
class ReplacedNodesFaultIT {
    private static final List<String> SEQUENCES = List.of("orders", "bills", "tickets");
    private static final int ANSWERS_BETWEEN_CHANGES = Size.of(100, 300);
    private static final int CALLERS = 12;
    private static final int KILL_NINE = 137;

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void everyNodeInTurnLosesItsDiskAndIsReplacedUntilNoneOfTheFirstIsLeft() throws SQLException {
        long seed = Seed.next("replaced disks");
        HistoryRecorder recorder = recorder(seed);
        TestCluster cluster = clusters.start(3);
        create(cluster);
        List<NodeProcess> first = cluster.nodes();
        first.forEach(node -> recorder.plan(node.id() + " replaced"));

        long begin = System.nanoTime();
        try (Workload workload =
                new Workload("caller", cluster.url(), SEQUENCES, CALLERS, seed, recorder)) {
            for (NodeProcess node : first) {
                workload.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
                assertThat(node.kill()).isEqualTo(KILL_NINE);
                Sql.execute(urlWithout(cluster, node), "ALTER CLUSTER REMOVE NODE " + node.id());
                NodeAddress empty =
                        node.address().withData(clusters.newDirectory().resolve(node.id()));
                cluster.join(empty);
                cluster.awaitMembers(3);
                recorder.fired(node.id() + " replaced", "its directory is " + empty.data());
            }
            workload.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
            workload.stop();
            recorder.healthy(begin, System.nanoTime());
            assertThat(workload.exceptions()).isEmpty();
        }
        assertHeld(recorder);
    }

    @Test
    void aClusterGrowsFromOneNodeToFiveAndShrinksToOne() throws SQLException {
        long seed = Seed.next("growing cluster");
        HistoryRecorder recorder = recorder(seed);
        TestCluster cluster = clusters.start(1);
        create(cluster);
        List<String> joining = List.of("n2", "n3", "n4", "n5");
        List<String> leaving = List.of("n1", "n4", "n2", "n5");
        joining.forEach(id -> recorder.plan(id + " joined"));
        leaving.forEach(id -> recorder.plan(id + " left"));

        long begin = System.nanoTime();
        try (Workload workload =
                new Workload("caller", cluster.url(), SEQUENCES, CALLERS, seed, recorder)) {
            for (String id : joining) {
                workload.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
                cluster.join(NodeAddress.create(id, clusters.newDirectory()));
                recorder.fired(id + " joined", "it answers");
            }
            cluster.awaitMembers(5);
            for (String id : leaving) {
                workload.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
                cluster.remove(cluster.node(id));
                recorder.fired(id + " left", "it ended by itself");
            }
            workload.awaitAnswers(ANSWERS_BETWEEN_CHANGES);
            workload.stop();
            recorder.healthy(begin, System.nanoTime());
            assertThat(workload.exceptions()).isEmpty();
        }
        assertHeld(recorder);
    }

    private static HistoryRecorder recorder(long seed) {
        return new HistoryRecorder(seed, SEQUENCES.stream().map(SequenceRule::ascending).toList());
    }

    private static void create(TestCluster cluster) throws SQLException {
        for (String sequence : SEQUENCES) {
            Sql.execute(cluster.url(), "CREATE SEQUENCE " + sequence);
        }
    }

    private static String urlWithout(TestCluster cluster, NodeProcess node) {
        return cluster.url(cluster.nodes().stream().filter(n -> !n.equals(node)).toList());
    }

    private static void assertHeld(HistoryRecorder recorder) {
        Report report = Verdicts.assertHeld(recorder);
        System.out.println("longest pause: " + longestPauseMillis(recorder) + " ms");
        assertThat(report.count(Outcome.UNKNOWN)).isZero();
        assertThat(report.count(Outcome.FAILED)).isZero();
    }

    /** The longest time in which no caller got an answer. */
    private static long longestPauseMillis(HistoryRecorder recorder) {
        List<Operation> answered = new ArrayList<>(recorder.history().operations());
        answered.sort(Comparator.comparingLong(Operation::returnNanos));
        long longest = 0;
        for (int i = 1; i < answered.size(); i++) {
            longest =
                    Math.max(
                            longest,
                            answered.get(i).returnNanos() - answered.get(i - 1).returnNanos());
        }
        return TimeUnit.NANOSECONDS.toMillis(longest);
    }
}

package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Voters;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Five nodes tolerate two failures by default. */
@Timeout(400)
@Tag("thorough")
@Tag("nightly")
class FiveNodesFaultIT {
    private static final List<String> SEQUENCES =
            IntStream.range(0, 20).mapToObj(i -> "s" + i).toList();

    @RegisterExtension final Clusters clusters = new Clusters();

    private final long seed = Seed.next("five nodes");
    private final HistoryRecorder recorder =
            new HistoryRecorder(seed, SEQUENCES.stream().map(SequenceRule::ascending).toList());

    @Test
    void everySequenceServesAfterTwoOfFiveNodesDie() throws Exception {
        TestCluster cluster = clusters.start(5);
        for (String sequence : SEQUENCES) {
            Sql.execute(cluster.url(), "CREATE SEQUENCE " + sequence);
        }
        cluster.awaitLeadersWhereTheyBelong();
        recorder.plan("two killed");
        try (Workload load = new Workload("caller", cluster.url(), SEQUENCES, 4, seed, recorder)) {
            load.awaitAnswers(Size.of(150, 300));
            List<NodeProcess> two = cluster.nodes().subList(1, 3);
            recorder.fired("two killed", "exit codes " + cluster.killTogether(two));
            cluster.awaitLeaders();
            load.awaitAnswers(Size.of(150, 300));
            load.stop();
            assertThat(load.exceptions()).isEmpty();
        }
        Verdicts.assertHeld(recorder);
        for (String sequence : SEQUENCES) {
            assertThat(Sql.next(cluster.url(), sequence)).isPositive();
        }

        Sql.execute(cluster.url(), "ALTER CLUSTER REMOVE NODE n2");
        // The groups still change their voters and leaders, and a removal is refused meanwhile.
        await("the second removal")
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptionsMatching(
                        e -> e instanceof SQLException sql && "55000".equals(sql.getSQLState()))
                .untilAsserted(() -> Sql.execute(cluster.url(), "ALTER CLUSTER REMOVE NODE n3"));
        Voters.awaitEach(
                cluster, group -> assertThat(group.members()).containsExactly("n1", "n4", "n5"));
    }
}

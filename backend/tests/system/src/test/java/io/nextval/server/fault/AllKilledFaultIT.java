package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.util.List;

/** All nodes are killed at once while calls are in flight, and then restarted. */
@Timeout(180)
@Tag("thorough")
class AllKilledFaultIT {
    private static final List<String> SEQUENCES = List.of("orders", "bills", "tickets");

    @RegisterExtension final ClusterPool pool = new ClusterPool();

    @Test
    void nothingIssuedBeforeIsIssuedAgainWhenAllNodesAreKilledAtOnce() throws SQLException {
        long seed = Seed.next("all killed");
        HistoryRecorder recorder =
                new HistoryRecorder(seed, SEQUENCES.stream().map(SequenceRule::ascending).toList());
        TestCluster cluster = pool.lease();
        for (String sequence : SEQUENCES) {
            Sql.execute(cluster.url(), "CREATE SEQUENCE " + sequence);
        }
        recorder.plan("all killed at once");

        try (Workload workload =
                new Workload("caller", cluster.url(), SEQUENCES, 32, seed, recorder)) {
            for (int round = 1; round <= 2; round++) {
                workload.awaitAnswers(Size.of(200, 500));
                List<Integer> codes = cluster.killAll();
                assertThat(codes).containsOnly(137);
                recorder.fired("all killed at once", "round " + round + " exit codes " + codes);
                cluster.restartAll();
            }
            workload.awaitAnswers(Size.of(200, 500));
            workload.stop();
            assertThat(workload.exceptions()).isEmpty();
        }
        Verdicts.assertHeld(recorder);
    }
}

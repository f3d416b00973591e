package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NextvalScript;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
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

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A learner takes the vote of a node that stays dead, and gives it back when the node returns. */
@Timeout(400)
@Tag("thorough")
class DeadVoterFaultIT {
    private static final List<String> ORDERS = List.of("orders");
    private static final Duration DELAY = Duration.ofSeconds(6);

    @RegisterExtension final Clusters clusters = new Clusters();

    private final long seed = Seed.next("dead voter");
    private final HistoryRecorder recorder =
            new HistoryRecorder(seed, List.of(SequenceRule.ascending("orders")));

    @Test
    void fourNodesSurviveTwoDeathsInARowAndReturnToTheirLayout() throws Exception {
        TestCluster cluster =
                clusters.start(
                        4,
                        "-Dnextval.raft.groups=1",
                        "-Dnextval.raft.replaceVoterAfterMillis=" + DELAY.toMillis());
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        awaitVoters(cluster, "n2", "n3", "n4");
        cluster.awaitMembers(3);
        NodeProcess first = cluster.node("n2");
        NodeProcess second = cluster.node("n3");
        recorder.plan("killed");

        try (Workload load = new Workload("caller", cluster.url(), ORDERS, 2, seed, recorder)) {
            load.awaitAnswers(100);
            long killedNanos = System.nanoTime();
            recorder.fired("killed", "exit code " + first.kill());
            awaitVoters(cluster, "n1", "n3", "n4");
            assertThat(Duration.ofNanos(System.nanoTime() - killedNanos)).isGreaterThan(DELAY);
            awaitStatus(cluster, "tolerates 1 more node failure\n");

            recorder.fired("killed", "exit code " + second.kill());
            cluster.awaitLeaders();
            load.awaitAnswers(100);
            awaitStatus(cluster, "cannot tolerate a node failure\n");

            // Its log still says that it votes. It is needed at once, in place of the second.
            cluster.restart(first);
            awaitVoters(cluster, "n1", "n2", "n4");
            cluster.restart(second);
            awaitVoters(cluster, "n2", "n3", "n4");
            load.awaitAnswers(100);
            load.stop();
            assertThat(load.exceptions()).isEmpty();
        }
        Verdicts.assertHeld(recorder);
        assertThat(cluster.nodes()).allMatch(NodeProcess::running);
    }

    private static void awaitVoters(TestCluster cluster, String... voters) {
        Voters.awaitEach(cluster, group -> assertThat(group.members()).containsExactly(voters));
    }

    private void awaitStatus(TestCluster cluster, String line) throws IOException {
        NextvalScript script =
                NextvalScript.create(clusters.newDirectory(), cluster.node("n1").address());
        String command = "nextval status '" + cluster.url() + "'";
        await(line)
                .atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(script.output("status", command)).contains(line));
    }
}

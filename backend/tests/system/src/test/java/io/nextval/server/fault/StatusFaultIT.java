package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Health;
import io.nextval.testkit.NextvalScript;
import io.nextval.testkit.NodeProcess;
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

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The output of {@code nextval status} and the health checks while real processes run, die and
 * restart.
 */
@Tag("thorough")
@Timeout(300)
class StatusFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<String> ORDERS = List.of("orders");

    @RegisterExtension final Clusters clusters = new Clusters();
    @RegisterExtension final ClusterPool pool = new ClusterPool();

    @Test
    void reportsHealthyUnderLoadAndUnhealthyWhenANodeIsKilled() throws Exception {
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        cluster.awaitLeadersWhereTheyBelong();
        Path directory = clusters.newDirectory();
        NodeProcess first = cluster.nodes().get(0);
        NextvalScript script = NextvalScript.create(directory, first.address());
        HistoryRecorder recorder =
                new HistoryRecorder(1, List.of(SequenceRule.ascending("orders")));
        try (Workload load = new Workload("load", cluster.url(), ORDERS, 8, 1, recorder)) {
            load.awaitAnswers(Size.of(200, 1_000));
            await("the nodes have counted a few seconds")
                    .atMost(LIMIT)
                    .untilAsserted(
                            () ->
                                    assertThat(status(script, cluster.url(), ""))
                                            .endsWith("exit code 0\n")
                                            .containsPattern("[1-9][0-9,.]* numbers/s, [1-9]")
                                            .contains("healthy: no action is needed\n")
                                            .doesNotContain("action needed"));
            assertThat(status(script, cluster.url(), "--format json"))
                    .contains("\"well\": true, \"problems\": []")
                    .contains("\"tolerated_failures\": 1")
                    .containsPattern("\"p99_ms\": [0-9]")
                    .hasLineCount(2);

            // The command gets the address of only one node, which is then killed.
            Path seen = directory.resolve("seen");
            Process watch =
                    script.start(
                            "exec nextval status --watch 0.5 --format=json "
                                    + cluster.url(List.of(first))
                                    + " > "
                                    + seen);
            try {
                awaitSeen(seen, "\"seen_by\": \"n1\"");
                assertThat(first.kill()).isEqualTo(137);
                awaitSeen(seen, "\"seen_by\": \"n[23]\", \"well\": false.*node n1 does not answer");
                assertThat(status(script, cluster.url(), ""))
                        .contains("no answer: ", "action needed: node n1 does not answer")
                        .endsWith("exit code 1\n");
                cluster.restart(first);
                awaitSeen(seen, "\"seen_by\": \"n[23]\", \"well\": true");
            } finally {
                watch.destroy();
            }
        }
    }

    /** The groups reach a restarted node one after another; the first must not make it ready. */
    @Test
    void aRestartedNodeIsNotReadyBeforeItHasCaughtUpInEveryGroup() throws Exception {
        TestCluster cluster = pool.lease();
        NodeProcess restarted = cluster.nodes().get(2);
        restarted.terminate();

        restarted.start();

        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .ignoreException(UncheckedIOException.class)
                .until(() -> Health.of(restarted).status() == 200);
        assertThat(Health.started(restarted).text()).isEqualTo("ready\n");
    }

    private static String status(NextvalScript script, String url, String options)
            throws IOException, InterruptedException {
        return script.output(
                "status", "nextval status " + options + " '" + url + "'; echo exit code $?");
    }

    /** The last line, which may not be complete yet. */
    private static void awaitSeen(Path file, String pattern) {
        await(pattern)
                .atMost(LIMIT)
                .untilAsserted(
                        () -> {
                            List<String> lines = Files.readAllLines(file);
                            assertThat(lines.subList(Math.max(0, lines.size() - 1), lines.size()))
                                    .singleElement()
                                    .asString()
                                    .containsPattern(pattern);
                        });
    }
}

package io.nextval.server.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;
import io.nextval.testkit.history.Violation;
import io.nextval.wire.NodeInfo;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster under load loses its quorum permanently, and is recovered from one directory. */
@Timeout(300)
@Tag("thorough")
final class RecoverFaultIT {
    private static final List<String> SEQUENCES = List.of("orders", "bills", "fast", "ids");

    @RegisterExtension final Clusters clusters = new Clusters();

    private final long seed = Seed.next("recover");
    private final HistoryRecorder recorder =
            new HistoryRecorder(
                    seed,
                    List.of(
                            SequenceRule.ascending("orders"),
                            SequenceRule.ascending("bills"),
                            SequenceRule.ascending("ids"),
                            new SequenceRule("fast", 0, 1, 1, false)));

    private TestCluster cluster() throws SQLException {
        TestCluster cluster = clusters.start(3);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        Sql.execute(cluster.url(), "CREATE SEQUENCE bills");
        Sql.execute(cluster.url(), "CREATE SEQUENCE fast CACHE 50");
        Sql.execute(cluster.url(), "CREATE SEQUENCE ids CACHE 1000 ORDER");
        return cluster;
    }

    @Test
    void continuesAfterEveryIssuedNumberWhenAllNodesWereKilledUnderLoad() throws Exception {
        TestCluster cluster = cluster();
        recorder.plan("all killed");
        try (Workload load = new Workload("caller", cluster.url(), SEQUENCES, 16, seed, recorder)) {
            load.awaitAnswers(Size.of(400, 2_000));
            recorder.fired("all killed", "exit codes " + cluster.killAll());
        }
        delete(cluster.nodes().get(0).address().data());
        delete(cluster.nodes().get(1).address().data());

        Path left = cluster.nodes().get(2).address().data();
        RecoverRun.of(left, "--yes").done();

        assertGoesOn(alone("n3", left));
    }

    /** The other nodes had issued hundreds of numbers that this directory lacks. */
    @Test
    void recoversFromAStaleDirectoryIfTheMarginCoversTheMissingNumbers() throws Exception {
        TestCluster cluster = cluster();
        NodeProcess left = cluster.nodes().get(0);
        recorder.plan("left behind");
        try (Workload load = new Workload("caller", cluster.url(), SEQUENCES, 16, seed, recorder)) {
            load.awaitAnswers(Size.of(200, 500));
            assertThat(left.kill()).isEqualTo(137);
            load.awaitAnswers(Size.of(400, 2_000));
            List<NodeProcess> others = cluster.nodes().subList(1, 3);
            recorder.fired("left behind", "exit codes " + cluster.killTogether(others));
        }

        RecoverRun.of(left.address().data(), "--margin", "1000000", "--yes").done();

        assertGoesOn(alone("n1", left.address().data()));
    }

    private NodeProcess alone(String id, Path data) {
        NodeAddress address = NodeAddress.create(id, clusters.newDirectory()).withData(data);
        NodeProcess node = clusters.launch(address, address.arguments());
        awaitReady(node);
        return node;
    }

    private static void awaitReady(NodeProcess node) {
        await(node.id() + " is ready")
                .atMost(Duration.ofSeconds(60))
                .until(() -> node.log().contains(" ready: "));
    }

    private void assertGoesOn(NodeProcess node) throws SQLException {
        String url = "jdbc:nextval://" + node.address().client() + "/public";
        try (Workload load = new Workload("later", url, SEQUENCES, 16, seed + 100, recorder)) {
            load.awaitAnswers(Size.of(400, 2_000));
            load.stop();
            assertThat(load.exceptions()).isEmpty();
        }
        assertThat(Sql.rows(url, "SELECT name, strictness FROM nextval.sequences"))
                .containsExactlyInAnyOrder(
                        "orders|strict", "bills|strict", "fast|cached", "ids|ordered");
        Report report = HistoryChecker.check(recorder.history());
        assertThat(report.counts().keySet())
                .as(report.toString())
                .containsExactly(Violation.Kind.GAP); // the margin
        assertThat(report.faults()).allMatch(fault -> fault.times() > 0);
    }

    /**
     * The recovered node runs where the old one looks for a member of its groups. It has a larger
     * heap than the old members, which must not limit its memory budget.
     */
    @Test
    void aReturningNodeOfTheOldClusterIsRejectedAndStops() throws Exception {
        TestCluster cluster = clusters.start(3, "-Xmx112m");
        awaitBudget(cluster.nodes(), "1\\d\\d");
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(cluster.killAll()).containsOnly(137);
        NodeAddress left = cluster.nodes().get(0).address();
        RecoverRun.of(left.data(), "--yes").done();
        NodeProcess recovered = clusters.launch(left, left.arguments());
        awaitReady(recovered);
        awaitBudget(List.of(recovered), "3\\d\\d");

        NodeProcess old = cluster.nodes().get(1);
        old.start();

        assertThat(old.awaitExit(Duration.ofSeconds(60))).isZero();
        assertThat(old.errors()).contains("node n2 was removed from the cluster");
        assertThat(TestCluster.topology(recovered).orElseThrow().nodes())
                .extracting(NodeInfo::id)
                .containsExactly("n1");
        assertThat(Sql.next("jdbc:nextval://" + left.client(), "orders")).isEqualTo(10_000_001);
        assertThat(recovered.errors()).doesNotContain(" ERROR ", "\tat ");
    }

    private static void awaitBudget(List<NodeProcess> nodes, String heapMib) {
        Pattern line = Pattern.compile("smallest heap of " + heapMib + " MiB");
        await(line.pattern())
                .atMost(Duration.ofSeconds(60))
                .until(() -> nodes.stream().anyMatch(node -> line.matcher(node.log()).find()));
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

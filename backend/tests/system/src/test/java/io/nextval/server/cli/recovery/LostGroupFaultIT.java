package io.nextval.server.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.manual.OperatingPage;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NextvalScript;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Voters;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;
import io.nextval.testkit.history.Violation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One group loses its quorum while three of five nodes live; docs/incidents/lost-quorum.md is
 * followed.
 */
@Timeout(400)
@Tag("thorough")
@Tag("nightly")
final class LostGroupFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String TWO_GROUPS = "-Dnextval.raft.groups=2";
    private static final String DATA = "/var/lib/nextval";
    private static final List<String> SEQUENCES =
            IntStream.range(0, 6).mapToObj(i -> "s" + i).toList();

    @RegisterExtension final Clusters clusters = new Clusters();

    private final long seed = Seed.next("lost group");
    private final HistoryRecorder recorder =
            new HistoryRecorder(seed, SEQUENCES.stream().map(SequenceRule::ascending).toList());

    @Test
    void theDocumentedStepsBringBackEverySequenceWithoutReissuingANumber() throws Exception {
        TestCluster cluster = clusters.start(5, TWO_GROUPS);
        loseGroupOne(cluster);
        NodeProcess first = cluster.node("n1");
        List<NodeProcess> others = List.of(cluster.node("n4"), cluster.node("n5"));
        NextvalScript shell = NextvalScript.create(clusters.newDirectory(), first.address());
        assertPointsToRecovery(cluster, shell);

        first.terminate();
        others.forEach(NodeProcess::terminate);
        RecoverRun early =
                RecoverRun.of(data(first), "--with", data(others.get(0)).toString(), "--yes");
        assertThat(early.exitCode()).isEqualTo(3);
        assertThat(early.err()).contains("node n4", "is not retired");

        String copy = documented("copy").replace("scp ", "cp ");
        for (NodeProcess node : others) {
            assertThat(shell.output("retire", on(node, "retire"))).contains("Done.");
            copy = copy.replace(node.id().replace("n", "db") + ":" + DATA, data(node).toString());
        }
        assertThat(shell.run(copy, LIMIT)).isZero();
        assertThat(shell.output("twice", on(first, "recover") + " --with " + data(others.get(0))))
                .contains("node n4", "is given twice");
        assertThat(shell.output("recover", on(first, "recover").strip() + " --margin 1000"))
                .containsPattern("group 1 +from the log of node n[45]")
                .contains("only if n2, n3 cannot come back", "Done.");

        // Together they are a quorum of group 2.
        others.forEach(NodeProcess::start);
        for (NodeProcess node : others) {
            assertThat(node.awaitExit(LIMIT)).isEqualTo(3);
            assertThat(node.errors()).contains("was retired by nextval recover");
        }
        assertGoesOn(first.address(), others);
    }

    /** Leaves n1, from which the cluster is recovered, further behind than the margin. */
    private void loseGroupOne(TestCluster cluster) throws SQLException {
        for (String sequence : SEQUENCES) {
            Sql.execute(cluster.url(), "CREATE SEQUENCE " + sequence);
        }
        assertThat(SEQUENCES).extracting(cluster::groupOf).contains(1, 2);
        Sql.execute(cluster.url(), "ALTER CLUSTER SET REPLICAS 3");
        Voters.awaitEach(
                cluster,
                group ->
                        assertThat(String.join(" ", group.members()))
                                .isEqualTo(group.group() == 1 ? "n2 n3 n4" : "n1 n4 n5"));
        cluster.node("n1").terminate();
        for (String sequence : SEQUENCES) {
            Sql.execute(
                    cluster.url(),
                    "SELECT NEXTVAL('" + sequence + "') FROM generate_series(1, 5000)");
        }
        recorder.plan("two killed");
        try (Workload load = new Workload("caller", cluster.url(), SEQUENCES, 4, seed, recorder)) {
            load.awaitAnswers(Size.of(100, 300));
            List<NodeProcess> two = cluster.nodes().subList(1, 3);
            recorder.fired("two killed", "exit codes " + cluster.killTogether(two));
        }
        // If n4 leads group 1, it would bring n1 up to date until it steps down.
        await("group 1 has no leader").atMost(LIMIT).until(() -> cluster.findLeader(1).isEmpty());
        cluster.node("n1").start();
        cluster.leaderOf(0);
        cluster.leaderOf(2);
    }

    private static void assertPointsToRecovery(TestCluster cluster, NextvalScript shell) {
        String status = "nextval status '" + cluster.url() + "'";
        await("status points to the recovery")
                .atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(shell.output("status", status))
                                        .contains("too few voters answer for a quorum")
                                        .containsPattern(
                                                "group 1: .*docs/incidents/lost-quorum.md"));
        assertThat(Sql.failure(cluster.url(), "ALTER CLUSTER REMOVE NODE n2").getMessage())
                .contains("docs/incidents/lost-quorum.md");
    }

    private void assertGoesOn(NodeAddress first, List<NodeProcess> others) {
        NodeProcess recovered = clusters.launch(first, first.arguments(), TWO_GROUPS);
        for (NodeProcess node : others) {
            NodeAddress empty = node.address().withData(clusters.newDirectory());
            List<String> arguments = new ArrayList<>(empty.arguments());
            arguments.addAll(List.of("--join", first.raft()));
            clusters.launch(empty, arguments, TWO_GROUPS);
        }
        await("three voters in every group")
                .atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(Voters.groups(recovered))
                                        .hasSize(2)
                                        .allMatch(group -> group.members().size() == 3));
        String url = "jdbc:nextval://" + first.client() + "/public";
        try (Workload load = new Workload("later", url, SEQUENCES, 4, seed + 100, recorder)) {
            load.awaitAnswers(Size.of(100, 300));
            load.stop();
            assertThat(load.exceptions()).isEmpty();
        }
        Report report = HistoryChecker.check(recorder.history());
        assertThat(report.counts().keySet())
                .as(report.toString())
                .containsExactly(Violation.Kind.GAP); // the margin
    }

    private static Path data(NodeProcess node) {
        return node.address().data();
    }

    /** A documented command for a node's directory, confirmed. */
    private static String on(NodeProcess node, String block) throws IOException {
        return documented(block).replace(DATA, data(node).toString()) + " --yes";
    }

    private static String documented(String name) throws IOException {
        Matcher block =
                Pattern.compile("<!-- run " + name + " -->\\s*```sh(?s:(.*?))```")
                        .matcher(
                                Files.readString(
                                        OperatingPage.DOCS.resolve("incidents/lost-quorum.md")));
        assertThat(block.find()).as(name).isTrue();
        return block.group(1).strip();
    }
}

package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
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

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** A node starts from an old copy of its data directory, as after a file-level restore. */
@Timeout(300)
@Tag("thorough")
class OldDirectoryFaultIT {
    private static final int BAD_DATA = 3;
    private static final int KILL_NINE = 137;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    private final long seed = Seed.next("old directory");
    private final HistoryRecorder recorder =
            new HistoryRecorder(seed, List.of(SequenceRule.ascending("orders")));

    /** The peers remember the node's log position, even across their own restarts. */
    @Test
    void refusesACopyThatWasTakenWhileTheNodeRan() throws Exception {
        recorder.plan("copy refused");
        TestCluster cluster = cluster();
        NodeProcess node = cluster.nodes().get(2);
        Path data = node.address().data();
        try (Workload workload = load(cluster)) {
            workload.awaitAnswers(Size.of(200, 500));
            Path copy = copy(node);
            Path other = copy(node);
            workload.awaitAnswers(Size.of(200, 500));
            assertThat(node.kill()).isEqualTo(KILL_NINE);
            Path original = Files.move(data, data.resolveSibling("original"));
            Files.move(copy, data);

            node.start();

            assertRefused(node);
            Files.move(data, data.resolveSibling("refused"));
            Files.move(original, data);
            cluster.restart(node);
            assertThat(cluster.killAll()).containsOnly(KILL_NINE);
            cluster.restartAll();
            assertThat(node.kill()).isEqualTo(KILL_NINE);
            Files.move(data, original);
            Files.move(other, data);

            node.start();

            assertRefused(node);
            workload.awaitAnswers(Size.of(200, 500));
            workload.stop();
            assertThat(workload.exceptions()).isEmpty();
        }
        Verdicts.assertHeld(recorder);
    }

    /**
     * The peers then have only their stored records. The copy stays refused when no peer is
     * reachable.
     */
    @Test
    void refusesACopyWhenAllNodesStartAtTheSameTime() throws Exception {
        recorder.plan("copy refused");
        TestCluster cluster = cluster();
        NodeProcess node = cluster.nodes().get(2);
        List<NodeProcess> others = cluster.nodes().subList(0, 2);
        try (Workload workload = load(cluster)) {
            workload.awaitAnswers(Size.of(200, 500));
            Path copy = copy(node);
            workload.awaitAnswers(Size.of(200, 500));
            awaitNotes(others);
            assertThat(cluster.killAll()).containsOnly(KILL_NINE);
            Path data = node.address().data();
            Files.move(data, data.resolveSibling("original"));
            Files.move(copy, data);

            cluster.nodes().forEach(NodeProcess::start);

            assertRefused(node);
            workload.awaitAnswers(Size.of(200, 500));
            workload.stop();
            assertThat(workload.exceptions()).isEmpty();
        }
        assertThat(cluster.killTogether(others)).containsOnly(KILL_NINE);
        node.start();
        assertThat(node.awaitExit(LIMIT)).isEqualTo(BAD_DATA);
        Verdicts.assertHeld(recorder);
    }

    private TestCluster cluster() throws SQLException {
        TestCluster cluster = clusters.start(3);
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        return cluster;
    }

    private Workload load(TestCluster cluster) {
        return new Workload("caller", cluster.url(), List.of("orders"), 8, seed, recorder);
    }

    private void assertRefused(NodeProcess node) {
        assertThat(node.awaitExit(LIMIT)).isEqualTo(BAD_DATA);
        recorder.fired("copy refused", node.id() + " has ended");
        assertThat(node.errors())
                .contains("holds stale data of node n3, probably from a copy or a backup")
                .contains("ALTER CLUSTER REMOVE NODE n3", "nextval server --id n3 --data ")
                .doesNotContain("\tat ");
    }

    private Path copy(NodeProcess node) throws IOException {
        return node.copyOfData(clusters.newDirectory().resolve("copy"));
    }

    /**
     * Waits until each node has rewritten its peers file twice, so that one write began after this
     * call.
     */
    private static void awaitNotes(List<NodeProcess> nodes) {
        for (int i = 0; i < 2; i++) {
            for (NodeProcess node : nodes) {
                Path notes = node.address().data().resolve("peers");
                String before = read(notes);
                await("notes of " + node.id())
                        .atMost(LIMIT)
                        .until(() -> !read(notes).equals(before));
            }
        }
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

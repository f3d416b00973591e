package io.nextval.server.soak.schedules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.membership.Layout;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.JointChange;
import io.nextval.server.soak.schedules.LocalNode.Running;
import io.nextval.server.soak.wire.MessageKind;
import io.nextval.server.soak.wire.Trigger;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.history.HistoryChecker;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Report;
import io.nextval.testkit.history.SequenceRule;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The schedule in which release 0.2.0 issued numbers twice, from a joint entry as that release
 * wrote it. Only the leader has the entry. It is elected again by a quorum of both halves, and then
 * the network separates it and the new voters from the other old voters.
 */
@Timeout(180)
@Tag("thorough")
class JointEntryIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource({"4, a learner displaces a voter", "5, three voters become five"})
    void onlyOneSideOfThePartitionIssuesNumbers(int size, String change) throws IOException {
        List<String> ids = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
        HistoryRecorder history =
                new HistoryRecorder(0, List.of(SequenceRule.ascending(Callers.SEQUENCE)));
        LocalCluster cluster =
                new LocalCluster(
                        directory, FreePorts.next(size), new Layout(ids, 3, Set.of()), false);
        try (cluster) {
            ids.forEach(id -> cluster.node(id).start());
            Callers callers = new Callers(cluster, history);
            try (callers) {
                await().atMost(LIMIT).until(cluster::hasConverged);
                split(cluster, history);
                await("the layout")
                        .atMost(LIMIT)
                        .until(
                                () ->
                                        cluster.hasConverged()
                                                || !cluster.wire().violations().isEmpty());
            }
        }

        Report report =
                HistoryChecker.check(
                        history.history(), sequence -> LIMIT, cluster.wire().violations());
        assertThat(report.violations()).as(change).isEmpty();
        assertThat(report.verdict()).isEqualTo(Report.Verdict.HELD);
        assertThat(cluster.failures()).isEmpty();
    }

    private static void split(LocalCluster cluster, HistoryRecorder history) throws IOException {
        Running leader = cluster.leader().orElseThrow();
        GroupReplica replica = leader.replica();
        GroupPeers before = replica.peers();
        List<String> others =
                before.voters().stream().filter(id -> !id.equals(leader.id())).toList();
        GroupPeers promoted =
                before.learners().stream().reduce(before, GroupPeers::promoted, (a, b) -> b);
        GroupPeers after =
                before.learners().size() == 1 ? promoted.demoted(others.get(1)) : promoted;

        Runnable restoreOne = cluster.cut((a, b) -> true, true);
        JointChange.begin(replica, after);
        await("the joint entry")
                .atMost(LIMIT)
                .until(() -> replica.members().equals(after.voters()));
        await("no leader").atMost(LIMIT).until(() -> cluster.leaders().isEmpty());

        // The second old voter stays away, so only the holder of the joint entry can win.
        Runnable restoreAll = cluster.cut((a, b) -> a.equals(others.get(1)), true);
        Predicate<String> oldSide = others::contains;
        CompletableFuture<Runnable> heal = new CompletableFuture<>();
        cluster.wire()
                .arm(
                        new Trigger(
                                MessageKind.FIRST_ENTRY_OF_TERM,
                                1,
                                false,
                                (sender, receiver) ->
                                        heal.complete(
                                                cluster.cut(
                                                        (a, b) ->
                                                                oldSide.test(a) && !oldSide.test(b),
                                                        true))));
        restoreOne.run();
        await("the election").atMost(LIMIT).until(heal::isDone);
        restoreAll.run();

        await("a leader on the old side")
                .atMost(LIMIT)
                .until(() -> cluster.leaders().stream().map(Running::id).anyMatch(oldSide));
        long answers = history.answers();
        await("numbers").atMost(LIMIT).until(() -> history.answers() > answers + 40);
        heal.join().run();
    }
}

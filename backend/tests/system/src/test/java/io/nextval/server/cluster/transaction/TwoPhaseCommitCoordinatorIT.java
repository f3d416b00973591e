package io.nextval.server.cluster.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.InProcessCluster;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.SlotRun;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Cross-group transactions on three nodes, each of which leads some groups. */
@Timeout(180)
@Tag("thorough")
class TwoPhaseCommitCoordinatorIT {
    private static final int CATALOG = GroupState.CATALOG_GROUP;
    private static final SequenceDefinition PLAIN =
            TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true);

    @TempDir Path directory;

    @Test
    void dropsSequencesOfAllGroupsOrNone() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            List<Target> targets = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                create(cluster, "public", "s" + i, 0);
                targets.add(new Target("public", "s" + i));
            }
            List<Target> oneMissing = new ArrayList<>(targets);
            oneMissing.add(7, new Target("public", "nobody"));

            assertThat(run(cluster, new Task.DropSequences(oneMissing, false)))
                    .isEqualTo(
                            new Answer.Rejected(
                                    "42P01", "sequence \"nobody\" does not exist", "", ""));
            assertThat(sequences(cluster)).isEqualTo(12);
            assertThat(run(cluster, new Task.DropSequences(oneMissing, true)))
                    .isEqualTo(done("sequence \"nobody\" does not exist, skipping"));
            assertThat(sequences(cluster)).isZero();
        }
    }

    @Test
    void dropsANonEmptySchemaOnlyWithCascade() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            assertThat(createSchema(cluster, "app")).isEqualTo(done());
            for (int i = 0; i < 9; i++) {
                create(cluster, "app", "s" + i, 1);
            }

            Answer refused = run(cluster, new Task.DropSchemas(List.of("app"), false, false));
            assertThat(refused).isInstanceOf(Answer.Rejected.class);
            Answer.Rejected rejected = (Answer.Rejected) refused;
            assertThat(rejected.sqlState()).isEqualTo("2BP01");
            assertThat(rejected.message())
                    .isEqualTo("cannot drop schema app because other objects depend on it");
            assertThat(rejected.detail())
                    .startsWith("sequence app.s0 depends on schema app\n")
                    .endsWith("\nand 1 other objects");
            assertThat(sequences(cluster)).isEqualTo(9);

            assertThat(run(cluster, new Task.DropSchemas(List.of("app"), false, true)))
                    .isEqualTo(done("drop cascades to 9 other objects"));
            assertThat(sequences(cluster)).isZero();
            assertThat(createSchema(cluster, "app")).isEqualTo(done());
            create(cluster, "app", "s0", 2);
        }
    }

    /** Waiting clients retry on the next leader with the same request ids. */
    @Test
    void aNewLeaderResumesAnUnfinishedTransaction() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            List<Command> starts = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                create(cluster, "public", "a" + i, 0);
                create(cluster, "public", "b" + i, 0);
                Task task =
                        new Task.DropSequences(
                                List.of(
                                        new Target("public", "a" + i),
                                        new Target("public", "b" + i)),
                                false);
                starts.add(new BeginTaskCommand(cluster.ticket(CATALOG), task));
            }
            starts.forEach(start -> cluster.ask(CATALOG, start));
            cluster.stop(cluster.leader(CATALOG));
            cluster.awaitLeaders();

            for (Command start : starts) {
                assertThat(outcome(cluster, start)).isEqualTo(done());
            }
            assertThat(sequences(cluster)).isZero();
        }
    }

    @Test
    void aNewCoordinatorAbortsAMoveOnlyIfItsCallersHaveWaitedLong() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            List<GroupReplica> replicas = cluster.leader(CATALOG).replicas();
            List<SlotRun> slots = replicas.get(CATALOG).state().slots();
            TaskInfo move =
                    new TaskInfo(1, new Task.MoveSlots(0, 0, 1, 2), 0, List.of(), false, false);
            Finding orphaned = Finding.refusal("the catalog lost its leader during the move");
            DecideTaskCommand abort = new DecideTaskCommand(move.id(), List.of(orphaned));
            TransferCoordinator coordinator =
                    new TransferCoordinator(
                            replicas,
                            cluster.leader(CATALOG).coordinator(),
                            (group, entry, digest) -> {});

            coordinator.observe(move);

            assertThat(coordinator.prepare(move, slots)).isNotEqualTo(abort);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> abort.equals(coordinator.prepare(move, slots)));
        }
    }

    private static Answer run(InProcessCluster cluster, Task task) {
        return outcome(cluster, new BeginTaskCommand(cluster.ticket(CATALOG), task));
    }

    /** Retries with the same request id until a leader returns the outcome, as the driver does. */
    private static Answer outcome(InProcessCluster cluster, Command start) {
        while (true) {
            Answer.Started started = (Answer.Started) cluster.ask(CATALOG, start);
            try {
                return cluster.leader(CATALOG).coordinator().await(started.taskId()).join();
            } catch (CompletionException e) {
                assertThat(e).hasCauseInstanceOf(GroupUnavailableException.class);
            }
        }
    }

    private static Answer createSchema(InProcessCluster cluster, String name) {
        return cluster.ask(CATALOG, new CreateSchemaCommand(cluster.ticket(CATALOG), name, false));
    }

    private static void create(
            InProcessCluster cluster, String schema, String name, long schemaId) {
        int group = cluster.groupOf(schema, name);
        Answer answer =
                cluster.ask(
                        group,
                        new CreateSequenceCommand(
                                cluster.ticket(group), schema, name, PLAIN, false, schemaId));
        assertThat(answer).isEqualTo(done());
    }

    private static int sequences(InProcessCluster cluster) {
        return cluster.views().get(0).replicas().stream()
                .mapToInt(replica -> replica.read(state -> state.sequenceInfos().size()).join())
                .sum();
    }

    private static Answer done(String... messages) {
        List<NoticeText> notices = new ArrayList<>();
        for (String message : messages) {
            notices.add(new NoticeText("00000", message));
        }
        return new Answer.Done(notices);
    }
}

package io.nextval.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.SchemaInfo;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads of a group's state on three nodes. */
@Timeout(180)
@Tag("thorough")
class LinearizableReadIT {
    private static final int CATALOG = GroupState.CATALOG_GROUP;

    @TempDir Path directory;

    @Test
    void everyNodeSeesTheWritesAcknowledgedBeforeTheRead() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            for (int i = 0; i < 30; i++) {
                String name = "s" + i;
                Answer answer =
                        cluster.ask(
                                CATALOG,
                                new CreateSchemaCommand(cluster.ticket(CATALOG), name, false));
                assertThat(answer).isInstanceOf(Answer.Done.class);

                ClusterView asked = cluster.views().get(i % cluster.views().size());
                List<SchemaInfo> seen =
                        asked.replicas().get(CATALOG).read(GroupState::schemas).join();

                assertThat(seen)
                        .extracting(SchemaInfo::name, SchemaInfo::id)
                        .contains(tuple(name, i + 1L));
                assertThat(asked.schemas()).containsAll(seen);
            }
        }
    }

    @Test
    void concurrentReadsShareLogEntries() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            GroupReplica follower = cluster.follower(CATALOG).replicas().get(CATALOG);
            long before = follower.read(GroupState::appliedEntries).join();

            List<CompletableFuture<Long>> reads = new ArrayList<>();
            for (int i = 0; i < 2_000; i++) {
                reads.add(follower.read(GroupState::appliedEntries));
            }

            reads.forEach(read -> assertThat(read.join()).isGreaterThan(before));
            assertThat(follower.read(GroupState::appliedEntries).join()).isLessThan(before + 1_000);
        }
    }

    @Test
    void aReaderThatFailsFailsItsOwnReadOnly() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            GroupReplica replica = cluster.follower(CATALOG).replicas().get(CATALOG);
            CompletableFuture<Object> failing =
                    replica.read(
                            state -> {
                                throw new IllegalArgumentException("told to fail");
                            });

            assertThatThrownBy(failing::join).hasRootCauseMessage("told to fail");
            assertThat(replica.read(GroupState::schemas).join()).hasSize(1);
        }
    }

    @Test
    void aReadWithoutAQuorumNeitherHangsNorReturnsStaleState() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {
            cluster.stop(cluster.views().get(0));
            cluster.stop(cluster.views().get(0));
            GroupReplica left = cluster.views().get(0).replicas().get(CATALOG);

            assertThatThrownBy(() -> left.read(GroupState::schemas).join())
                    .hasCauseInstanceOf(GroupUnavailableException.class)
                    .hasMessageContaining("group 0 did not answer within 5 s");
        }
    }
}

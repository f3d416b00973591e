package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.state.GroupState;

import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** A replica that is known to differ serves no call, and never keeps its group without a leader. */
@Timeout(120)
@Tag("thorough")
class DivergedReplicaIT {
    private static final List<String> IDS = List.of("n1", "n2", "n3");

    @TempDir Path directory;

    @Test
    void handsOverRefusesATransferAndStaysMarkedAfterARestart() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, IDS)) {
            String odd = nodes.leader();
            nodes.group(odd).markAsDiffering();
            assertThat(nodes.group(odd).leading()).isFalse();
            assertThat(nodes.leader()).isNotEqualTo(odd);

            nodes.stop(odd);
            nodes.restart(odd);
            await().until(nodes.group(odd)::keepsUp);

            String leader = nodes.leader();
            assertThat(nodes.group(odd).diverges()).isTrue();
            assertThat(nodes.node(leader).transfer(nodes.group(leader), odd)).isFalse();
            assertThat(nodes.fatal).isEmpty();
        }
    }

    /** It cannot vote for the other survivor, which lacks a committed entry. */
    @Test
    void passesItsLogOnIfNoOtherSurvivorCanBeElected() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, IDS)) {
            String leader = nodes.leader();
            List<String> others = IDS.stream().filter(id -> !id.equals(leader)).toList();
            nodes.group(others.get(0)).markAsDiffering();
            nodes.stop(others.get(1));
            long entries = nodes.group(leader).read(GroupState::appliedEntries).get();
            nodes.stop(leader);

            nodes.restart(others.get(1));

            assertThat(nodes.leader()).isEqualTo(others.get(1));
            assertThat(nodes.group(others.get(1)).state().appliedEntries())
                    .isGreaterThanOrEqualTo(entries);
            assertThat(nodes.fatal).isEmpty();
        }
    }

    @Test
    void theNodeStopsBeforeACommittedEntryLeavesItsDisk() throws Exception {
        try (LocalGroup nodes = new LocalGroup(directory, List.of("n1"))) {
            GroupReplica replica = nodes.group(nodes.leader());
            long bytes = replica.logBytes();
            RaftLog log = Objects.requireNonNull(replica.division()).getRaftLog();

            assertThatThrownBy(() -> log.truncate(0).join())
                    .hasMessageContaining("is committed up to");

            assertThat(nodes.fatal).first().asString().contains("violated an invariant of Raft");
            assertThat(replica.logBytes()).isEqualTo(bytes);
        }
    }
}

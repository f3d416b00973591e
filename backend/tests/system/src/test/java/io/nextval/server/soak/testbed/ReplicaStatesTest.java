package io.nextval.server.soak.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.raft.StoredGroup;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.history.Violation;
import io.nextval.wire.SlotRun;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The comparison of replicas can fail. */
@Timeout(30)
class ReplicaStatesTest {
    private static final UUID CLUSTER = new UUID(1, 2);

    @TempDir private Path directory = Path.of("");

    @Test
    void detectsAReplicaWhoseStateDiffersAtTheSameEntry() throws IOException {
        Path first = stored("n1", 1000);
        Path same = stored("n2", 1000);
        Path other = stored("n3", 1001);

        assertThat(ReplicaStates.compare(Map.of("n1", first, "n2", same), 1)).isEmpty();
        assertThat(ReplicaStates.compare(Map.of("n1", first, "n2", same, "n3", other), 1))
                .extracting(Violation::kind)
                .containsExactly(Violation.Kind.DIVERGED);
    }

    @Test
    void detectsAGroupWhoseSlotsDifferFromTheCatalog() {
        GroupState catalog = owning(0, Slots.COUNT - 1);

        assertThat(ReplicaStates.compareSlots(List.of(catalog, owning(1, Slots.COUNT - 1))))
                .isEmpty();
        assertThat(ReplicaStates.compareSlots(List.of(catalog, owning(1, 100))))
                .extracting(Violation::kind)
                .containsExactly(Violation.Kind.DIVERGED);
    }

    private static GroupState owning(int group, int lastSlot) {
        List<SlotRun> runs = List.of(new SlotRun(0, lastSlot, 1));
        GroupState state = GroupState.empty(group);
        state.apply(
                new Batch(
                        0,
                        List.of(
                                group == 0
                                        ? new AssignSlotsCommand(runs)
                                        : new AdoptSlotsCommand(0, lastSlot))));
        return state;
    }

    private Path stored(String id, long logTimeMillis) throws IOException {
        Path data = Files.createDirectory(directory.resolve(id));
        Files.writeString(data.resolve("node.properties"), "cluster=" + CLUSTER);
        GroupState state = GroupState.empty(0);
        state.apply(new Batch(logTimeMillis, List.of()));
        new StoredGroup(data.resolve("raft"), CLUSTER, 0)
                .create(id, new HostPort("127.0.0.1", 1), state);
        return data;
    }
}

package io.nextval.server.cluster.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

/** Which copy of a sequence counts when the replicas have stopped in the middle of a move. */
@Timeout(30)
class LastKnownReadsTest {
    private static final SequenceName NAME = new SequenceName("public", "orders");
    private static final Task.MoveSlots MOVE = new Task.MoveSlots(0, Slots.COUNT - 1, 1, 2);

    private static List<SlotRun> allTo(int group) {
        return List.of(new SlotRun(0, Slots.COUNT - 1, group));
    }

    private static GroupReading<String> owning(int group, Task.@Nullable Transfer transfer) {
        return new GroupReading<>(group, 0, allTo(group), transfer, "");
    }

    @Test
    void prefersTheInstalledCopyToTheFrozenOneWhateverTheSlotMapSays() {
        assertThat(LastKnownReads.holder(List.of(owning(1, MOVE), owning(2, null)), allTo(1), NAME))
                .isEqualTo(2);
        assertThat(LastKnownReads.holder(List.of(owning(2, null), owning(1, MOVE)), allTo(1), NAME))
                .isEqualTo(2);
    }

    @Test
    void takesTheFrozenCopyUntilTheTargetHasInstalledIt() {
        GroupReading<String> target = new GroupReading<>(2, 0, List.of(), MOVE, "");
        assertThat(LastKnownReads.holder(List.of(owning(1, MOVE), target), allTo(2), NAME))
                .isEqualTo(1);
    }

    @Test
    void followsTheSlotMapIfAReplicaHasMissedTheWholeMove() {
        List<GroupReading<String>> both = List.of(owning(1, null), owning(2, null));
        assertThat(LastKnownReads.holder(both, allTo(1), NAME)).isEqualTo(1);
        assertThat(LastKnownReads.holder(both, allTo(2), NAME)).isEqualTo(2);
    }
}

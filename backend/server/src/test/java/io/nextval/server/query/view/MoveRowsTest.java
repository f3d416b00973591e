package io.nextval.server.query.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

@Timeout(30)
class MoveRowsTest {
    private static final Task.MoveSlots FIRST = new Task.MoveSlots(3968, 4095, 1, 2);
    private static final Task.MoveSlots SECOND = new Task.MoveSlots(3840, 3967, 1, 2);
    private static final List<SlotRun> MAP =
            List.of(new SlotRun(0, 3967, 1), new SlotRun(3968, 4095, 2));
    private static final MoveInfo DONE = new MoveInfo(5, FIRST, 3, 1_000, "");

    private static List<String> texts(Stream<@Nullable Object[]> rows) {
        return rows.map(Arrays::toString).toList();
    }

    @Test
    void listsDecidedCurrentAndPlannedMoves() {
        TaskInfo again = new TaskInfo(7, SECOND, 0, List.of(), false, false);
        MoveProgress progress =
                new MoveProgress(
                        MAP,
                        2,
                        again,
                        List.of(DONE, new MoveInfo(6, SECOND, 4, 0, "no room")),
                        1,
                        false,
                        "",
                        Map.of());

        assertThat(texts(MoveRows.moves(progress)))
                .containsExactly(
                        "[5, 3968, 4095, 1, 2, done, 3, 1970-01-01T00:00:01Z, null]",
                        "[6, 3840, 3967, 1, 2, aborted, 4, null, no room]",
                        "[7, 3840, 3967, 1, 2, moving, null, null, null]",
                        "[null, 2048, 3839, 1, 2, planned, null, null, null]");
        assertThat(progress.slotsLeft()).isEqualTo(1920);
        assertThat(progress.abortReason()).isEqualTo("no room");
    }

    @Test
    void countsACommittedMoveAsFinishedOnlyAfterItsTask() {
        TaskInfo finishing = new TaskInfo(5, FIRST, 0, List.of(), true, true);
        MoveProgress progress =
                new MoveProgress(MAP, 2, finishing, List.of(DONE), 1, true, "east", Map.of());

        assertThat(texts(MoveRows.moves(progress)).get(0)).contains("moving, 3");
        assertThat(texts(MoveRows.placement(progress))).containsExactly("[2, true, east, 1, 0]");
    }

    @Test
    void namesTheStateOfEachGroup() {
        assertThat(state(0, 1)).isEqualTo("active");
        assertThat(state(1, 1)).isEqualTo("active");
        assertThat(state(2, 1)).isEqualTo("draining");
        assertThat(state(3, 1)).isEqualTo("spare");
        assertThat(state(3, 3)).isEqualTo("new");
    }

    private static @Nullable Object state(int group, int wanted) {
        MoveProgress progress =
                new MoveProgress(MAP, wanted, null, List.of(), 0, false, "", Map.of());
        return MoveRows.group(new GroupInfo(group, List.of("n1"), "n1"), progress)[
                CatalogView.GROUPS.column("state")];
    }
}

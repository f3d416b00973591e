package io.nextval.server.query.view;

import static io.nextval.server.query.view.CatalogRows.row;

import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.wire.GroupInfo;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the views about groups and the moves of their slots. Stateless. */
final class MoveRows {
    private MoveRows() {}

    /** A row of {@code nextval.groups}. */
    static @Nullable Object[] group(GroupInfo group, MoveProgress progress) {
        boolean catalog = group.group() == GroupState.CATALOG_GROUP;
        long slots = progress.slotsOf(group.group());
        long planned = progress.plannedSlotsOf(group.group());
        String state;
        if (catalog || slots > 0) {
            state = catalog || planned > 0 ? "active" : "draining";
        } else {
            state = planned > 0 || progress.slots().isEmpty() ? "new" : "spare";
        }
        return row(
                (long) group.group(),
                catalog ? "catalog" : "sequencer",
                CatalogRows.known(group.leaderNodeId()),
                String.join(", ", group.members()),
                slots,
                planned,
                state,
                CatalogRows.known(progress.leaderZone()),
                progress.splits().get(group.group()));
    }

    /** The rows of {@code nextval.moves}, in the order in which the moves happen. */
    static Stream<@Nullable Object[]> moves(MoveProgress progress) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        TaskInfo unfinished = progress.unfinished();
        for (MoveInfo move : progress.decided()) {
            boolean moving = unfinished != null && unfinished.id() == move.id();
            String state = moving ? "moving" : move.committed() ? "done" : "aborted";
            rows.add(move(move.id(), move.move(), state, move));
        }
        TaskInfo current = progress.current();
        Task.MoveSlots undecided = progress.undecided();
        if (current != null && undecided != null) {
            rows.add(move(current.id(), undecided, "moving", null));
        }
        progress.planned().forEach(move -> rows.add(move(null, move, "planned", null)));
        return rows.stream();
    }

    private static @Nullable Object[] move(
            @Nullable Long id, Task.MoveSlots move, String state, @Nullable MoveInfo decision) {
        return row(
                id,
                (long) move.firstSlot(),
                (long) move.lastSlot(),
                (long) move.from(),
                (long) move.to(),
                state,
                decision == null ? null : (Long) decision.sequences(),
                decision == null || decision.wallMillis() == 0
                        ? null
                        : Instant.ofEpochMilli(decision.wallMillis()),
                decision == null ? null : CatalogRows.known(decision.refusal()));
    }

    /** The row of {@code nextval.placement}. */
    static Stream<@Nullable Object[]> placement(MoveProgress progress) {
        long committed = progress.transfers();
        return Stream.<@Nullable Object[]>of(
                row(
                        (long) progress.wantedGroups(),
                        progress.fixed(),
                        CatalogRows.known(progress.leaderZone()),
                        committed,
                        committed - (progress.unfinished() == null ? 0 : 1)));
    }
}

package io.nextval.server.cluster;

import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SlotPlan;
import io.nextval.server.state.value.SlotRuns;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.PlacementInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The progress of the slot moves, as the catalog knows it. Immutable.
 *
 * @param slots the slot map
 * @param wantedGroups groups 1 to this number should share the slots; 0 if nothing is planned
 * @param current the catalog's current task, of any kind
 * @param decided the latest moves, the oldest first
 * @param transfers how many slot moves and renames were ever committed
 * @param fixed whether an operator has set {@code wantedGroups}
 * @param leaderZone the zone whose nodes should lead; empty for any
 * @param splits why the cluster has added each group that it added by itself
 */
public record MoveProgress(
        List<SlotRun> slots,
        int wantedGroups,
        @Nullable TaskInfo current,
        List<MoveInfo> decided,
        long transfers,
        boolean fixed,
        String leaderZone,
        Map<Integer, String> splits) {

    /** The progress of a cluster that has no slot map yet. */
    public static final MoveProgress NONE = idle(List.of());

    /** The progress of a slot map for which no move is planned. */
    public static MoveProgress idle(List<SlotRun> slots) {
        return new MoveProgress(slots, 0, null, List.of(), 0, false, "", Map.of());
    }

    /** Thread-safe, but only the applying thread gets all parts as of one log entry. */
    public static MoveProgress of(GroupState catalog) {
        PlacementInfo placement = catalog.placement();
        return new MoveProgress(
                placement.slots(),
                placement.wantedGroups(),
                catalog.currentTask(),
                placement.moves(),
                placement.transfers(),
                placement.fixed(),
                placement.leaderZone(),
                placement.splits());
    }

    /** The move that is under way and not yet decided; null if there is none. */
    public Task.@Nullable MoveSlots undecided() {
        return current != null
                        && !current.decided()
                        && current.task() instanceof Task.MoveSlots move
                ? move
                : null;
    }

    /** The committed transfer whose groups may not have carried it out yet; null for none. */
    public @Nullable TaskInfo unfinished() {
        return current != null
                        && current.decided()
                        && current.commit()
                        && current.task() instanceof Task.Transfer
                ? current
                : null;
    }

    /** The moves that have not begun. Each is carried out in batches. */
    public List<Task.MoveSlots> planned() {
        Task.MoveSlots begun = undecided();
        return SlotPlan.moves(begun == null ? slots : SlotRuns.moved(slots, begun), wantedGroups);
    }

    /** How many slots must still change their group. */
    public int slotsLeft() {
        return SlotPlan.moves(slots, wantedGroups).stream().mapToInt(Task.MoveSlots::slots).sum();
    }

    /** How many slots the slot map gives to a group. */
    public int slotsOf(int group) {
        return slots.stream()
                .filter(run -> run.group() == group)
                .mapToInt(run -> run.lastSlot() - run.firstSlot() + 1)
                .sum();
    }

    /** How many slots a group will have after all moves. */
    public int plannedSlotsOf(int group) {
        int count = slotsOf(group);
        for (Task.MoveSlots move : SlotPlan.moves(slots, wantedGroups)) {
            count += move.to() == group ? move.slots() : move.from() == group ? -move.slots() : 0;
        }
        return count;
    }

    /** Why the latest move was aborted; empty if it was not, or if no slots are left to move. */
    public String abortReason() {
        return decided.isEmpty() || slotsLeft() == 0
                ? ""
                : decided.get(decided.size() - 1).refusal();
    }

    /** A sentence for operators, in lower case and without a period; empty if nothing moves. */
    public static String text(int slotsLeft, String abortReason) {
        return slotsLeft == 0
                ? ""
                : String.format(Locale.ROOT, "slots are moving between groups: %,d left", slotsLeft)
                        + (abortReason.isEmpty()
                                ? ""
                                : "; the last move was aborted: " + abortReason);
    }
}

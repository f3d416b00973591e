package io.nextval.server.cli.recovery;

import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.sequences.tasks.OfflineTransfers;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.function.Supplier;

/**
 * The state of some slots at one moment: a group at the end of its log, or the export of a move.
 *
 * <p>Tasks run one after another, and slots change their group only in a task. So task ids order
 * the copies of a slot, whichever logs they come from: an export is as old as its task, and a group
 * that owns a slot has it from after the last task that the group has finished.
 */
final class SlotCopy {
    private final int group;
    private final long version;
    private final long seenTask;
    private final BitSet slots = new BitSet();
    private final Supplier<GroupState> loader;
    private @Nullable GroupState state;

    private SlotCopy(int group, long version, long seenTask, Supplier<GroupState> loader) {
        this.group = group;
        this.version = version;
        this.seenTask = seenTask;
        this.loader = loader;
    }

    /** The slots that a group owns now. */
    static SlotCopy of(GroupState state) {
        long seen = Math.max(state.lockingTask(), new OfflineTransfers(state).finishedTask());
        SlotCopy copy = new SlotCopy(state.group(), versionOf(state), seen, () -> state);
        state.ownedSlots().forEach(run -> copy.slots.set(run.firstSlot(), run.lastSlot() + 1));
        return copy;
    }

    /** The export of a move, which is unpacked only if it is needed. */
    static SlotCopy of(long task, Task.MoveSlots move, int group, byte[] export) {
        SlotCopy copy =
                new SlotCopy(
                        group,
                        versionOf(task),
                        task,
                        () -> {
                            GroupState state = GroupState.empty(group);
                            new OfflineTransfers(state).install(move, export);
                            return state;
                        });
        copy.slots.set(move.firstSlot(), move.lastSlot() + 1);
        return copy;
    }

    /** The version of what a task has frozen. */
    static long versionOf(long task) {
        return 2 * task;
    }

    /** The version of what a group has now. */
    static long versionOf(GroupState state) {
        return versionOf(new OfflineTransfers(state).finishedTask()) + 1;
    }

    /** The group that gets the slots for which this is the newest copy. */
    int group() {
        return group;
    }

    /** Higher for a newer copy of the same slot. */
    long version() {
        return version;
    }

    /** Whether the copy is from after the end of a task. */
    boolean isAfter(long task) {
        return version > versionOf(task);
    }

    /** The last task that the copy knows of, finished or not. */
    long seenTask() {
        return seenTask;
    }

    boolean has(int slot) {
        return slots.get(slot);
    }

    GroupState state() {
        if (state == null) {
            state = loader.get();
        }
        return state;
    }
}

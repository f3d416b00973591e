package io.nextval.server.cli.recovery;

import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.config.StartupException;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.sequences.tasks.OfflineTransfers;
import io.nextval.server.state.value.SlotRuns;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the newest {@link SlotCopy} of every slot, and makes it the only one. */
final class SlotOwners {
    private final List<SlotCopy> groups = new ArrayList<>();
    private final List<SlotCopy> copies = new ArrayList<>();
    private final List<SlotCopy> newest = new ArrayList<>();
    private final TransferHistory history;

    /**
     * Changes nothing yet.
     *
     * @param states the newest state of each group, the catalog first
     * @param older other survivors' states, which may have slots that the newest have given away
     * @throws StartupException if some slot has no copy
     */
    SlotOwners(List<GroupState> states, List<GroupState> older, TransferHistory history) {
        this.history = history;
        states.forEach(state -> groups.add(SlotCopy.of(state)));
        copies.addAll(groups);
        older.forEach(state -> copies.add(SlotCopy.of(state)));
        for (TransferHistory.Entry entry : history.entries()) {
            byte[] export = history.export(entry.task());
            if (export != null && entry.transfer() instanceof Task.MoveSlots move) {
                int group = entry.isCommitted() || entry.presumed() ? move.to() : move.from();
                copies.add(SlotCopy.of(entry.task(), move, group, export));
            }
        }
        copies.sort(Comparator.comparingLong(SlotCopy::version).reversed());
        BitSet missing = new BitSet();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            Optional<SlotCopy> first = copiesOf(slot).findFirst();
            first.ifPresent(newest::add);
            missing.set(slot, first.isEmpty());
        }
        if (!missing.isEmpty()) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    "no data directory has the sequences of slots "
                            + text(missing)
                            + ": the log of the group that owns them ends before they arrived."
                            + " Nothing was changed. Add the retired directory of another survivor"
                            + " with --with, or restore a backup; see docs/incidents/lost-quorum.md");
        }
    }

    /** As in {@code 0-127, 300}. */
    static String text(BitSet slots) {
        return SlotRuns.of(slots, 1).stream()
                .map(
                        run ->
                                run.firstSlot()
                                        + (run.lastSlot() > run.firstSlot()
                                                ? "-" + run.lastSlot()
                                                : ""))
                .collect(Collectors.joining(", "));
    }

    /** The copies of a slot, the newest first. */
    Stream<SlotCopy> copiesOf(int slot) {
        return copies.stream().filter(copy -> copy.has(slot));
    }

    SlotCopy newest(int slot) {
        return newest.get(slot);
    }

    SlotCopy newest(Target name) {
        return newest(Slots.of(name.schema(), name.name()));
    }

    /** Each group as its log left it, the catalog first. */
    List<SlotCopy> groups() {
        return groups;
    }

    /** The slots that a group owns although a newer copy exists. */
    BitSet outdated(SlotCopy group) {
        return slots(slot -> group.has(slot) && !newest(slot).equals(group));
    }

    private static BitSet slots(IntPredicate test) {
        BitSet slots = new BitSet();
        IntStream.range(0, Slots.COUNT).filter(test).forEach(slots::set);
        return slots;
    }

    /** Deletes the outdated copies and installs the missing ones. No group may hold locks. */
    void apply(EarlierPositions earlier) {
        for (TransferHistory.Entry entry : history.entries()) {
            if (entry.isCommitted() && entry.transfer() instanceof Task.MoveSlots move) {
                long task = entry.task();
                earlier.movedOutOfSight(
                        task, slots(slot -> move.has(slot) && hidesTasksAfter(task, newest(slot))));
            }
        }
        for (SlotCopy group : groups) {
            BitSet outdated = outdated(group);
            if (!outdated.isEmpty()) {
                earlier.add(
                        group.state(),
                        group.version(),
                        name -> outdated.get(Slots.of(name.schema(), name.name())));
                OfflineTransfers state = new OfflineTransfers(group.state());
                ranges(outdated).forEach(state::discard);
            }
        }
        for (SlotCopy copy : new LinkedHashSet<>(newest)) {
            if (!groups.contains(copy)) {
                OfflineTransfers from = new OfflineTransfers(copy.state());
                OfflineTransfers to = new OfflineTransfers(groups.get(copy.group()).state());
                ranges(slots(slot -> newest(slot).equals(copy)))
                        .forEach(range -> to.install(range, from.export(range)));
            }
        }
    }

    /**
     * After a task that no log shows, another sequence may have a name. Positions from before the
     * move are not needed then: the copy has everything that was committed until the move.
     */
    private boolean hidesTasksAfter(long move, SlotCopy copy) {
        return copy.isAfter(move) && !history.covers(move, copy.seenTask());
    }

    /** {@link OfflineTransfers} ignores the groups of a move. */
    private static List<Task.MoveSlots> ranges(BitSet slots) {
        return SlotRuns.of(slots, 1).stream()
                .map(run -> new Task.MoveSlots(run.firstSlot(), run.lastSlot(), 1, 2))
                .toList();
    }

    /** The state that owns a name after {@link #apply}. */
    GroupState owner(Target name) {
        return groups.get(newest(name).group()).state();
    }

    /** The slot map after {@link #apply}. */
    List<SlotRun> map() {
        return groups.stream().flatMap(group -> group.state().ownedSlots().stream()).toList();
    }
}

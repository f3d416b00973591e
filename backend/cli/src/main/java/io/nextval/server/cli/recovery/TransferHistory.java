package io.nextval.server.cli.recovery;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.sequences.tasks.OfflineTransfers;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.TaskInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the surviving logs show of slot moves and renames: the transfers, their outcomes, and the
 * state that they carried. A snapshot shows none of that, so the history may have gaps.
 */
final class TransferHistory {
    /**
     * One slot move or rename.
     *
     * @param committed null if no log proves the outcome
     * @param presumed whether the catalog's last entries, which may be uncommitted, commit it
     */
    record Entry(long task, Task.Transfer transfer, @Nullable Boolean committed, boolean presumed) {

        boolean isCommitted() {
            return Boolean.TRUE.equals(committed);
        }
    }

    private final TreeMap<Long, Task.Transfer> transfers = new TreeMap<>();
    private final Map<Long, Boolean> outcomes = new HashMap<>();
    private final Map<Long, byte[]> exports = new HashMap<>();
    private final TreeSet<Long> knownTasks = new TreeSet<>();
    private long presumedTask;

    /** Call it before a sequencer group applies an entry, which may delete what was transferred. */
    void beforeEntry(GroupState state, Batch batch) {
        for (Command command : batch.commands()) {
            if (command instanceof FinishTaskCommand finish) {
                outcomes.put(finish.task(), finish.commit());
                if (finish.task() == state.lockingTask()) {
                    addCurrent(state, finish.commit());
                }
            }
        }
    }

    /** Call it after a sequencer group's last entry. */
    void atEnd(GroupState state) {
        addCurrent(state, false);
    }

    private void addCurrent(GroupState state, boolean commits) {
        long task = state.lockingTask();
        Task.Transfer transfer = state.currentTransfer();
        if (task != 0) {
            knownTasks.add(task);
        }
        if (transfer != null) {
            transfers.put(task, transfer);
            OfflineTransfers group = new OfflineTransfers(state);
            exports.computeIfAbsent(
                    task,
                    id ->
                            commits && group.isSource(transfer)
                                    ? group.export(transfer)
                                    : group.receivedExport());
        }
    }

    /**
     * Adds what only the catalog knows. Call it last: a group acts on committed decisions only, so
     * its log is the better evidence.
     */
    void addCatalog(Replay catalog) {
        TaskInfo open = catalog.state().currentTask();
        long openTask = open == null ? 0 : open.id();
        for (TaskInfo task : catalog.tasks()) {
            knownTasks.add(task.id());
            if (task.task() instanceof Task.Transfer transfer
                    && transfers.computeIfAbsent(task.id(), id -> transfer).equals(transfer)
                    && task.decided()) {
                if (task.id() != openTask) {
                    outcomes.putIfAbsent(task.id(), task.commit());
                } else if (task.commit()) {
                    presumedTask = openTask;
                }
            }
        }
        for (MoveInfo move : catalog.state().placement().moves()) {
            if (move.id() != openTask) {
                knownTasks.add(move.id());
                transfers.putIfAbsent(move.id(), move.move());
                outcomes.putIfAbsent(move.id(), move.refusal().isEmpty());
            }
        }
    }

    /** The known transfers, in the order in which they ran. */
    List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        transfers.forEach(
                (task, transfer) ->
                        entries.add(
                                new Entry(
                                        task, transfer, outcomes.get(task), task == presumedTask)));
        return entries;
    }

    /** The state that was frozen for a transfer; null if no log has it. */
    byte @Nullable [] export(long task) {
        return exports.get(task);
    }

    /** Whether the logs show what each task after {@code from}, up to {@code to}, was. */
    boolean covers(long from, long to) {
        return from >= to || knownTasks.subSet(from, false, to, true).size() == to - from;
    }

    /** The highest number of a sequencer group that a move names; 0 if there is none. */
    int highestGroup() {
        int highest = 0;
        for (Task.Transfer transfer : transfers.values()) {
            if (transfer instanceof Task.MoveSlots move) {
                highest = Math.max(highest, Math.max(move.from(), move.to()));
            }
        }
        return highest;
    }
}

package io.nextval.server.cli.recovery;

import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.DropUserCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.TaskCommands;
import io.nextval.server.state.sequences.tasks.OfflineTransfers;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.TaskInfo;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Makes the replayed Raft groups consistent with each other. {@link Recovery} calls it once.
 *
 * <p>Each log ends at a different point, so a group may refer to cross-group transactions
 * ("tasks"), users and schemas that the catalog lacks, or may have missed the end of a transaction.
 * Without repair, locks would be held forever and ids could be reused.
 */
final class GroupReconciler {
    /** How many users, schemas and tasks may have been created after the catalog's last entry. */
    private static final int IDS_SKIPPED = 1000;

    private final OfflineGroup catalog;
    private final List<OfflineGroup> groups;

    /**
     * @param groups by number, the catalog first
     */
    GroupReconciler(List<OfflineGroup> groups) {
        this.catalog = groups.get(0);
        this.groups = groups;
    }

    /**
     * Commits or aborts the catalog's current task, and every task that holds locks. A group aborts
     * its part of a move or a rename: {@link SlotOwners} and {@link RenameRepair} carry those out.
     *
     * @param decisions by task id, whether a task that the catalog has finished was committed
     */
    void endStartedTasks(Map<Long, Boolean> decisions) {
        TaskInfo open = catalog.state().currentTask();
        for (OfflineGroup group : groups) {
            long holder = group.state().lockingTask();
            if (group.state().currentTransfer() != null) {
                finish(group, holder, false);
            } else if (holder != 0
                    && (open == null
                            || open.id() != holder
                            || open.task() instanceof Task.Transfer)) {
                finish(group, holder, decisions.getOrDefault(holder, false));
            }
        }
        if (open != null) {
            end(open);
        }
    }

    /** Makes the catalog and the groups agree on the slots as they are now. */
    void adopt(SlotOwners slots) {
        new OfflineTransfers(catalog.state()).replacePlacement(groups.size() - 1, slots.map());
        for (OfflineGroup group : groups) {
            new OfflineTransfers(group.state()).markComplete();
        }
        // A queued task must not run again on slots that have arrived from after its end.
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            SlotCopy copy = slots.newest(slot);
            OfflineGroup owner = groups.get(copy.group());
            if (copy.seenTask() > finishedTask(owner)) {
                finish(owner, copy.seenTask(), false);
            }
        }
    }

    /** Runs the tasks that were waiting for their turn, and aborts the moves and renames. */
    void endQueuedTasks() {
        for (TaskInfo task = catalog.state().currentTask();
                task != null;
                task = catalog.state().currentTask()) {
            end(task);
        }
    }

    private static long finishedTask(OfflineGroup group) {
        return new OfflineTransfers(group.state()).finishedTask();
    }

    private void end(TaskInfo task) {
        if (task.task() instanceof Task.Transfer) {
            Finding refusal = Finding.refusal("interrupted by nextval recover");
            catalog.apply(new DecideTaskCommand(task.id(), List.of(refusal)));
            catalog.apply(new CompleteTaskCommand(task.id()));
            return;
        }
        Map<Integer, Command> steps = TaskCommands.prepareCommands(task, catalog.state().slots());
        if (!task.decided()) {
            List<Finding> findings = new ArrayList<>();
            steps.forEach((group, prepare) -> findings.add(prepare(groups.get(group), prepare)));
            catalog.apply(new DecideTaskCommand(task.id(), findings));
        }
        TaskInfo decided = catalog.state().currentTask();
        TaskCommands.finishCommands(decided == null ? task : decided, catalog.state().slots())
                .forEach((group, finish) -> groups.get(group).apply(finish));
        catalog.apply(new CompleteTaskCommand(task.id()));
    }

    /** A group that refuses to prepare has already finished the task. */
    private static Finding prepare(OfflineGroup group, Command prepare) {
        return group.apply(prepare) instanceof Answer.Prepared prepared
                ? prepared.finding()
                : Finding.NOTHING;
    }

    private static void finish(OfflineGroup group, long task, boolean commit) {
        group.apply(new FinishTaskCommand(task, commit));
    }

    /**
     * Makes this node the only one in the catalog, which must list every member of a group. If
     * another node comes back and connects, it is told that it was removed.
     *
     * @param survivor the node of the new cluster
     */
    void replaceNodes(NodeRecord survivor) {
        for (NodeRecord node : catalog.state().nodes()) {
            catalog.apply(new ForgetNodeCommand(node.id(), node.incarnation()));
        }
        catalog.apply(new RecordNodeCommand(survivor));
    }

    /**
     * Consumes the ids that lost catalog entries may have assigned, and that a group may hold. All
     * groups end at the same task, so that none looks behind to a later recovery.
     */
    void skipIds() {
        long finished = groups.stream().mapToLong(GroupReconciler::finishedTask).max().orElse(0);
        long last = 0;
        for (int i = 0; i < IDS_SKIPPED || (last != 0 && last < finished); i++) {
            String name = "skipped-" + UUID.randomUUID();
            catalog.apply(new CreateUserCommand(catalog.ticket(), name, false, null));
            catalog.apply(new DropUserCommand(catalog.ticket(), List.of(name), true));
            catalog.apply(new CreateSchemaCommand(catalog.ticket(), name, true));
            Task drop = new Task.DropSchemas(List.of(name), true, false);
            catalog.apply(new BeginTaskCommand(catalog.ticket(), drop));
            TaskInfo task = catalog.state().currentTask();
            last = task == null ? 0 : task.id();
            if (task != null) {
                catalog.apply(new DecideTaskCommand(task.id(), List.of()));
                catalog.apply(new CompleteTaskCommand(task.id()));
            }
        }
        for (OfflineGroup group : groups.subList(1, groups.size())) {
            finish(group, Math.max(last, finished), false);
        }
    }

    /**
     * Creates the schemas that contain sequences but are missing from the catalog, and returns
     * their names.
     */
    Set<String> createSchemas() {
        Set<String> known = new HashSet<>();
        for (SchemaInfo schema : catalog.state().schemas()) {
            known.add(schema.name());
        }
        Set<String> missing = new TreeSet<>();
        for (OfflineGroup group : groups) {
            for (SequenceInfo sequence : group.state().sequenceInfos()) {
                if (!known.contains(sequence.schema())) {
                    missing.add(sequence.schema());
                }
            }
        }
        for (String schema : missing) {
            catalog.apply(new CreateSchemaCommand(catalog.ticket(), schema, true));
        }
        return missing;
    }
}

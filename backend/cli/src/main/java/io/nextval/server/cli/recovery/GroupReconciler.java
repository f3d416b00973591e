package io.nextval.server.cli.recovery;

import io.nextval.server.command.Command;
import io.nextval.server.command.Finding;
import io.nextval.server.command.NodeRecord;
import io.nextval.server.command.Task;
import io.nextval.server.state.Answer;
import io.nextval.server.state.TaskCommands;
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
 * Brings together what the groups of one directory say of one another. Each log ends at a place of
 * its own, so a group may know of tasks, users and schemas that the catalog has not heard of, or
 * have missed the end of a task. Left so, locks would stay for ever, and an id could come again.
 */
final class GroupReconciler {
    /** As many users, schemas and tasks may have been made after the catalog's last entry. */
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
     * Takes every task to its end.
     *
     * @param decisions what is known of those that the catalog has finished
     */
    void endTasks(Map<Long, Boolean> decisions) {
        TaskInfo open = catalog.state().currentTask();
        for (OfflineGroup group : groups) {
            long holder = group.state().lockingTask();
            if (holder != 0 && (open == null || open.id() != holder)) {
                finish(group, holder, decisions.getOrDefault(holder, false));
            }
        }
        for (TaskInfo task = open; task != null; task = catalog.state().currentTask()) {
            end(task);
        }
    }

    private void end(TaskInfo task) {
        Map<Integer, Command> steps = TaskCommands.prepareCommands(task, catalog.state().slots());
        if (!task.decided()) {
            List<Finding> findings = new ArrayList<>();
            steps.forEach((group, prepare) -> findings.add(prepare(groups.get(group), prepare)));
            catalog.apply(new Command.DecideTask(task.id(), findings));
        }
        TaskInfo decided = catalog.state().currentTask();
        TaskCommands.finishCommands(decided == null ? task : decided, catalog.state().slots())
                .forEach((group, finish) -> groups.get(group).apply(finish));
        catalog.apply(new Command.CompleteTask(task.id()));
    }

    /** A group that refuses has finished the task before. */
    private static Finding prepare(OfflineGroup group, Command prepare) {
        return group.apply(prepare) instanceof Answer.Prepared prepared
                ? prepared.finding()
                : new Finding(0, List.of(), List.of(), 0);
    }

    private static void finish(OfflineGroup group, long task, boolean commit) {
        group.apply(new Command.FinishTask(task, commit));
    }

    /**
     * Leaves this node alone in the catalog, which must know whoever is in a group. The others are
     * told that they were removed, should they come back and find it.
     *
     * @param alone the node with the directory of the new cluster
     */
    void replaceNodes(NodeRecord alone) {
        for (NodeRecord node : catalog.state().nodes()) {
            catalog.apply(new Command.ForgetNode(node.id(), node.incarnation()));
        }
        catalog.apply(new Command.RecordNode(alone));
    }

    /** Uses up ids that lost entries of the catalog may have given, and that a group may know. */
    void skipIds() {
        for (int i = 0; i < IDS_SKIPPED; i++) {
            String name = "skipped-" + UUID.randomUUID();
            catalog.apply(new Command.CreateUser(catalog.ticket(), name, false, null));
            catalog.apply(new Command.DropUser(catalog.ticket(), List.of(name), true));
            catalog.apply(new Command.CreateSchema(catalog.ticket(), name, true));
            Task drop = new Task.DropSchemas(List.of(name), true, false);
            catalog.apply(new Command.BeginTask(catalog.ticket(), drop));
            TaskInfo task = catalog.state().currentTask();
            if (task != null) {
                catalog.apply(new Command.DecideTask(task.id(), List.of()));
                catalog.apply(new Command.CompleteTask(task.id()));
            }
        }
    }

    /** Creates the schemas that sequences are in and the catalog does not have; their names. */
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
            catalog.apply(new Command.CreateSchema(catalog.ticket(), schema, true));
        }
        return missing;
    }
}

package io.nextval.server.state;

import io.nextval.server.command.Command;
import io.nextval.server.command.CreateStepCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Derives the log commands with which each group takes part in a cross-group transaction. The
 * coordinator and offline recovery both use it. Stateless.
 */
public final class TaskCommands {
    private TaskCommands() {}

    /** The prepare command for each participating group, by group number. */
    public static Map<Integer, Command> prepareCommands(TaskInfo task, List<SlotRun> slots) {
        if (task.task() instanceof Task.CreateSequences create) {
            return createSteps(task.id(), create, slots);
        }
        Map<Integer, List<Target>> sequences = new TreeMap<>();
        if (task.task().namedSchemas().isEmpty()) {
            for (Target target : task.task().namedSequences()) {
                for (int group : owners(target, slots)) {
                    sequences.computeIfAbsent(group, g -> new ArrayList<>()).add(target);
                }
            }
        } else {
            slots.forEach(run -> sequences.put(run.group(), List.of()));
        }
        List<SchemaRef> schemas = task.schemas();
        Map<Integer, Command> commands = new TreeMap<>();
        sequences.forEach(
                (group, targets) ->
                        commands.put(
                                group,
                                new PrepareTaskCommand(
                                        task.id(),
                                        targets,
                                        schemas,
                                        task.userId(),
                                        task.task().grant())));
        return commands;
    }

    /** The group that owns the sequence's slot; empty before the slots are assigned. */
    private static List<Integer> owners(Target sequence, List<SlotRun> slots) {
        int group = Slots.owner(slots, Slots.of(sequence.schema(), sequence.name()));
        return group < 0 ? List.of() : List.of(group);
    }

    private static Map<Integer, Command> createSteps(
            long id, Task.CreateSequences create, List<SlotRun> slots) {
        Map<Integer, List<NewSequence>> sequences = new TreeMap<>();
        for (NewSequence sequence : create.sequences()) {
            for (int group : owners(sequence.target(), slots)) {
                sequences.computeIfAbsent(group, g -> new ArrayList<>()).add(sequence);
            }
        }
        Map<Integer, Command> commands = new TreeMap<>();
        sequences.forEach(
                (group, own) ->
                        commands.put(group, new CreateStepCommand(id, false, create.owner(), own)));
        return commands;
    }

    /** The finish command for each group once the task is decided, by group number. */
    public static Map<Integer, Command> finishCommands(TaskInfo task, List<SlotRun> slots) {
        Map<Integer, Command> commands = prepareCommands(task, slots);
        if (task.commit() && task.task() instanceof Task.CreateSequences) {
            commands.replaceAll((group, c) -> ((CreateStepCommand) c).finished());
            // Other groups may have locked names that follow the last created sequence.
            for (SlotRun run : slots) {
                commands.putIfAbsent(run.group(), new FinishTaskCommand(task.id(), false));
            }
        } else {
            commands.replaceAll((group, c) -> new FinishTaskCommand(task.id(), task.commit()));
        }
        return commands;
    }
}

package io.nextval.server.state;

import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.TaskInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * A coordinator for the tasks of a {@link TaskWorld}, which applies one log entry at a time. It
 * reads the catalog only at the start of the prepare and finish phases, so its view may be stale.
 */
final class TaskRunner {
    private final TaskWorld world;
    private final List<Finding> findings = new ArrayList<>();
    private @Nullable TaskInfo task;
    private int nextGroup = 1;

    TaskRunner(TaskWorld world) {
        this.world = world;
    }

    void run(int steps) {
        for (int i = 0; i < steps; i++) {
            if (task == null) {
                task = world.current();
                nextGroup = 1;
                findings.clear();
            }
            if (task != null && !step(task)) {
                task = null; // the next step looks at the catalog again
            }
        }
    }

    /** Runs one step, and returns false if the phase has ended. */
    private boolean step(TaskInfo begun) {
        while (nextGroup <= TaskWorld.GROUPS) {
            int group = nextGroup++;
            PrepareTaskCommand part = TaskWorld.part(begun, group);
            if (part != null) {
                return ask(begun, group, part);
            }
        }
        world.catalog(
                begun.decided()
                        ? new CompleteTaskCommand(begun.id())
                        : new DecideTaskCommand(begun.id(), findings));
        return false;
    }

    private boolean ask(TaskInfo begun, int group, PrepareTaskCommand part) {
        if (begun.decided()) {
            Command finish = new FinishTaskCommand(begun.id(), begun.commit());
            return world.group(group, finish) instanceof Answer.Done;
        }
        byte[] sent = StepAnswers.encode(world.group(group, part));
        if (StepAnswers.decode(sent) instanceof Answer.Prepared prepared) {
            findings.add(prepared.finding());
            return true;
        }
        return false;
    }
}

package io.nextval.server.cluster.transaction;

import io.nextval.server.cluster.health.Timing;
import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.raft.GroupLog;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TaskCommands;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.wire.SlotRun;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The steps of cross-group transactions (tasks). The groups prepare, the catalog logs the decision,
 * the groups finish, and the catalog logs the completion. Used by one thread, which it blocks only
 * through its {@link Waiter}.
 *
 * <p>All durable state is in the Raft logs. The coordinator only determines the next step and
 * proposes it until it succeeds. Every step is idempotent, so a leader may fail at any point, and
 * two nodes may act as coordinator at once.
 */
public final class TwoPhaseCommit {
    private static final Logger LOG = LoggerFactory.getLogger(TwoPhaseCommit.class);
    private static final long STEP_TIMEOUT_MILLIS = TimeUnit.NANOSECONDS.toMillis(Timing.ANSWER);

    private final List<? extends GroupLog> replicas;
    private final GroupLog catalog;
    private final Waiter waiter;
    private final BiConsumer<Long, Answer> completed;
    private final TransferCoordinator transfers;

    /**
     * @param replicas by group number; the list grows when groups are added
     * @param completed gets the id and the outcome of each task that this node completes, and
     *     repeatedly that of an aborted transfer which a group cannot finish yet
     */
    public TwoPhaseCommit(
            List<? extends GroupLog> replicas,
            Waiter waiter,
            ExportCheck exports,
            BiConsumer<Long, Answer> completed) {
        this.replicas = replicas;
        this.catalog = replicas.get(GroupState.CATALOG_GROUP);
        this.waiter = waiter;
        this.completed = completed;
        this.transfers = new TransferCoordinator(replicas, waiter, exports);
    }

    /** Advances the current task by one step; false if this node has none to take, or it failed. */
    public boolean step() {
        TaskInfo task = catalog.state().currentTask();
        if (!catalog.leading()) {
            transfers.observe(task);
            return false;
        } else if (task == null) {
            return false;
        }
        if (task.task() instanceof Task.Transfer) {
            return stepOfTransfer(task);
        }
        return task.decided() ? finish(task) : prepare(task);
    }

    private boolean stepOfTransfer(TaskInfo task) {
        List<SlotRun> slots = catalog.state().slots();
        if (task.decided()) {
            if (transfers.finish(task, slots)) {
                return complete(task);
            }
            // An abort is final and changes nothing, so its client need not wait for a lost group.
            Answer aborted = catalog.state().abortOutcome(task.id());
            if (aborted != null) {
                completed.accept(task.id(), aborted);
            }
            return false;
        }
        Command decision = transfers.prepare(task, slots);
        return decision != null && !proposeToCatalog(decision).isEmpty();
    }

    private boolean prepare(TaskInfo task) {
        List<Finding> findings = new ArrayList<>();
        for (Answer answer : submit(TaskCommands.prepareCommands(task, catalog.state().slots()))) {
            if (!(answer instanceof Answer.Prepared prepared)) {
                LOG.debug("task {}: a group cannot prepare yet: {}", task.id(), answer);
                return false;
            }
            findings.add(prepared.finding());
        }
        return !findings.isEmpty()
                && !proposeToCatalog(new DecideTaskCommand(task.id(), findings)).isEmpty();
    }

    private boolean finish(TaskInfo task) {
        List<Answer> answers = submit(TaskCommands.finishCommands(task, catalog.state().slots()));
        if (answers.isEmpty() || !answers.stream().allMatch(Answer.Done.class::isInstance)) {
            LOG.debug("task {}: a group cannot finish yet: {}", task.id(), answers);
            return false;
        }
        return complete(task);
    }

    private boolean complete(TaskInfo task) {
        for (Answer outcome : proposeToCatalog(new CompleteTaskCommand(task.id()))) {
            if (!(outcome instanceof Answer.Busy)) {
                completed.accept(task.id(), outcome);
                return true;
            }
        }
        return false;
    }

    private List<Answer> proposeToCatalog(Command command) {
        return submit(Map.of(GroupState.CATALOG_GROUP, command));
    }

    /** Proposes the commands and returns the answers by group number; empty if any is missing. */
    private List<Answer> submit(Map<Integer, Command> commands) {
        if (commands.keySet().stream().anyMatch(group -> group >= replicas.size())) {
            return List.of(); // this node is about to create the group
        }
        List<CompletableFuture<Answer>> pending = new ArrayList<>();
        commands.forEach((group, command) -> pending.add(replicas.get(group).submit(command)));
        List<Answer> answers = new ArrayList<>();
        for (CompletableFuture<Answer> answer : pending) {
            Optional<Answer> arrived = waiter.waitFor(answer, STEP_TIMEOUT_MILLIS);
            if (arrived.isEmpty()) {
                pending.forEach(late -> late.cancel(false));
                return List.of();
            }
            answers.add(arrived.get());
        }
        return answers;
    }
}

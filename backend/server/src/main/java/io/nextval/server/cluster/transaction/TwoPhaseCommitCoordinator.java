package io.nextval.server.cluster.transaction;

import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.Finding;
import io.nextval.server.command.Task;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.GroupUnavailableException;
import io.nextval.server.state.Answer;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TaskCommands;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;
import io.nextval.wire.SlotRun;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Coordinates cross-group transactions (tasks) while this node leads the catalog. The groups
 * prepare, the catalog logs the decision, the groups finish, and the catalog logs the completion.
 * Runs on its own thread; the public methods are thread-safe.
 *
 * <p>All durable state is in the Raft logs. The coordinator only determines the next step and
 * proposes it until it succeeds. Every step is idempotent, so a leader may fail at any point, and
 * two nodes may act as coordinator at once.
 */
public final class TwoPhaseCommitCoordinator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TwoPhaseCommitCoordinator.class);
    private static final long PERIOD_MILLIS = 100;
    private static final long STEP_TIMEOUT_MILLIS = 3_000;

    private final List<GroupReplica> replicas;
    private final GroupReplica catalog;
    private final TransferCoordinator transfers;
    private final Map<Long, CompletableFuture<Answer>> waiting = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread;

    public TwoPhaseCommitCoordinator(List<GroupReplica> replicas) {
        this.replicas = replicas;
        this.transfers = new TransferCoordinator(replicas);
        this.catalog = replicas.get(GroupState.CATALOG_GROUP);
        this.thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("two-phase-commit"));
        Periodic.withDelay(
                thread, "cross-group transactions", PERIOD_MILLIS, PERIOD_MILLIS, this::runSteps);
    }

    /**
     * Returns the outcome of a task for the client that started it: {@link Answer.Done}, {@link
     * Answer.Rejected}, or {@link Answer.Held} in the catalog's log time. Fails with {@link
     * GroupUnavailableException} if this node is not the catalog's leader or loses leadership
     * first; the client then retries on the new leader with the same ticket. Completes on a thread
     * that must not block.
     */
    public CompletableFuture<Answer> await(long taskId) {
        if (!catalog.leading()) {
            return CompletableFuture.failedFuture(notLeading());
        }
        CompletableFuture<Answer> outcome =
                waiting.computeIfAbsent(taskId, id -> new CompletableFuture<>());
        try {
            thread.execute(this::runSteps);
        } catch (RejectedExecutionException e) {
            outcome.completeExceptionally(notLeading());
        }
        return outcome;
    }

    /** Looks for a task now, instead of at the end of the period. */
    public void wake() {
        try {
            thread.execute(this::runSteps);
        } catch (RejectedExecutionException e) {
            LOG.debug("the node is closing", e);
        }
    }

    private void runSteps() {
        try {
            if (catalog.leading()) {
                while (step()) {
                    LOG.trace("completed a step of a task");
                }
                answerCompletedTasks();
            } else {
                transfers.observe(catalog.state().currentTask());
                for (CompletableFuture<Answer> outcome : waiting.values()) {
                    outcome.completeExceptionally(notLeading());
                }
                waiting.values().removeIf(CompletableFuture::isDone);
            }
        } catch (RuntimeException | Error e) {
            LOG.warn("a step of a cross-group transaction failed; retrying", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Advances the current task by one step; false if there is no task or the step failed. */
    private boolean step() throws InterruptedException {
        TaskInfo task = catalog.state().currentTask();
        if (task == null || !catalog.leading() || thread.isShutdown()) {
            return false;
        }
        if (task.task() instanceof Task.Transfer) {
            return stepOfTransfer(task);
        }
        return task.decided() ? finish(task) : prepare(task);
    }

    private boolean stepOfTransfer(TaskInfo task) throws InterruptedException {
        List<SlotRun> slots = catalog.state().slots();
        if (task.decided()) {
            return transfers.finish(task, slots) && complete(task);
        }
        Command decision = transfers.prepare(task, slots);
        return decision != null && !proposeToCatalog(decision).isEmpty();
    }

    private boolean prepare(TaskInfo task) throws InterruptedException {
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

    private boolean finish(TaskInfo task) throws InterruptedException {
        List<Answer> answers = submit(TaskCommands.finishCommands(task, catalog.state().slots()));
        if (answers.isEmpty() || !answers.stream().allMatch(Answer.Done.class::isInstance)) {
            LOG.debug("task {}: a group cannot finish yet: {}", task.id(), answers);
            return false;
        }
        return complete(task);
    }

    private boolean complete(TaskInfo task) throws InterruptedException {
        for (Answer outcome : proposeToCatalog(new CompleteTaskCommand(task.id()))) {
            if (!(outcome instanceof Answer.Busy)) {
                answer(task.id(), outcome);
                return true;
            }
        }
        return false;
    }

    private List<Answer> proposeToCatalog(Command command) throws InterruptedException {
        return submit(Map.of(catalog.group(), command));
    }

    /** Proposes the commands and returns the answers by group number; empty if any is missing. */
    private List<Answer> submit(Map<Integer, Command> commands) throws InterruptedException {
        if (commands.keySet().stream().anyMatch(group -> group >= replicas.size())) {
            return List.of(); // this node is about to create the group
        }
        List<CompletableFuture<Answer>> pending = new ArrayList<>();
        commands.forEach((group, command) -> pending.add(replicas.get(group).submit(command)));
        List<Answer> answers = new ArrayList<>();
        try {
            for (CompletableFuture<Answer> answer : pending) {
                answers.add(answer.get(STEP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
            }
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a group did not answer a step of a task", e);
            pending.forEach(answer -> answer.cancel(false));
            return List.of();
        }
        return answers;
    }

    private void answer(long id, Answer outcome) {
        CompletableFuture<Answer> waiter = waiting.remove(id);
        if (waiter != null) {
            waiter.complete(outcome);
        }
    }

    /** Answers the clients that wait for tasks which completed earlier or on another node. */
    private void answerCompletedTasks() {
        TaskInfo current = catalog.state().currentTask();
        for (long id : waiting.keySet()) {
            if (current == null || id < current.id()) {
                var unused =
                        catalog.read(state -> Optional.ofNullable(state.taskOutcome(id)))
                                .thenAccept(done -> done.ifPresent(o -> answer(id, o)));
            }
        }
    }

    private GroupUnavailableException notLeading() {
        return new GroupUnavailableException(catalog.group(), "is not led by this node");
    }

    @Override
    public void close() {
        thread.shutdownNow();
        for (CompletableFuture<Answer> outcome : waiting.values()) {
            outcome.completeExceptionally(notLeading());
        }
    }
}

package io.nextval.server.cluster.transaction;

import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.WakingTask;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs the {@link TwoPhaseCommit} on a thread of its own while this node leads the catalog, and
 * answers the clients that wait for a task. Thread-safe.
 */
public final class TwoPhaseCommitCoordinator implements Waiter, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TwoPhaseCommitCoordinator.class);
    private static final long PERIOD_MILLIS = 100;

    private final GroupReplica catalog;
    private final TwoPhaseCommit steps;
    private final Map<Long, CompletableFuture<Answer>> waiting = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread;
    private final WakingTask retries;

    public TwoPhaseCommitCoordinator(List<GroupReplica> replicas, ExportCheck exports) {
        this.steps = new TwoPhaseCommit(replicas, this, exports, this::answer);
        this.catalog = replicas.get(GroupState.CATALOG_GROUP);
        this.thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("two-phase-commit"));
        this.retries =
                new WakingTask(thread, "cross-group transactions", PERIOD_MILLIS, this::runSteps);
        catalog.wakes(retries);
        retries.start();
    }

    /**
     * Returns the outcome of a task for the client that started it: {@link Answer.Done}, {@link
     * Answer.Rejected}, or {@link Answer.Held} in the catalog's log time. Fails with {@link
     * GroupUnavailableException} if this node is not the catalog's leader or loses leadership
     * first; the client then retries on the new leader with the same request id. Completes on a
     * thread that must not block.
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
        if (catalog.state().currentTask() != null || !waiting.isEmpty()) {
            retries.wake();
        }
        try {
            while (!thread.isShutdown() && steps.step()) {
                LOG.trace("completed a step of a task");
            }
            if (catalog.leading()) {
                answerCompletedTasks();
            } else {
                for (CompletableFuture<Answer> outcome : waiting.values()) {
                    outcome.completeExceptionally(notLeading());
                }
                waiting.values().removeIf(CompletableFuture::isDone);
            }
        } catch (RuntimeException | Error e) {
            LOG.warn("a step of a cross-group transaction failed; retrying", e);
        }
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long random() {
        return ThreadLocalRandom.current().nextLong();
    }

    @Override
    public <T> Optional<T> waitFor(CompletableFuture<T> answer, long limitMillis) {
        try {
            return Optional.of(answer.get(limitMillis, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a group did not answer a step of a task", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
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

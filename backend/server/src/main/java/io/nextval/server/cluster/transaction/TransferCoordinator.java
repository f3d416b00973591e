package io.nextval.server.cluster.transaction;

import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupLog;
import io.nextval.server.state.TransferProtocol;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.state.view.TransferExport;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs the {@link TransferProtocol} on this node's replicas, for {@link TwoPhaseCommit}. It aborts
 * a transfer that is stuck, so that the source can serve what it has frozen again. A move is
 * aborted soon, because the planner repeats it. A rename has a client that waits for it, and is
 * retried until the {@link TransferDeadline}.
 *
 * <p>An abort is only a proposal to the catalog, whose first decision counts, and {@link #finish}
 * acts on that decision alone. So no clock here can give a sequence two owners.
 */
final class TransferCoordinator implements TransferProtocol.Groups<GroupUnavailableException> {
    private static final Logger LOG = LoggerFactory.getLogger(TransferCoordinator.class);
    private static final long STEP_TIMEOUT_MILLIS = 2_000;

    /** Outlasts a transfer of leadership. */
    private static final long UNANSWERED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The target's share of the memory budget grows in steps. */
    private static final long WAITING_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * Outlasts a transfer of the catalog's leadership, but not the detection of a silent leader.
     */
    private static final long ORPHANED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final List<? extends GroupLog> replicas;
    private final Waiter waiter;
    private final ExportCheck exports;
    private long task;
    private long sinceNanos;
    private long deadlineNanos;

    /** Why the last attempt has failed. */
    private String obstacle = "";

    /** The last task that this node saw while it did not lead, and since when. */
    private long observedTask;

    private long observedNanos;

    TransferCoordinator(List<? extends GroupLog> replicas, Waiter waiter, ExportCheck exports) {
        this.exports = exports;
        this.waiter = waiter;
        this.replicas = replicas;
    }

    /** Notes the current task while another node is the coordinator, or none is. */
    void observe(@Nullable TaskInfo info) {
        if (info != null && info.id() != observedTask) {
            observedTask = info.id();
            observedNanos = waiter.nanos();
        }
    }

    /** The command with which the catalog decides; null if this must be called again. */
    @Nullable DecideTaskCommand prepare(TaskInfo info, List<SlotRun> slots) {
        var protocol = new TransferProtocol<>(this, info, slots);
        if (task != info.id()) {
            task = info.id();
            sinceNanos = waiter.nanos();
            // A change of the catalog's leader gains one attempt, but does not restart the time.
            deadlineNanos =
                    (task == observedTask ? observedNanos : sinceNanos) + TransferDeadline.NANOS;
            obstacle = "the copy was not completed";
        } else if (waiter.nanos() - deadlineNanos > 0) {
            return protocol.abort(TransferDeadline.missed(obstacle));
        }
        if (info.task() instanceof Task.MoveSlots
                && info.id() == observedTask
                && waiter.nanos() - observedNanos > ORPHANED_NANOS) {
            // The callers have waited for the election already, and would now wait for a new copy.
            return protocol.abort("the catalog lost its leader during the move");
        }
        try {
            DecideTaskCommand decision = protocol.prepare(waiter.random(), ChunkCommand.BYTES_MAX);
            return decision == null && waited(WAITING_NANOS)
                    ? protocol.abort("the target group has not found room for the copy")
                    : decision;
        } catch (GroupUnavailableException e) {
            LOG.debug("task {}: a group cannot prepare yet", task, e);
            obstacle = String.valueOf(e.getMessage());
            if (info.task() instanceof Task.MoveSlots) {
                return waited(UNANSWERED_NANOS) ? protocol.abort(obstacle) : null;
            }
            sinceNanos = waiter.nanos();
            return null;
        }
    }

    private boolean waited(long nanos) {
        return waiter.nanos() - sinceNanos > nanos;
    }

    /** False if this must be called again. */
    boolean finish(TaskInfo info, List<SlotRun> slots) {
        try {
            return new TransferProtocol<>(this, info, slots).finish();
        } catch (GroupUnavailableException e) {
            LOG.debug("task {}: a group cannot finish yet", info.id(), e);
            return false;
        }
    }

    @Override
    public Answer submit(int group, Command command) throws GroupUnavailableException {
        CompletableFuture<Answer> answer = replica(group).submit(command);
        try {
            return await(group, answer);
        } finally {
            answer.cancel(false); // if it is still queued, it would delay its retry
        }
    }

    @Override
    public @Nullable TransferExport export(int group, long taskId)
            throws GroupUnavailableException {
        CompletableFuture<Optional<TransferExport>> export =
                replica(group)
                        .readForExport(
                                state ->
                                        Optional.ofNullable(state.export(taskId))
                                                .map(
                                                        own ->
                                                                new CheckedExport(
                                                                        own,
                                                                        group,
                                                                        state.appliedEntries(),
                                                                        exports)));
        try {
            return await(group, export).orElse(null);
        } catch (GroupUnavailableException e) {
            var unused = export.thenAccept(late -> late.ifPresent(TransferExport::close));
            throw e;
        }
    }

    private GroupLog replica(int group) throws GroupUnavailableException {
        if (group < 0 || group >= replicas.size()) {
            throw new GroupUnavailableException(group, "does not exist on this node yet");
        }
        return replicas.get(group);
    }

    private <T> T await(int group, CompletableFuture<T> answer) throws GroupUnavailableException {
        return waiter.waitFor(answer, STEP_TIMEOUT_MILLIS)
                .orElseThrow(() -> new GroupUnavailableException(group, "did not answer"));
    }
}

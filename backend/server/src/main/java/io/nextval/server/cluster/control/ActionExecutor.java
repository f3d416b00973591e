package io.nextval.server.cluster.control;

import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.planner.Step;
import io.nextval.server.command.BeginMoveCommand;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupLog;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Carries out the steps that the planner has chosen. It never blocks, and keeps no state. */
final class ActionExecutor {
    /**
     * Callers of a batch wait while it is copied, so a batch is small. It has at least one slot.
     */
    private static final int BATCH_SLOTS_MAX = 128;

    private static final long BATCH_BYTES_MAX = 512 << 10;

    private final LocalGroups groups;
    private final Loop loop;

    ActionExecutor(LocalGroups groups, Loop loop) {
        this.groups = groups;
        this.loop = loop;
    }

    /** Starts a step. The future gets what went wrong, or an empty text; it may also fail. */
    CompletableFuture<String> start(int group, Step step) {
        if (step instanceof Step.Transfer transfer) {
            return groups.transfer(group, transfer.target())
                    .thenApply(
                            taken ->
                                    taken
                                            ? ""
                                            : "node " + transfer.target() + " did not take over");
        } else if (step instanceof Step.Reconfigure change) {
            return reconfigure(group, change);
        } else if (step instanceof Step.Propose propose) {
            return answered(group, groups.log(group).submit(propose.command()))
                    .thenApply(answer -> answer instanceof Answer.Rejected no ? no.message() : "");
        } else if (step instanceof Step.BeginMove move) {
            return beginMove(move);
        }
        return groups.create(group, ((Step.CreateGroup) step).voters()).thenApply(done -> "");
    }

    /** A leader with a stale catalog could remove a node that has just joined. */
    private CompletableFuture<String> reconfigure(int group, Step.Reconfigure change) {
        return read(
                        GroupState.CATALOG_GROUP,
                        catalog ->
                                catalog.knownNodes().equals(change.nodes())
                                        && catalog.replicasSetting() == change.replicas())
                .thenCompose(
                        current -> {
                            if (!current) {
                                return CompletableFuture.completedFuture("the catalog has changed");
                            } else if (!groups.observe()
                                    .replicas()
                                    .get(group)
                                    .following()
                                    .containsAll(change.following())) {
                                return CompletableFuture.completedFuture(
                                        "a voter has stopped following the log");
                            }
                            return groups.change(group, change.before(), change.after())
                                    .thenApply(done -> "");
                        });
    }

    /** Freezes nothing unless both groups have just answered. */
    private CompletableFuture<String> beginMove(Step.BeginMove move) {
        Task.MoveSlots run = move.run();
        GroupLog catalog = groups.log(GroupState.CATALOG_GROUP);
        CompletableFuture<long[]> bytes =
                read(run.from(), GroupState::heapBytesBySlot).thenCompose(groups::compute);
        return read(run.to(), GroupState::ownedSlots)
                .thenCompose(
                        owned -> {
                            // A group from the bootstrap adopts slots only if it was offered none.
                            if (owned.isEmpty() && move.targetHasSlots()) {
                                return CompletableFuture.completedFuture(
                                        "group " + run.to() + " has not adopted its slots yet");
                            }
                            return bytes.thenApply(
                                            bySlot ->
                                                    new BeginMoveCommand(
                                                            batch(run, bySlot, move.aborted())))
                                    .thenCompose(
                                            begin ->
                                                    answered(
                                                            GroupState.CATALOG_GROUP,
                                                            catalog.submit(begin)))
                                    .thenApply(this::started);
                        });
    }

    private String started(Answer answer) {
        groups.taskStarted();
        return answer instanceof Answer.Started ? "" : "the catalog did not start the move";
    }

    /**
     * Picks a batch from the end of a run. Each consecutive abort halves its bytes, and switches to
     * the other end.
     */
    private static Task.MoveSlots batch(Task.MoveSlots run, long[] bytesBySlot, int aborted) {
        long left = BATCH_BYTES_MAX >> Math.min(aborted, Integer.SIZE);
        int step = aborted % 2 == 0 ? -1 : 1;
        int start = step < 0 ? run.lastSlot() : run.firstSlot();
        int end = start;
        left -= bytesBySlot[start];
        while (run.has(end + step)
                && Math.abs(end - start) + 1 < BATCH_SLOTS_MAX
                && bytesBySlot[end + step] <= left) {
            end += step;
            left -= bytesBySlot[end];
        }
        return new Task.MoveSlots(Math.min(start, end), Math.max(start, end), run.from(), run.to());
    }

    private <T> CompletableFuture<T> read(int group, Function<GroupState, T> reader) {
        return answered(group, groups.log(group).read(reader));
    }

    /** Limits the wait for an answer. A command may still be applied after that. */
    private <T> CompletableFuture<T> answered(int group, CompletableFuture<T> answer) {
        loop.after(
                Timing.ANSWER,
                () -> {
                    if (!answer.isDone()) {
                        answer.completeExceptionally(
                                new GroupUnavailableException(group, "did not answer"));
                    }
                });
        return answer;
    }
}

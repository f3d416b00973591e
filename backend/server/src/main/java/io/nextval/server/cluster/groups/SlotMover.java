package io.nextval.server.cluster.groups;

import io.nextval.server.cluster.transaction.TwoPhaseCommitCoordinator;
import io.nextval.server.command.BeginMoveCommand;
import io.nextval.server.command.Task;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.Answer;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SlotPlan;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.PlacementInfo;
import io.nextval.wire.SlotRun;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Starts the moves of the {@link SlotPlan}, one small batch at a time, while this node leads the
 * catalog. Called by the thread of {@link GroupController}; blocks briefly.
 */
final class SlotMover {
    private static final Logger LOG = LoggerFactory.getLogger(SlotMover.class);

    /**
     * Callers of a batch wait while it is copied, so a batch is small. It has at least one slot.
     */
    private static final int BATCH_SLOTS_MAX = 128;

    private static final long BATCH_BYTES_MAX = 512 << 10;
    private static final long ANSWER_SECONDS = 1;
    private static final int PAUSE_DOUBLINGS_MAX = 5;

    private final RaftNode raft;
    private final TwoPhaseCommitCoordinator coordinator;

    /** The last move whose outcome this node has looked at. */
    private long seenMove;

    private int aborted;
    private int skipped;
    private long notBeforeNanos = System.nanoTime();

    SlotMover(RaftNode raft, TwoPhaseCommitCoordinator coordinator) {
        this.raft = raft;
        this.coordinator = coordinator;
    }

    /** Starts a move if one is due; returns whether moves are under way. */
    boolean tick(GroupReplica catalog) throws InterruptedException {
        PlacementInfo placement = catalog.state().placement();
        if (catalog.state().currentTask() != null) {
            return true;
        }
        noteOutcome(placement.moves());
        List<SlotRun> slots = placement.slots();
        List<Task.MoveSlots> plan = SlotPlan.moves(slots, placement.wantedGroups());
        if (plan.isEmpty() || System.nanoTime() - notBeforeNanos < 0) {
            return false;
        }
        // A group that is down or a slot that is too large must not hold up the other moves.
        Task.MoveSlots run = plan.get(Math.floorMod(skipped, plan.size()));
        try {
            if (begin(catalog, run, slots)) {
                coordinator.wake();
                return true;
            }
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("{} cannot start yet", run, e);
        }
        skipped++;
        return false;
    }

    private void noteOutcome(List<MoveInfo> moves) {
        MoveInfo last = moves.isEmpty() ? null : moves.get(moves.size() - 1);
        if (last == null || last.id() == seenMove) {
            return;
        }
        seenMove = last.id();
        Task.MoveSlots move = last.move();
        if (last.committed()) {
            aborted = 0;
            LOG.info(
                    "moved slots {} to {} with {} sequences from group {} to group {}",
                    move.firstSlot(),
                    move.lastSlot(),
                    last.sequences(),
                    move.from(),
                    move.to());
        } else {
            long seconds = 1L << Math.min(aborted++, PAUSE_DOUBLINGS_MAX);
            skipped++;
            notBeforeNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            LOG.warn(
                    "slots {} to {} could not move from group {} to group {}: {}; trying again in {} s",
                    move.firstSlot(),
                    move.lastSlot(),
                    move.from(),
                    move.to(),
                    last.refusal(),
                    seconds);
        }
    }

    /** Freezes nothing unless both groups have just answered. */
    private boolean begin(GroupReplica catalog, Task.MoveSlots run, List<SlotRun> slots)
            throws ExecutionException, TimeoutException, InterruptedException {
        GroupReplica source = raft.replica(run.from());
        GroupReplica target = raft.replica(run.to());
        if (source == null || target == null || !isReady(target, source, catalog)) {
            return false;
        }
        CompletableFuture<List<SlotRun>> owned = target.read(GroupState::ownedSlots);
        long[] bytes = await(source.read(GroupState::heapBytesBySlot)).get();
        // A group from the bootstrap takes its first slots only if it was never offered others.
        if (await(owned).isEmpty() && slots.stream().anyMatch(r -> r.group() == run.to())) {
            return false;
        }
        return await(catalog.submit(new BeginMoveCommand(batch(run, bytes, aborted))))
                instanceof Answer.Started;
    }

    /** Slots must not lose fault tolerance or their memory limit by a move. */
    private static boolean isReady(GroupReplica target, GroupReplica source, GroupReplica catalog) {
        int voters = source.members().size();
        return target.peers().settled()
                && target.members().size() >= voters - (1 - voters % 2)
                && (target.state().memory().budget().isSet()
                        || !catalog.state().memory().budget().isSet());
    }

    private static <T> T await(CompletableFuture<T> answer)
            throws ExecutionException, TimeoutException, InterruptedException {
        return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * The last slots of a run. After each abort in a row, half as many bytes, and the other end.
     */
    static Task.MoveSlots batch(Task.MoveSlots run, long[] bytesBySlot, int aborted) {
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
}

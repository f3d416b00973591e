package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.Timing;
import io.nextval.server.state.view.MoveInfo;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a node's planner remembers. It only delays actions, so a restart may lose it. Immutable.
 *
 * @param running the action that is under way in each group
 * @param failures the recent failures, by {@link #key}
 */
public record History(
        Map<Integer, Action> running,
        Map<String, Failure> failures,
        LoadHistory loads,
        Moves moves,
        Saturation saturation) {
    public static final History EMPTY =
            new History(
                    Map.of(), Map.of(), LoadHistory.EMPTY, new Moves(0, 0, 0, 0), Saturation.NONE);

    private static final int TRANSFER_DOUBLINGS = 2;
    private static final int STEP_DOUBLINGS = 4;
    private static final int MOVE_DOUBLINGS = 8;

    /** The latest of {@code count} failures in a row, and the pause after it. */
    public record Failure(int count, long atNanos, long pauseNanos, String problem) {}

    /**
     * The slot moves that were decided.
     *
     * @param lastId the task of the latest one
     * @param aborted how many in a row were aborted
     * @param skipped counts aborts and failed starts, each of which gives another move its turn
     * @param atNanos when this node saw the latest one
     */
    public record Moves(long lastId, int aborted, int skipped, long atNanos) {
        public long pauseNanos() {
            return aborted == 0 ? 0 : Timing.backOff(Timing.MOVE_RETRY, aborted, MOVE_DOUBLINGS);
        }

        private Moves after(@Nullable MoveInfo last, long nowNanos) {
            if (last == null || last.id() == lastId) {
                return this;
            }
            return last.committed()
                    ? new Moves(last.id(), 0, skipped, nowNanos)
                    : new Moves(last.id(), aborted + 1, skipped + 1, nowNanos);
        }
    }

    /** Failed transfers count against their target in all groups; other failures in one group. */
    private static String key(Action action) {
        return action.step() instanceof Step.Transfer transfer
                ? transfer.target()
                : action.kind() + " " + action.group();
    }

    /** Notes what has changed in the catalog. */
    History observed(
            CatalogSummary catalog, LoadHistory newLoads, Saturation newSaturation, long nowNanos) {
        return new History(
                running,
                failures,
                newLoads,
                moves.after(catalog.lastMove(), nowNanos),
                newSaturation);
    }

    History started(Action action) {
        Map<Integer, Action> all = new TreeMap<>(running);
        all.put(action.group(), action);
        return new History(all, failures, loads, moves, saturation);
    }

    /**
     * Notes the outcome of an action.
     *
     * @param problem why it failed; empty if it succeeded
     */
    public History finished(Action action, String problem, long nowNanos) {
        Map<Integer, Action> others = new TreeMap<>(running);
        others.remove(action.group());
        Map<String, Failure> recent = new HashMap<>(failures);
        recent.values().removeIf(old -> nowNanos - old.atNanos() > Timing.LOAD_HOLD);
        Failure before = recent.remove(key(action));
        Moves rotated = moves;
        if (!problem.isEmpty()) {
            int count = before == null ? 1 : before.count() + 1;
            long pause =
                    action.step() instanceof Step.Transfer
                            ? Timing.backOff(Timing.TRANSFER_RETRY, count, TRANSFER_DOUBLINGS)
                            : Timing.backOff(Timing.TICK, count, STEP_DOUBLINGS);
            recent.put(key(action), new Failure(count, nowNanos, pause, problem));
            if (action.step() instanceof Step.BeginMove) {
                rotated =
                        new Moves(
                                moves.lastId(),
                                moves.aborted(),
                                moves.skipped() + 1,
                                moves.atNanos());
            }
        }
        return new History(others, recent, loads, rotated, saturation);
    }

    /** Forgets the failures, so that a node which shuts down tries every voter once more. */
    public History withoutFailures() {
        return new History(running, Map.of(), loads, moves, saturation);
    }

    /** Whether a transfer to this node has failed so recently that it is not tried again yet. */
    boolean avoids(String target, long nowNanos) {
        return !pause(target, nowNanos).isEmpty();
    }

    /** The action, blocked if it is in the pause after a failure. */
    Action delayed(Action action, long nowNanos) {
        return action.step() == null ? action : action.unless(pause(key(action), nowNanos));
    }

    private String pause(String key, long nowNanos) {
        Failure last = failures.get(key);
        return last == null || nowNanos - last.atNanos() >= last.pauseNanos()
                ? ""
                : "the last attempt failed: " + last.problem();
    }
}

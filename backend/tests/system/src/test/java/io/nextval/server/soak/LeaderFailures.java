package io.nextval.server.soak;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.SlotHistory;
import io.nextval.server.soak.wire.Terms.Succession;
import io.nextval.server.soak.workloads.Load;
import io.nextval.server.soak.workloads.OrderedLoad;
import io.nextval.testkit.history.Failures;
import io.nextval.testkit.history.Failures.LeaderChange;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which changes of leader may have lost a block. A leader has failed only if it was
 * succeeded during an episode with a fault that {@linkplain FaultKind#mayFailALeader can cause
 * that}. If it has handed over, such a fault must also have been in effect then. Used by one
 * thread.
 */
final class LeaderFailures {
    /** After an episode, a delayed message can still start an election. */
    private static final long ELECTION_GRACE_NANOS = Duration.ofSeconds(2).toNanos();

    /** After an episode, a node can still be retrying a call that its client has abandoned. */
    private static final long REQUEST_GRACE_NANOS = Duration.ofSeconds(5).toNanos();

    /** The slot maps come from any node, which may lag. */
    private static final long MAP_LAG_NANOS = Duration.ofSeconds(5).toNanos();

    private final List<Schedule.Period> periods;
    private final List<Schedule.Event> moves;
    private final SlotHistory slots;
    private final List<LeaderChange> changes = new ArrayList<>();
    private final List<Long> unprovoked = new ArrayList<>();

    /**
     * @param events those of the episodes, and the faults that were always in effect
     */
    LeaderFailures(List<Schedule.Period> periods, List<Schedule.Event> events, SlotHistory slots) {
        this.periods = periods;
        this.moves = events.stream().filter(event -> event.kind() == FaultKind.MOVE_SLOTS).toList();
        this.slots = slots;
    }

    /**
     * @param precision how far the real time of the succession may be from the given one
     */
    void add(int group, Succession succession, Duration precision) {
        long nanos = succession.nanos();
        boolean failed =
                periods.stream()
                        .anyMatch(
                                period ->
                                        period.faults().stream()
                                                .anyMatch(
                                                        fault ->
                                                                explains(
                                                                        period,
                                                                        fault,
                                                                        succession)));
        changes.add(
                new LeaderChange(
                        nanos - precision.toNanos(),
                        nanos + precision.toNanos(),
                        failed,
                        sequence -> mayHaveHad(group, sequence, nanos)));
        if (!failed && succession.handoverNanos().isEmpty()) {
            unprovoked.add(nanos);
        }
    }

    private static boolean explains(
            Schedule.Period period, Schedule.Event fault, Succession succession) {
        return fault.kind().mayFailALeader()
                && fault.fromNanos() <= succession.nanos()
                && (succession.handoverNanos().isPresent()
                        ? succession.handoverNanos().getAsLong() <= fault.recoveredNanos()
                        : succession.nanos() <= period.untilNanos() + ELECTION_GRACE_NANOS);
    }

    /** While slots move, a sequence may pass through a group between two of the known maps. */
    private boolean mayHaveHad(int group, String sequence, long nanos) {
        return moves.stream()
                        .anyMatch(
                                move -> move.fromNanos() <= nanos && nanos <= move.recoveredNanos())
                || slots.groupsOf(
                                Load.namesOf(sequence),
                                nanos - MAP_LAG_NANOS,
                                nanos + MAP_LAG_NANOS)
                        .contains(group);
    }

    /**
     * The times of the changes that neither a fault nor a handover explains. They may lose nothing.
     */
    List<Long> unprovoked() {
        return unprovoked.stream().sorted().toList();
    }

    Failures evidence() {
        return new Failures(changes, Optional.of(OrderedLoad.RETRY_AFTER), this::drainedNanos);
    }

    private long drainedNanos(long endedNanos) {
        return periods.stream()
                .filter(period -> period.untilNanos() >= endedNanos)
                .map(period -> period.untilNanos() + REQUEST_GRACE_NANOS)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }
}

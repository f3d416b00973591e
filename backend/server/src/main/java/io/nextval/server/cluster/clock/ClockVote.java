package io.nextval.server.cluster.clock;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which clocks are right. Immutable, and a pure function of the readings.
 *
 * <p>A clock is confirmed if more than half of the current clocks, itself included, agree with it.
 * If that confirms none, the last readings of the nodes that are down vote too. They only break a
 * tie, because they would otherwise outvote the running nodes after all clocks were corrected.
 */
final class ClockVote {
    private static final Comparator<ClockReading> BY_TIME =
            Comparator.comparingLong(ClockReading::originMillis);

    private final ClockReading own;
    private final List<ClockReading> peers;

    /** This node's clock comes first, so that it is used whenever it is confirmed. */
    private final List<ClockReading> current;

    private final List<ClockReading> confirmed;

    ClockVote(ClockReading own, List<ClockReading> peers) {
        this.own = own;
        this.peers = List.copyOf(peers);
        List<ClockReading> all = Stream.concat(Stream.of(own), peers.stream()).toList();
        this.current = all.stream().filter(ClockReading::current).toList();
        List<ClockReading> byCurrent = confirmed(current, current);
        this.confirmed = byCurrent.isEmpty() ? confirmed(current, all) : byCurrent;
    }

    private static List<ClockReading> confirmed(
            List<ClockReading> clocks, List<ClockReading> voters) {
        return clocks.stream().filter(clock -> isMajority(voters, clock::agreesWith)).toList();
    }

    private static boolean isMajority(List<ClockReading> voters, Predicate<ClockReading> agrees) {
        return 2 * voters.stream().filter(agrees).count() > voters.size();
    }

    ClockReading own() {
        return own;
    }

    /** Repeats the vote with another reading of this node's clock. */
    ClockVote withOwn(long originMillis) {
        return new ClockVote(new ClockReading(own.node(), originMillis, 0, true), peers);
    }

    /** Whether no other clock is current. */
    boolean isAlone() {
        return current.size() == 1;
    }

    /** Returns a confirmed clock, or this node's if there is none. */
    ClockReading best() {
        return confirmed.isEmpty() ? own : confirmed.get(0);
    }

    /**
     * Returns a confirmed clock, or else one that shows the same date in the zone as a majority.
     * Returns null if there is neither.
     */
    @Nullable ClockReading forDate(ZoneId zone, long monotonicMillis) {
        if (!confirmed.isEmpty()) {
            return best();
        }
        for (ClockReading clock : current) {
            LocalDate date = date(clock, zone, monotonicMillis);
            if (isMajority(current, other -> date(other, zone, monotonicMillis).equals(date))) {
                return clock;
            }
        }
        return null;
    }

    private static LocalDate date(ClockReading clock, ZoneId zone, long monotonicMillis) {
        return LocalDate.ofInstant(
                Instant.ofEpochMilli(clock.originMillis() + monotonicMillis), zone);
    }

    /**
     * Returns how far this node's clock is ahead: 0 if it is confirmed, and its greatest difference
     * from another clock if none is.
     */
    long aheadMillis() {
        return own.aheadOf(
                confirmed.isEmpty()
                        ? Collections.max(
                                current,
                                Comparator.comparingLong(clock -> Math.abs(own.aheadOf(clock))))
                        : best());
    }

    List<ClockProblem> problems() {
        if (confirmed.isEmpty()) {
            return List.of(
                    ClockProblem.disputed(
                            Collections.min(current, BY_TIME), Collections.max(current, BY_TIME)));
        }
        return current.stream()
                .filter(clock -> !confirmed.contains(clock))
                .map(clock -> ClockProblem.outvoted(clock.node(), clock.aheadOf(best())))
                .toList();
    }
}

package io.nextval.server.cluster.clock;

import io.nextval.server.cluster.health.Timing;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * This node's wall clock while the other nodes confirm it, and otherwise theirs. Thread-safe;
 * reading the time takes no lock.
 *
 * <p>Every call compares its own reading of the wall clock with the peers' clocks, which are kept
 * relative to the monotonic clock. So a jump has no effect even before the next heartbeat. A node
 * that starts with a wrong clock supplies no date until it has heard from a quorum of some group.
 * That costs no availability, because no draw commits without a quorum.
 */
public final class ClusterClock {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterClock.class);

    /** How long a peer's clock counts as current. It outlasts late heartbeats under load. */
    private static final long CURRENT_MILLIS = 10_000;

    /** How long a node without peers reports a jump that has not been undone. */
    private static final long JUMP_REPORTED_MILLIS = 600_000;

    /** Two clocks drift apart by at most one part in so many. */
    private static final long DRIFT = 10_000;

    /** A smaller change of this node's clock does not repeat the vote. */
    private static final long STEP_MILLIS = 100;

    /** A peer's latest answer. */
    private record Heard(long atMillis, ClockReading reading) {}

    /**
     * The result of the latest observation.
     *
     * @param quorum whether the peers that answer form a quorum with this node
     * @param jumpMillis how far this node's clock has recently jumped, without peers to check it
     */
    private record Survey(ClockVote vote, boolean quorum, long jumpMillis) {}

    private final String self;
    private final InstantSource wall;
    private final LongSupplier nanos;
    private final Map<String, Heard> heard = new TreeMap<>();
    private volatile Survey survey;
    private long steadyOriginMillis;
    private long steadyAtMillis;
    private boolean warned;

    /**
     * @param wall this node's wall clock
     * @param nanos this node's monotonic clock
     */
    public ClusterClock(String self, InstantSource wall, LongSupplier nanos) {
        this.self = self;
        this.wall = wall;
        this.nanos = nanos;
        this.steadyAtMillis = monotonicMillis();
        this.steadyOriginMillis = wall.millis() - steadyAtMillis;
        this.survey = new Survey(vote(steadyOriginMillis, List.of()), false, 0);
    }

    private ClockVote vote(long originMillis, List<ClockReading> peers) {
        return new ClockVote(new ClockReading(self, originMillis, 0, true), peers);
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    }

    /**
     * Records a peer's answer, which has just arrived. It counts from the next {@link #observe}.
     *
     * @param wallMillis the time in the answer
     * @param askedNanos when this node sent the question
     */
    public synchronized void received(String node, long wallMillis, long askedNanos) {
        long tripNanos = nanos.getAsLong() - askedNanos;
        if (tripNanos > Timing.ANSWER) {
            return; // This process was paused, so it is unknown when the peer read its clock.
        }
        long errorMillis = TimeUnit.NANOSECONDS.toMillis(tripNanos / 2);
        long atMillis = TimeUnit.NANOSECONDS.toMillis(askedNanos) + errorMillis;
        heard.put(
                node,
                new Heard(
                        atMillis,
                        new ClockReading(node, wallMillis - atMillis, errorMillis, true)));
    }

    /**
     * Repeats the vote with the latest answers. Call it several times a second.
     *
     * @param nodes the ids of all nodes
     * @param voters the ids of the voters of each group
     */
    public synchronized void observe(Set<String> nodes, List<List<String>> voters) {
        long nowMillis = monotonicMillis();
        long originMillis = wall.millis() - nowMillis;
        heard.keySet().retainAll(nodes);
        Set<String> answering = new HashSet<>(Set.of(self));
        List<ClockReading> peers = new ArrayList<>();
        heard.forEach(
                (node, last) -> {
                    long ageMillis = nowMillis - last.atMillis();
                    boolean current = ageMillis < CURRENT_MILLIS;
                    ClockReading reading = last.reading();
                    if (current) {
                        answering.add(node);
                    }
                    long errorMillis = reading.errorMillis() + ageMillis / DRIFT;
                    peers.add(new ClockReading(node, reading.originMillis(), errorMillis, current));
                });
        ClockVote vote = vote(originMillis, peers);
        if (!vote.isAlone()
                || Math.abs(originMillis - steadyOriginMillis) <= ClockReading.TOLERANCE_MILLIS
                || nowMillis - steadyAtMillis > JUMP_REPORTED_MILLIS) {
            steadyOriginMillis = originMillis;
            steadyAtMillis = nowMillis;
        }
        boolean quorum =
                answering.containsAll(nodes)
                        || voters.stream().anyMatch(group -> isQuorum(answering, group));
        survey = new Survey(vote, quorum, originMillis - steadyOriginMillis);
        boolean wrong = aheadMillis() != 0;
        if (wrong && !warned) {
            problems().forEach(problem -> LOG.warn("{}; {}", problem.text(), problem.advice()));
        }
        warned = wrong;
    }

    private static boolean isQuorum(Set<String> nodes, Collection<String> voters) {
        return 2 * voters.stream().filter(nodes::contains).count() > voters.size();
    }

    /** Returns the best known time: this node's own if the clocks have no majority. */
    public Instant now() {
        Instant own = wall.instant();
        long nowMillis = monotonicMillis();
        return time(voteAt(survey, own, nowMillis).best(), own, nowMillis);
    }

    /** Returns the time if a majority agrees on its date in the zone, and otherwise null. */
    public @Nullable Instant agreedIn(ZoneId zone) {
        Survey latest = survey;
        Instant own = wall.instant();
        long nowMillis = monotonicMillis();
        ClockReading clock =
                latest.quorum() ? voteAt(latest, own, nowMillis).forDate(zone, nowMillis) : null;
        return clock == null ? null : time(clock, own, nowMillis);
    }

    private static ClockVote voteAt(Survey survey, Instant own, long nowMillis) {
        long originMillis = own.toEpochMilli() - nowMillis;
        ClockVote vote = survey.vote();
        return Math.abs(originMillis - vote.own().originMillis()) < STEP_MILLIS
                ? vote
                : vote.withOwn(originMillis);
    }

    private Instant time(ClockReading clock, Instant own, long nowMillis) {
        return clock.node().equals(self)
                ? own
                : Instant.ofEpochMilli(clock.originMillis() + nowMillis);
    }

    /** Returns the message for a client after {@link #agreedIn} has returned null. */
    public String doubt() {
        Survey latest = survey;
        List<ClockProblem> problems =
                latest.vote().withOwn(wall.millis() - monotonicMillis()).problems();
        return "today's date is unknown, because "
                + (latest.quorum() && !problems.isEmpty()
                        ? problems.get(0).text() + "; synchronize the clocks, or pass a date"
                        : "too few nodes have confirmed the clock of node "
                                + self
                                + "; check that a quorum is running");
    }

    /** Returns how far this node's clock is ahead if it is part of a problem, and otherwise 0. */
    public long aheadMillis() {
        Survey latest = survey;
        return latest.jumpMillis() != 0 ? latest.jumpMillis() : latest.vote().aheadMillis();
    }

    /** Returns the problems with the clocks of all nodes that answer. */
    public List<ClockProblem> problems() {
        Survey latest = survey;
        return latest.jumpMillis() != 0
                ? List.of(ClockProblem.jumped(self, latest.jumpMillis()))
                : latest.vote().problems();
    }
}

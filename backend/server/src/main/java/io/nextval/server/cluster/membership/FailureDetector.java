package io.nextval.server.cluster.membership;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Tells a group's leader which peers are dead, as opposed to restarting. Each term of leadership
 * has a new detector, so a new leader waits the whole delay before it calls a peer dead. Used by
 * one thread.
 *
 * <p>A peer is dead after it has not followed the log for the delay. When it returns, it is on
 * probation until it has followed for as long, so that a node in a crash loop does not take the
 * vote back from a healthy one.
 */
final class FailureDetector {
    /** How long a voter may be away before a learner replaces it. */
    static final Duration DELAY =
            Duration.ofMillis(Long.getLong("nextval.raft.replaceVoterAfterMillis", 60_000));

    /** The most that one observation counts for: a leader that was paused has observed nothing. */
    private static final long STEP_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /** A shorter silence is a late heartbeat, and does not restart the probation. */
    private static final long LATE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private static final class Peer {
        long silentNanos;
        long probationNanos;
    }

    private final long delayNanos;
    private final Map<String, Peer> peers = new HashMap<>();
    private long observedNanos;

    FailureDetector(Duration delay, long nowNanos) {
        this.delayNanos = delay.toNanos();
        this.observedNanos = nowNanos;
    }

    /**
     * Records one observation.
     *
     * @param all the voters and learners of the group, without the leader
     * @param follows whether a peer answers and has nearly all of the log
     */
    void observe(Collection<String> all, Predicate<String> follows, long nowNanos) {
        long step = Math.min(nowNanos - observedNanos, STEP_NANOS_MAX);
        observedNanos = nowNanos;
        peers.keySet().retainAll(all);
        for (String id : all) {
            Peer peer = peers.computeIfAbsent(id, unknown -> new Peer());
            if (follows.test(id)) {
                peer.silentNanos = 0;
                peer.probationNanos = Math.max(0, peer.probationNanos - step);
            } else {
                peer.silentNanos += step;
                boolean relapsed = peer.probationNanos > 0 && peer.silentNanos > LATE_NANOS_MAX;
                if (relapsed || dead(id)) {
                    peer.probationNanos = delayNanos;
                }
            }
        }
    }

    boolean dead(String id) {
        Peer peer = peers.get(id);
        return peer != null && peer.silentNanos > delayNanos;
    }

    /** Whether the peer was dead and has not yet followed for the whole delay since. */
    boolean onProbation(String id) {
        Peer peer = peers.get(id);
        return peer != null && peer.probationNanos > 0;
    }
}

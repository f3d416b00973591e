package io.nextval.server.cluster.health;

import io.nextval.server.consensus.peers.PeerIds;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells a group's leader which peers are dead, as opposed to restarting. Each term of leadership
 * has a new detector, so a new leader waits the whole delay before it calls a peer dead. Not
 * thread-safe.
 *
 * <p>A peer is dead after it has not followed the log for the delay. When it returns, it is on
 * probation until it has followed for as long, so that a node in a crash loop does not take the
 * vote back from a healthy one.
 */
final class FailureDetector {

    private static final class Peer {
        long silentNanos;
        long probationNanos;
    }

    private final long delayNanos;
    private final Map<String, Peer> peers = new HashMap<>();
    private long observedNanos;

    FailureDetector(long delayNanos, long nowNanos) {
        this.delayNanos = delayNanos;
        this.observedNanos = nowNanos;
    }

    /**
     * Records one observation.
     *
     * @param all the voters and learners of the group, without the leader
     * @param following the ids of the nodes that answer and have nearly all of the log
     */
    GroupHealth.Followers observe(Collection<String> all, Set<String> following, long nowNanos) {
        long step = Math.min(nowNanos - observedNanos, Timing.STEP_MAX);
        observedNanos = nowNanos;
        peers.keySet().retainAll(all);
        Set<String> dead = new HashSet<>();
        Set<String> onProbation = new HashSet<>();
        for (String id : all) {
            Peer peer = peers.computeIfAbsent(id, unknown -> new Peer());
            if (following.contains(PeerIds.node(id))) {
                peer.silentNanos = 0;
                peer.probationNanos = Math.max(0, peer.probationNanos - step);
            } else {
                peer.silentNanos += step;
                if (peer.silentNanos > delayNanos) {
                    dead.add(id);
                }
                // A short silence is a late heartbeat, and does not restart the probation.
                if (dead.contains(id)
                        || (peer.probationNanos > 0 && peer.silentNanos > Timing.PATIENCE)) {
                    peer.probationNanos = delayNanos;
                }
            }
            if (peer.probationNanos > 0) {
                onProbation.add(id);
            }
        }
        return new GroupHealth.Followers(following, dead, onProbation);
    }
}

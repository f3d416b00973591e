package io.nextval.server.cluster.leadership;

import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.threads.Background;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks whether this node can send requests to a quorum of a group's voters. A follower only
 * replies, so it does not notice that its outgoing connections fail; as leader it would stall the
 * group. Called by {@link TransferCandidates}. Thread-safe and non-blocking; probes the peers only
 * while it is being queried.
 */
final class VoterReachability {
    private static final long ANSWER_MILLIS = 1_500;
    private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private final String id;
    private final PeerStatusExchange others;

    /** For each peer, the send time of the latest probe that it answered. */
    private final Map<String, Long> reachedNanos = new ConcurrentHashMap<>();

    private final AtomicLong askNotBefore = new AtomicLong(System.nanoTime());

    VoterReachability(String id, PeerStatusExchange others) {
        this.id = id;
        this.others = others;
    }

    /**
     * Also false if there was no recent call; the probe that this call starts updates the result.
     */
    boolean hasQuorum(GroupReplica group) {
        long now = System.nanoTime();
        long due = askNotBefore.get();
        if (now - due >= 0 && askNotBefore.compareAndSet(due, now + AGAIN_NANOS)) {
            var unused = CompletableFuture.runAsync(() -> ask(now), Background.THREADS);
        }
        List<String> voters = group.members();
        long reached =
                voters.stream()
                        .map(reachedNanos::get)
                        .filter(at -> at != null && now - at < FRESH_NANOS)
                        .count();
        return 2 * (reached + (voters.contains(id) ? 1 : 0)) > voters.size();
    }

    /** Probes with a request that does not make the peer probe in turn. */
    private void ask(long now) {
        others.ask(PeerStatusExchange.WHICH_HEAP, ANSWER_MILLIS)
                .forEach(
                        (node, answer) -> {
                            var unused =
                                    answer.thenRun(() -> reachedNanos.merge(node, now, Math::max));
                        });
    }
}

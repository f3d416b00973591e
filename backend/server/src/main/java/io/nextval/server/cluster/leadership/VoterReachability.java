package io.nextval.server.cluster.leadership;

import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.consensus.raft.GroupReplica;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Whether this node can send requests to the voters of a group. A follower only answers, so it does
 * not notice that its own connections fail; as a leader it would stop the group. Any thread; never
 * blocks. It asks the other nodes only while somebody wants to know.
 */
final class VoterReachability {
    private static final long ANSWER_MILLIS = 1_500;
    private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private final String id;
    private final PeerStatusExchange others;

    /** When the latest question was sent that each other node has answered. */
    private final Map<String, Long> reachedNanos = new ConcurrentHashMap<>();

    private final AtomicLong askNotBefore = new AtomicLong(System.nanoTime());

    VoterReachability(String id, PeerStatusExchange others) {
        this.id = id;
        this.others = others;
    }

    /** False also if nobody has asked lately; then it knows a moment later. */
    boolean hasQuorum(GroupReplica group) {
        long now = System.nanoTime();
        long due = askNotBefore.get();
        if (now - due >= 0 && askNotBefore.compareAndSet(due, now + AGAIN_NANOS)) {
            var unused = CompletableFuture.runAsync(() -> ask(now));
        }
        List<String> voters = group.members();
        long reached =
                voters.stream()
                        .map(reachedNanos::get)
                        .filter(at -> at != null && now - at < FRESH_NANOS)
                        .count();
        return 2 * (reached + (voters.contains(id) ? 1 : 0)) > voters.size();
    }

    /** Any question does that makes no node ask in turn. */
    private void ask(long now) {
        others.ask(PeerStatusExchange.WHICH_HEAP, ANSWER_MILLIS)
                .forEach(
                        (node, answer) -> {
                            var unused =
                                    answer.thenRun(() -> reachedNanos.merge(node, now, Math::max));
                        });
    }
}

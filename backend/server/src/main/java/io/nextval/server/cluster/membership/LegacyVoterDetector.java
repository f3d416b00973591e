package io.nextval.server.cluster.membership;

import io.nextval.server.cluster.bootstrap.ControlRequestHandler;
import io.nextval.server.cluster.peers.PeerStatusExchange;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Detects running nodes of a version whose default is three voters per group. Such a node demotes
 * the fourth and fifth voter of every group that it leads, so groups grow beyond three by default
 * only when none is left.
 *
 * <p>A node that does not answer does not count: a dead node must not keep the cluster fragile. If
 * it returns with the older version, it shrinks the groups that it leads, in safe steps, and they
 * grow again after its upgrade.
 *
 * <p>Called by the thread of {@link MembershipController} only; never blocks.
 */
final class LegacyVoterDetector {
    /** The default number of voters in those versions. */
    static final int VOTERS = 3;

    private static final long ANSWER_MILLIS = 2_000;
    private static final long ASK_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** An answer that is older than this says nothing about the nodes that run now. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final PeerStatusExchange others;
    private CompletableFuture<Boolean> found = CompletableFuture.completedFuture(true);
    private long askedNanos = System.nanoTime() - VALID_NANOS;

    LegacyVoterDetector(PeerStatusExchange others) {
        this.others = others;
        others.answerWith(PeerStatusExchange.DEFAULT_VOTERS, () -> ControlRequestHandler.YES);
    }

    /**
     * Whether such a node may be running: false only if a recent poll of all other nodes found
     * none. Starts a poll if one is due.
     */
    boolean possible() {
        long now = System.nanoTime();
        long age = now - askedNanos;
        if (age < VALID_NANOS && !found.getNow(true)) {
            return false;
        }
        if (found.isDone() && age >= ASK_PERIOD_NANOS) {
            askedNanos = now;
            found = poll();
        }
        return true;
    }

    private CompletableFuture<Boolean> poll() {
        CompletableFuture<Boolean> any = CompletableFuture.completedFuture(false);
        for (CompletableFuture<String> answer :
                others.ask(PeerStatusExchange.DEFAULT_VOTERS, ANSWER_MILLIS).values()) {
            any =
                    any.thenCombine(
                            answer.handle((text, silent) -> silent == null && text.isEmpty()),
                            Boolean::logicalOr);
        }
        return any;
    }
}

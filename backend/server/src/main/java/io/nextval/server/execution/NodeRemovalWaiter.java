package io.nextval.server.execution;

import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.KnownNode;
import io.nextval.sql.error.SqlState;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Delays the answer to REMOVE NODE until the node has left. It polls on the JVM's timer and blocks
 * no thread. Thread-safe.
 *
 * <p>Only the catalog's leader waits: other nodes may learn of the removal late, and the removed
 * node never does. If the leader changes, the client retries at the next one with the same request
 * id.
 */
final class NodeRemovalWaiter {
    /**
     * Shorter than a driver's timeout, so that the client learns why the removal is not complete.
     */
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(45);

    private static final long PERIOD_MILLIS = 100;

    private final BooleanSupplier leading;
    private final Supplier<List<KnownNode>> nodes;
    private final long waitNanosMax;

    NodeRemovalWaiter(GroupReplica catalog) {
        this(catalog::leading, () -> catalog.state().knownNodes(), WAIT_NANOS_MAX);
    }

    /**
     * For tests.
     *
     * @param leading whether this node leads the catalog
     * @param nodes the nodes in the catalog
     */
    NodeRemovalWaiter(BooleanSupplier leading, Supplier<List<KnownNode>> nodes, long waitNanosMax) {
        this.leading = leading;
        this.nodes = nodes;
        this.waitNanosMax = waitNanosMax;
    }

    /**
     * The answer for the client, once the node has left or the time is up. Fails with {@link
     * GroupUnavailableException} if this node no longer leads the catalog.
     *
     * @param removed the catalog's answer to the command
     */
    CompletableFuture<Answer> end(String node, Answer removed) {
        CompletableFuture<Answer> end = new CompletableFuture<>();
        look(node, removed, System.nanoTime() + waitNanosMax, end);
        return end;
    }

    private void look(String node, Answer removed, long endNanos, CompletableFuture<Answer> end) {
        if (!leading.getAsBoolean()) {
            end.completeExceptionally(
                    new GroupUnavailableException(
                            GroupState.CATALOG_GROUP, "is not led by this node"));
        } else if (!isLeaving(node)) {
            end.complete(removed);
        } else if (System.nanoTime() - endNanos > 0) {
            end.complete(tooSlow(node));
        } else {
            CompletableFuture.delayedExecutor(PERIOD_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> look(node, removed, endNanos, end));
        }
    }

    /** Another node that joined under the same id meanwhile is not leaving. */
    private boolean isLeaving(String node) {
        for (KnownNode known : nodes.get()) {
            if (known.record().id().equals(node)) {
                return known.leaving();
            }
        }
        return false;
    }

    private static Answer tooSlow(String node) {
        return new Answer.Rejected(
                SqlState.QUERY_CANCELED,
                "node \"" + node + "\" has not left yet",
                "The removal continues in the background.",
                "Check SHOW NODES, or repeat the statement to wait again.");
    }
}

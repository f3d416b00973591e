package io.nextval.server.execution;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.GroupUnavailableException;
import io.nextval.server.state.Answer;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;
import io.nextval.sql.SqlState;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits until nodes that were told to leave have left. No thread waits: the JVM's own timer looks
 * again and again. Any thread.
 *
 * <p>Only the catalog's leader waits, for others may learn late that a node is gone, and the one
 * that leaves never does. Who asked it before it lost the lead asks the next leader, under the same
 * ticket.
 */
final class NodeRemovalWaiter {
    /** Less than drivers wait, so that they are told why there is no end yet. */
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(45);

    private static final long PERIOD_MILLIS = 100;

    private final BooleanSupplier leading;
    private final Supplier<List<KnownNode>> nodes;
    private final long waitNanosMax;

    NodeRemovalWaiter(GroupReplica catalog) {
        this(catalog::leading, () -> catalog.state().knownNodes(), WAIT_NANOS_MAX);
    }

    /**
     * @param leading whether this node leads the catalog
     * @param nodes what the catalog knows
     */
    NodeRemovalWaiter(BooleanSupplier leading, Supplier<List<KnownNode>> nodes, long waitNanosMax) {
        this.leading = leading;
        this.nodes = nodes;
        this.waitNanosMax = waitNanosMax;
    }

    /**
     * What to tell the client that had a node removed, once the node is gone or time is up; fails
     * with {@link GroupUnavailableException} if this node leads the catalog no longer.
     *
     * @param removed what the catalog said of it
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
                "It goes on leaving by itself.",
                "SHOW NODES tells whether it is still there; the same statement waits again.");
    }
}

package io.nextval.server.cluster;

import io.nextval.server.cluster.planner.BootstrapRules;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Checks with a linearizable read that a group serves this node. The read succeeds only if this
 * node reaches the leader, the leader has a quorum, and this node has applied its entries. Called
 * by {@link Readiness}; thread-safe.
 *
 * <p>Concurrent callers share one read, and a success is cached briefly. No read is sent while it
 * is certain to fail.
 */
final class GroupHealthProbe {
    /** Below the default probe timeout of container orchestrators, which is one second. */
    private static final long ANSWER_MILLIS = 700;

    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final GroupReplica replica;
    private final GroupReplica catalog;
    private final Supplier<String> bootstrapStatus;
    private @Nullable CompletableFuture<Boolean> latest;
    private long answeredNanos;
    private volatile boolean caughtUp;

    GroupHealthProbe(GroupReplica replica, GroupReplica catalog, Supplier<String> bootstrapStatus) {
        this.bootstrapStatus = bootstrapStatus;
        this.catalog = catalog;
        this.replica = replica;
    }

    /** Whether the group has answered at least once since this node started. */
    boolean hasCaughtUp() {
        return caughtUp;
    }

    /** Whether this node has heard from a leader of the group lately. */
    boolean hasLeader() {
        return !replica.leader().isEmpty();
    }

    /** Returns the problem, or an empty string if the group is healthy. Never fails or hangs. */
    CompletableFuture<String> missing() {
        if (!hasLeader()) {
            return CompletableFuture.completedFuture(name() + " has no leader");
        } else if (!replica.hasAppliedTerm()) {
            return CompletableFuture.completedFuture(name() + " is not up to date here");
        } else if (catalog.state().slots().isEmpty() && !replica.state().hadSlots()) {
            return CompletableFuture.completedFuture(
                    replica == catalog ? bootstrapStatus.get() : name() + " has no slots yet");
        } else if (replica.leading() && !hasSlots(replica.state())) {
            return CompletableFuture.completedFuture(name() + " has no slots yet");
        }
        return probe().thenApply(slots -> slots ? "" : name() + " has no slots yet")
                .completeOnTimeout(
                        name() + " does not answer", ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(unanswered -> name() + " does not answer");
    }

    private synchronized CompletableFuture<Boolean> probe() {
        CompletableFuture<Boolean> known = latest;
        if (known != null && (!known.isDone() || isFresh(known))) {
            return known;
        }
        CompletableFuture<Boolean> asked =
                replica.read(List.of(), this::hasSlots)
                        .whenComplete((slots, failure) -> answered(failure == null && slots));
        latest = asked;
        return asked;
    }

    private boolean isFresh(CompletableFuture<Boolean> known) {
        return !known.isCompletedExceptionally()
                && known.join()
                && System.nanoTime() - answeredNanos < FRESH_NANOS;
    }

    private synchronized void answered(boolean serves) {
        if (serves) {
            caughtUp = true;
        }
        answeredNanos = System.nanoTime();
    }

    private boolean hasSlots(GroupState state) {
        return state.hadSlots() || !BootstrapRules.awaitsSlots(state, catalog.state().slots());
    }

    private String name() {
        return replica.group() == GroupState.CATALOG_GROUP
                ? "the catalog"
                : "group " + replica.group();
    }
}

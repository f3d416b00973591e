package io.nextval.server.cluster;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Whether one group answers this node through its log: only with a leader that this node reaches,
 * that has a majority, and whose entries this node has applied. However many ask, one entry is
 * under way, and an answer counts for a moment; none is sent while this node knows that there would
 * be no answer. Any thread.
 */
final class GroupHealthProbe {
    /** An orchestrator that probes waits for a second by default. */
    private static final long ANSWER_MILLIS = 700;

    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final GroupReplica replica;
    private @Nullable CompletableFuture<Boolean> latest;
    private long answeredNanos;
    private volatile boolean caughtUp;

    GroupHealthProbe(GroupReplica replica) {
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

    /** What is missing, empty if the group serves; known soon, and never a failure. */
    CompletableFuture<String> missing() {
        if (!hasLeader()) {
            return CompletableFuture.completedFuture(name() + " has no leader");
        } else if (!replica.hasAppliedTerm()) {
            return CompletableFuture.completedFuture(name() + " is not up to date here");
        } else if (replica.leading() && !hasSlots(replica.state())) {
            return CompletableFuture.completedFuture(name() + " has no slots yet");
        }
        return beat().thenApply(slots -> slots ? "" : name() + " has no slots yet")
                .completeOnTimeout(
                        name() + " does not answer", ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(unanswered -> name() + " does not answer");
    }

    private synchronized CompletableFuture<Boolean> beat() {
        CompletableFuture<Boolean> known = latest;
        if (known != null && (!known.isDone() || isFresh(known))) {
            return known;
        }
        CompletableFuture<Boolean> asked =
                replica.read(GroupHealthProbe::hasSlots)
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

    private static boolean hasSlots(GroupState state) {
        return !(state.group() == GroupState.CATALOG_GROUP ? state.slots() : state.ownedSlots())
                .isEmpty();
    }

    private String name() {
        return replica.group() == GroupState.CATALOG_GROUP
                ? "the catalog"
                : "group " + replica.group();
    }
}

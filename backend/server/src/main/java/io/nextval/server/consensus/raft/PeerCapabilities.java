package io.nextval.server.consensus.raft;

import io.nextval.server.command.Feature;
import io.nextval.server.threads.Background;

import org.apache.ratis.protocol.RaftPeerId;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Remembers whether all replicas of a group support a {@link Feature}; one instance serves all
 * groups of a node. A yes is permanent, but only for the replicas that were asked. After a no they
 * are asked again, at most once a second, and callers wait for that. Thread-safe.
 */
final class PeerCapabilities {
    private static final long ANSWER_MILLIS = 2_000;
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Whether all replicas answered yes, and when. */
    private record Said(boolean all, long atNanos) {}

    private record Asked(Set<RaftPeerId> members, CompletableFuture<Said> answer) {

        /** Whether this answer, complete or pending, applies to these replicas. */
        boolean holdsFor(Set<RaftPeerId> now) {
            return answer.isDone()
                    ? answer.join().all() && members.containsAll(now)
                    : members.equals(now);
        }

        /** How long to wait before asking these replicas again, after a no. */
        long restNanos(Set<RaftPeerId> now) {
            return answer.isDone() && members.equals(now)
                    ? answer.join().atNanos() + AGAIN_NANOS - System.nanoTime()
                    : 0;
        }
    }

    private final Map<Feature, Asked> latest = new EnumMap<>(Feature.class);

    /**
     * Whether all these replicas support the feature.
     *
     * @param members the replicas whose support is not known
     * @param ask asks them; a failure counts as no
     */
    synchronized CompletableFuture<Boolean> all(
            Feature feature, Set<RaftPeerId> members, Supplier<CompletableFuture<Boolean>> ask) {
        Asked asked = latest.get(feature);
        if (asked == null || !asked.holdsFor(members)) {
            long restNanos = asked == null ? 0 : asked.restNanos(members);
            asked =
                    new Asked(
                            members,
                            rest(restNanos)
                                    .thenCompose(rested -> ask(ask))
                                    .exceptionally(problem -> false)
                                    .thenApply(all -> new Said(all, System.nanoTime())));
            latest.put(feature, asked);
        }
        return asked.answer().thenApply(Said::all);
    }

    private static CompletableFuture<Void> rest(long nanos) {
        return nanos <= 0
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        () -> {}, Background.after(nanos, TimeUnit.NANOSECONDS));
    }

    private static CompletableFuture<Boolean> ask(Supplier<CompletableFuture<Boolean>> ask) {
        return ask.get().completeOnTimeout(false, ANSWER_MILLIS, TimeUnit.MILLISECONDS);
    }
}

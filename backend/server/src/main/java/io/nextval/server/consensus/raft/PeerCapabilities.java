package io.nextval.server.consensus.raft;

import org.apache.ratis.protocol.RaftPeerId;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Whether all members of a group read {@link FeatureGate}; one for all groups of a node. A yes is
 * for ever, but only of the members that were asked. After a no they are asked anew, once a second
 * at most: whoever wants to know meanwhile waits for that. Any thread.
 */
final class PeerCapabilities {
    private static final long ANSWER_MILLIS = 2_000;
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** What the members said, and when. */
    private record Said(boolean all, long atNanos) {}

    private record Asked(Set<RaftPeerId> members, CompletableFuture<Said> answer) {

        /** Whether this is what these members say or will say. */
        boolean holdsFor(Set<RaftPeerId> now) {
            return answer.isDone()
                    ? answer.join().all() && members.containsAll(now)
                    : members.equals(now);
        }

        /** How long these members are left alone, as they have just said no. */
        long restNanos(Set<RaftPeerId> now) {
            return answer.isDone() && members.equals(now)
                    ? answer.join().atNanos() + AGAIN_NANOS - System.nanoTime()
                    : 0;
        }
    }

    private final Map<FeatureGate, Asked> latest = new EnumMap<>(FeatureGate.class);

    /**
     * @param members those that may not read them
     * @param ask asks these members; a failure is a no
     */
    synchronized CompletableFuture<Boolean> all(
            FeatureGate kind, Set<RaftPeerId> members, Supplier<CompletableFuture<Boolean>> ask) {
        Asked asked = latest.get(kind);
        if (asked == null || !asked.holdsFor(members)) {
            long restNanos = asked == null ? 0 : asked.restNanos(members);
            asked =
                    new Asked(
                            members,
                            rest(restNanos)
                                    .thenCompose(rested -> ask(ask))
                                    .exceptionally(problem -> false)
                                    .thenApply(all -> new Said(all, System.nanoTime())));
            latest.put(kind, asked);
        }
        return asked.answer().thenApply(Said::all);
    }

    private static CompletableFuture<Void> rest(long nanos) {
        return nanos <= 0
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        () -> {}, CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS));
    }

    private static CompletableFuture<Boolean> ask(Supplier<CompletableFuture<Boolean>> ask) {
        return ask.get().completeOnTimeout(false, ANSWER_MILLIS, TimeUnit.MILLISECONDS);
    }
}

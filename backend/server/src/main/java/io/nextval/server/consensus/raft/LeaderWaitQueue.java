package io.nextval.server.consensus.raft;

import io.nextval.server.config.ServerLimits;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Holds requests while their group has no leader. They resume as soon as there is one, so clients
 * need not guess when to retry. They also resume after a short timeout, because a partitioned node
 * never learns of the new leader. Used by {@link GroupReplica}; thread-safe.
 */
final class LeaderWaitQueue {
    /** Longer than an election takes on an idle machine. */
    private static final long WAIT_MILLIS_MAX = 200;

    private static final int WAITING_MAX = ServerLimits.REQUESTS_PER_GROUP.asInt();

    private final BooleanSupplier leaderless;
    private List<Runnable> waiting = new ArrayList<>();

    /**
     * @param leaderless whether the group has no leader, as far as this node knows
     */
    LeaderWaitQueue(BooleanSupplier leaderless) {
        this.leaderless = leaderless;
    }

    /**
     * Queues a request; false if there is a leader or the queue is full.
     *
     * @param then resumes the request, on a thread that must not block
     */
    boolean await(Runnable then) {
        if (!leaderless.getAsBoolean()) {
            return false;
        }
        boolean first;
        synchronized (this) {
            if (waiting.size() >= WAITING_MAX) {
                return false;
            }
            first = waiting.isEmpty();
            waiting.add(then);
        }
        if (first) {
            CompletableFuture.delayedExecutor(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::releaseAll);
        }
        if (!leaderless.getAsBoolean()) {
            releaseAll(); // a leader appeared in the meantime
        }
        return true;
    }

    /** Resumes all waiting requests. */
    void releaseAll() {
        List<Runnable> all;
        synchronized (this) {
            all = waiting;
            waiting = new ArrayList<>();
        }
        all.forEach(Runnable::run);
    }
}

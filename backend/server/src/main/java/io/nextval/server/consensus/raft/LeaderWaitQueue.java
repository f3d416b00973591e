package io.nextval.server.consensus.raft;

import io.nextval.server.config.ServerLimits;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Requests that came to a node while their group had no leader. They go on at once when it has one,
 * so that no client has to guess when to ask again; and after a moment in any case, for a node that
 * is cut off never hears of the leader that others have. Any thread.
 */
final class LeaderWaitQueue {
    /** Longer than an election takes on an idle machine. */
    private static final long WAIT_MILLIS_MAX = 200;

    private static final int WAITING_MAX = ServerLimits.REQUESTS_PER_GROUP.asInt();

    private final BooleanSupplier vacant;
    private List<Runnable> waiting = new ArrayList<>();

    /**
     * @param vacant whether the group has no leader, as far as this node knows
     */
    LeaderWaitQueue(BooleanSupplier vacant) {
        this.vacant = vacant;
    }

    /**
     * Has a request wait for a leader; false if there is one, or if too many wait.
     *
     * @param then how it goes on, on a thread that must not be blocked
     */
    boolean await(Runnable then) {
        if (!vacant.getAsBoolean()) {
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
                    .execute(this::end);
        }
        if (!vacant.getAsBoolean()) {
            end(); // the news came in between
        }
        return true;
    }

    /** Lets all go on. */
    void end() {
        List<Runnable> all;
        synchronized (this) {
            all = waiting;
            waiting = new ArrayList<>();
        }
        all.forEach(Runnable::run);
    }
}

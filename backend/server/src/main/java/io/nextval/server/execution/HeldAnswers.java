package io.nextval.server.execution;

import io.nextval.server.config.ServerLimits;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.value.Answer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Delays answers until log time, by this node's clock, reaches a given instant; see {@code
 * docs/internals/blocks.md}. It uses the JVM's timer and blocks no thread. Thread-safe.
 *
 * <p>The node need not still be the leader by then: a held answer is committed, and the node's
 * clock, which keeps counting, is never ahead of real time.
 */
final class HeldAnswers {
    /** Beyond this limit, a client is told to retry soon with the same request id. */
    static final int WAITING_MAX = ServerLimits.HELD_ANSWERS.asInt();

    /** The clock is checked at least this often, because a restarted clock may be behind. */
    private static final long SLEEP_MAX_MILLIS = 60_000;

    private final AtomicInteger waiting = new AtomicInteger();

    /**
     * Passes the answer on at its time, which may be at once; false if too many wait already.
     *
     * @param to called once, on a thread that must not be blocked
     */
    boolean hold(Answer.Held held, GroupReplica replica, Consumer<Answer> to) {
        return hold(held, replica::logTimeMillis, to);
    }

    boolean hold(Answer.Held held, LongSupplier logTimeMillis, Consumer<Answer> to) {
        long left = held.untilLogMillis() - logTimeMillis.getAsLong();
        if (left <= 0) {
            to.accept(held.answer());
            return true;
        } else if (waiting.incrementAndGet() > WAITING_MAX) {
            waiting.decrementAndGet();
            return false;
        }
        sleep(left, held, logTimeMillis, to);
        return true;
    }

    /** Returns the count of held answers. */
    int waiting() {
        return waiting.get();
    }

    private void sleep(
            long millis, Answer.Held held, LongSupplier logTimeMillis, Consumer<Answer> to) {
        CompletableFuture.delayedExecutor(
                        Math.min(millis, SLEEP_MAX_MILLIS), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> look(held, logTimeMillis, to));
    }

    private void look(Answer.Held held, LongSupplier logTimeMillis, Consumer<Answer> to) {
        long left = held.untilLogMillis() - logTimeMillis.getAsLong();
        if (left > 0) {
            sleep(left, held, logTimeMillis, to);
        } else {
            waiting.decrementAndGet();
            to.accept(held.answer());
        }
    }
}

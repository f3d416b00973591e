package io.nextval.server.endpoint.gateway;

import io.nextval.client.ClientException;
import io.nextval.client.SequenceHandle;
import io.nextval.sql.SqlState;
import io.nextval.wire.Retry;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** One session that waits for one number of a sequence. Any thread; it is answered once. */
public final class PendingDraw {
    private final SequenceHandle sequence;
    private final Taker taker;
    private final long endNanos;
    private final AtomicBoolean over = new AtomicBoolean();

    /** Is told, from any thread and without blocking it. */
    public interface Taker {
        /** The number. */
        void take(long value);

        /** There is none, or nobody knows. */
        void fail(ClientException failure);
    }

    /**
     * Not asked for yet.
     *
     * @param millis how long it is tried
     */
    public PendingDraw(SequenceHandle sequence, long millis, Taker taker) {
        this.sequence = sequence;
        this.taker = taker;
        this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    SequenceHandle sequence() {
        return sequence;
    }

    long leftNanos() {
        return endNanos - System.nanoTime();
    }

    boolean isOver() {
        return over.get();
    }

    void complete(long value) {
        if (over.compareAndSet(false, true)) {
            taker.take(value);
        }
    }

    void fail(ClientException failure) {
        if (over.compareAndSet(false, true)) {
            taker.fail(failure);
        }
    }

    /** Waits no longer; a number that was on its way is lost. */
    public void cancel() {
        fail(
                new ClientException(
                        SqlState.QUERY_CANCELED,
                        Retry.UNKNOWN,
                        "canceling statement due to user request"));
    }
}

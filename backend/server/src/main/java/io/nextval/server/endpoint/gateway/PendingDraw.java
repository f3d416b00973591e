package io.nextval.server.endpoint.gateway;

import io.nextval.client.ClientException;
import io.nextval.client.SequenceHandle;
import io.nextval.sql.SqlState;
import io.nextval.wire.Retry;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A session's pending request for one number, queued in the {@link DrawCombiner}. Thread-safe;
 * completes exactly once.
 */
public final class PendingDraw {
    private final SequenceHandle sequence;
    private final Callback callback;
    private final long endNanos;
    private final AtomicBoolean over = new AtomicBoolean();

    /** Receives the result on any thread, and must not block. */
    public interface Callback {
        /** Receives the number. */
        void take(long value);

        /** Reports that the draw failed or that its outcome is unknown. */
        void fail(ClientException failure);
    }

    /**
     * Creates a request for {@link Gateway#draw}.
     *
     * @param millis how long to retry
     */
    public PendingDraw(SequenceHandle sequence, long millis, Callback callback) {
        this.sequence = sequence;
        this.callback = callback;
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
            callback.take(value);
        }
    }

    void fail(ClientException failure) {
        if (over.compareAndSet(false, true)) {
            callback.fail(failure);
        }
    }

    /** Stops waiting. A number that is already in flight is lost. */
    public void cancel() {
        fail(
                new ClientException(
                        SqlState.QUERY_CANCELED,
                        Retry.UNKNOWN,
                        "canceling statement due to user request"));
    }
}

package io.nextval.server.endpoint.gateway;

import io.nextval.client.Client;
import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.KeyCall;
import io.nextval.client.PreparedProgram;
import io.nextval.client.SequenceHandle;
import io.nextval.sql.SqlState;
import io.nextval.wire.Notice;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A session's pending request for one number, queued in the {@link DrawCombiner}. Thread-safe;
 * completes exactly once.
 */
public final class PendingDraw {
    private final SequenceHandle sequence;
    private final @Nullable KeyStatement statement;
    private final Callback callback;
    private final long endNanos;
    private final AtomicBoolean over = new AtomicBoolean();

    /**
     * An execution of {@code number_for} that has a {@linkplain PreparedProgram#plainKey plain
     * key}.
     */
    public record KeyStatement(
            Client client,
            PreparedProgram program,
            List<@Nullable Object> parameters,
            ZoneId zone) {}

    /** Receives the result on any thread, and must not block. */
    public interface Callback {
        /** Receives the number and its warnings. The number of a key has no sequence id. */
        void take(long sequenceId, long value, List<Notice> warnings);

        /** Reports that the draw failed or that its outcome is unknown. */
        void fail(ClientException failure);
    }

    /**
     * Creates a request for {@link Gateway#draw}.
     *
     * @param statement null for {@code nextval}
     * @param millis how long to retry
     */
    public PendingDraw(
            SequenceHandle sequence,
            @Nullable KeyStatement statement,
            long millis,
            Callback callback) {
        this.statement = statement;
        this.sequence = sequence;
        this.callback = callback;
        this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    SequenceHandle sequence() {
        return sequence;
    }

    boolean hasKey() {
        return statement != null;
    }

    KeyCall keyCall(Deadline deadline) throws ClientException {
        KeyStatement keyed = Objects.requireNonNull(statement);
        return keyed.client().keyCall(keyed.program(), keyed.parameters(), keyed.zone(), deadline);
    }

    long leftNanos() {
        return endNanos - System.nanoTime();
    }

    boolean isOver() {
        return over.get();
    }

    /** Delivers the number; returns false if the draw had already ended. */
    boolean complete(long sequenceId, long value, List<Notice> warnings) {
        boolean waiting = over.compareAndSet(false, true);
        if (waiting) {
            callback.take(sequenceId, value, warnings);
        }
        return waiting;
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

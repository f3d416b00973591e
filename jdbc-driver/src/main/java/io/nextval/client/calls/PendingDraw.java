package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.Threads;
import io.nextval.client.connection.WakeList;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.client.sequences.WaitingCaller;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A draw that no thread waits for, for the server's PostgreSQL and HTTP ports; not for
 * applications. It takes a thread only to connect, to retry or to reserve a block. Thread-safe.
 */
public final class PendingDraw extends WaitingCaller {

    private final SequenceHandle sequence;
    private final Executor retries;
    private final DrawListener listener;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile @Nullable Future<?> timer;

    /**
     * Prepares a draw.
     *
     * @param retries runs blocking work, and must accept every task
     */
    public PendingDraw(
            SequenceHandle sequence,
            int count,
            long timeoutNanos,
            Executor retries,
            DrawListener listener) {
        super(Deadline.after(timeoutNanos), count);
        this.sequence = sequence;
        this.retries = retries;
        this.listener = listener;
    }

    /** The id from the sequence's last draw; UNKNOWN before it, or if the driver caches values. */
    public long sequenceId() {
        return sequence.hasCache() ? SequenceIdentity.UNKNOWN : sequence.id();
    }

    /** In place of {@link #start}, ends the draw with values that the node has drawn itself. */
    public void complete(Granted values) {
        complete(values, 0, count(), List.of());
    }

    /** Draws the next values. */
    public void start() {
        if (!sequence.hasCache()) {
            sequence.draws().add(this);
            return;
        }
        Granted cached = sequence.takeReserved();
        if (cached != null) {
            complete(cached, 0, 1, List.of());
            return;
        }
        onThread(
                () -> {
                    if (!over.get()) {
                        Granted granted = sequence.nextOne(deadline);
                        complete(granted, 0, 1, granted.notices());
                    }
                });
    }

    private interface Step {
        void run() throws ClientException;
    }

    private void onThread(Step step) {
        retries.execute(
                () -> {
                    try {
                        step.run();
                    } catch (ClientException e) {
                        fail(e);
                    } catch (RuntimeException | Error e) {
                        fail(ClientException.internal(e));
                    }
                });
    }

    @Override
    protected void wake(WakeList wakes) {}

    @Override
    protected void wakeToDrive(WakeList wakes) {
        onThread(() -> sequence.draws().drive(this));
    }

    @Override
    protected void mayWaitLong() {
        if (timer == null && !over.get()) {
            timer =
                    Threads.later(
                            TimeUnit.NANOSECONDS.toMillis(deadline.leftNanos()) + 1,
                            () -> sequence.draws().timedOut(this));
        }
    }

    @Override
    public boolean isWaiting() {
        return !over.get();
    }

    private boolean end() {
        Future<?> scheduled = timer;
        if (scheduled != null) {
            scheduled.cancel(false);
        }
        return over.compareAndSet(false, true);
    }

    @Override
    protected void complete(Granted granted, long from, int size, List<Notice> warnings) {
        if (end()) {
            long[] values = new long[size];
            for (int i = 0; i < size; i++) {
                values[i] = granted.value(from + i);
            }
            listener.take(granted.sequenceId(), values, warnings);
        }
    }

    @Override
    protected void fail(ClientException failure) {
        if (end()) {
            listener.fail(new ClientException(failure));
        }
    }

    /** Cancels the draw if no request has been made for it; returns false otherwise. */
    public boolean withdraw() {
        boolean unsent = sequence.draws().withdraw(this);
        if (unsent) {
            cancel();
        }
        return unsent;
    }

    /** Stops waiting. Numbers that are in flight are lost. */
    public void cancel() {
        boolean unused = sequence.draws().withdraw(this);
        fail(ClientException.cancelled());
        deadline.cancel();
    }
}

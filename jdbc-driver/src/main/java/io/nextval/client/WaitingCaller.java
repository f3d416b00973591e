package io.nextval.client;

import static java.util.Objects.requireNonNull;

import io.nextval.wire.Notice;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * An application thread that waits in a {@link Combiner} for one value of a sequence. Only that
 * thread calls {@link #await}; other threads complete, fail or promote the caller.
 *
 * <p>The normal states are QUEUED → SENT → DONE or FAILED. A caller that times out moves itself
 * from QUEUED to CANCELLED (no value was requested for it) or from SENT to ABANDONED (a value may
 * be lost). Every transition is a compare-and-set, so a value is either returned or known to be
 * lost, never both.
 *
 * <p>One caller of a batch, initially the earliest, is its leader and drives the request. The
 * thread that passes the lead sets the flag {@code leads}. Exactly one thread takes the flag: the
 * caller itself, or the passing thread if it sees that the caller has timed out.
 */
final class WaitingCaller {
    static final int QUEUED = 0;
    static final int SENT = 1;
    static final int DONE = 2;
    static final int FAILED = 3;
    static final int CANCELLED = 4;
    static final int ABANDONED = 5;

    private static final VarHandle STATE;
    private static final VarHandle LEADS;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            STATE = lookup.findVarHandle(WaitingCaller.class, "state", int.class);
            LEADS = lookup.findVarHandle(WaitingCaller.class, "leads", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    final Thread thread;
    final long timeoutNanos;
    final Deadline deadline;

    /** The previous arrival while this caller is queued; the next arrival once it is in a batch. */
    @Nullable WaitingCaller next;

    /** The number of queued callers including this one; set before the caller is pushed. */
    int depth;

    /** Set before the state becomes SENT; only read after. */
    private @Nullable CombinedBatch batch;

    private volatile int state;
    private volatile boolean leads;
    private long value;
    private long sequenceId;
    private List<Notice> notices = List.of();
    private @Nullable ClientException failure;

    WaitingCaller(Thread thread, Deadline deadline) {
        this.thread = thread;
        this.timeoutNanos = deadline.timeoutNanos();
        this.deadline = deadline;
        deadline.count();
    }

    boolean isCancelled() {
        return state == CANCELLED;
    }

    boolean isSent() {
        return state == SENT;
    }

    /** Returns whether the caller timed out after it had joined a batch. */
    boolean isAbandoned() {
        return state == ABANDONED;
    }

    /** Joins the batch; returns false if the caller has already timed out. */
    boolean join(CombinedBatch joined) {
        batch = joined;
        return state == SENT || move(QUEUED, SENT);
    }

    void lead() {
        leads = true;
    }

    boolean takeLead() {
        return leads && (boolean) LEADS.getAndSet(this, false);
    }

    /**
     * Delivers the value. The write of the state publishes it, and it is read only in state DONE.
     * Returns false if the caller has timed out.
     */
    boolean complete(long grantedBy, long granted, List<Notice> warnings) {
        sequenceId = grantedBy;
        value = granted;
        notices = warnings;
        return move(SENT, DONE);
    }

    /** Returns the id of the sequence whose value {@link #await} has returned. */
    long sequenceId() {
        return sequenceId;
    }

    /** Returns the warnings about the value that {@link #await} has returned. */
    List<Notice> notices() {
        return notices;
    }

    void fail(ClientException cause) {
        failure = cause;
        move(SENT, FAILED);
    }

    /** Waits for the value. Only the caller's own thread may call this method. */
    long await(SequenceHandle sequence) throws ClientException {
        boolean interrupted = false;
        try {
            while (true) {
                int now = state;
                if (now == DONE) {
                    return value;
                }
                if (now == FAILED) {
                    throw new ClientException(requireNonNull(failure));
                }
                if (takeLead()) {
                    useLead(sequence);
                    continue;
                }
                long nanos = deadline.leftNanos();
                if (nanos > 0) {
                    LockSupport.parkNanos(sequence, nanos);
                    interrupted |= Thread.interrupted();
                } else if (move(QUEUED, CANCELLED)) {
                    if (takeLead()) {
                        sequence.combiner().collect(this);
                    }
                    throw sequence.noAnswer(
                            timeoutNanos,
                            "earlier requests for this sequence are still in flight",
                            false);
                } else if (move(SENT, ABANDONED)) {
                    throw takeLead()
                            ? requireNonNull(batch).leaderTimedOut(this)
                            : sequence.noAnswer(timeoutNanos, "no reply yet", true);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Collects a batch or drives one, depending on the state. The state must be read after the lead
     * was taken, because the caller may join a batch until then.
     */
    private void useLead(SequenceHandle sequence) throws ClientException {
        if (state == QUEUED) {
            sequence.combiner().collect(this);
            return;
        }
        CombinedBatch led = requireNonNull(batch);
        if (!led.drive(this) && move(SENT, ABANDONED)) {
            throw led.leaderTimedOut(this);
        }
    }

    private boolean move(int from, int to) {
        return STATE.compareAndSet(this, from, to);
    }
}

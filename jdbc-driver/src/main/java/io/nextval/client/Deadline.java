package io.nextval.client;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The timeout and the cancellation of a call. The calling thread starts, reads and ends it; any
 * other thread may cancel it. It can be restarted for the next call.
 *
 * <p>The timeout starts when the call first reads the deadline or {@linkplain #count is about to
 * wait}. A call that gets its result immediately therefore never reads the clock here, which would
 * make it a third slower.
 *
 * <p>The steps of a call may start and end the deadline too. Such nested calls have no effect: the
 * timeout and the cancellation are those of the outermost call.
 */
public final class Deadline {
    private final AtomicReference<@Nullable Thread> caller = new AtomicReference<>();
    private volatile boolean cancelled;
    private long timeoutNanos;
    private long nanos;
    private boolean counting;
    private int steps;
    private boolean ofCaller;

    /** Returns the deadline of an application's call, which obeys the thread's {@link IdWait}. */
    public static Deadline ofCaller() {
        Deadline deadline = new Deadline();
        deadline.ofCaller = true;
        return deadline;
    }

    /** The same, already started. */
    public static Deadline ofCaller(long timeoutNanos) {
        Deadline deadline = ofCaller();
        deadline.start(timeoutNanos);
        return deadline;
    }

    /** Returns a deadline that is already started for the current thread. */
    public static Deadline after(long timeoutNanos) {
        Deadline deadline = new Deadline();
        deadline.start(timeoutNanos);
        return deadline;
    }

    public void start(long timeout) {
        if (caller.getAcquire() == Thread.currentThread()) {
            steps++;
            return;
        }
        steps = 0;
        if (cancelled) {
            cancelled = false;
        }
        timeoutNanos = timeout;
        counting = false;
        caller.setRelease(Thread.currentThread());
    }

    /** Restarts the timeout with this duration. A cancelled call stays cancelled. */
    public void renew(long timeout) {
        timeoutNanos = timeout;
        counting = false;
    }

    /** Starts the timeout, unless it is already running. */
    public void count() {
        if (!counting) {
            counting = true;
            long now = System.nanoTime();
            nanos = (ofCaller ? IdWait.block(this, now) : now) + timeoutNanos;
        }
    }

    /** Ends the call. Until the next start, {@link #cancel} has no effect. */
    public void end() {
        if (steps > 0) {
            steps--;
        } else {
            caller.setRelease(null);
        }
    }

    /** Cancels the running call, if there is one, and wakes its thread. */
    public void cancel() {
        Thread waiting = caller.getAcquire();
        if (waiting != null) {
            cancelled = true;
            LockSupport.unpark(waiting);
        }
    }

    public boolean isCancelled() {
        return cancelled;
    }

    public boolean isOver() {
        return leftNanos() <= 0;
    }

    /** Returns the remaining time; 0 or less after the deadline or a cancellation. */
    public long leftNanos() {
        count();
        return cancelled ? 0 : nanos - System.nanoTime();
    }

    /**
     * Returns when the next wait should end, as {@link System#nanoTime}: at {@code nanoTime}, at
     * the deadline, or at the next periodic check for cancellation, whichever is first.
     */
    public long slice(long nanoTime) {
        long look = System.nanoTime() + ClientLimits.CANCEL_MILLIS * 1_000_000L;
        long end = nanos();
        long soon = look - end < 0 ? look : end;
        return soon - nanoTime < 0 ? soon : nanoTime;
    }

    /** Returns the deadline as {@link System#nanoTime}, regardless of cancellation. */
    public long nanos() {
        count();
        return nanos;
    }

    /**
     * Parks until the condition holds; returns false if the call is over first. The thread that
     * makes the condition true must unpark this one. An interrupt stays pending.
     */
    public boolean await(Object blocker, BooleanSupplier condition) {
        return await(blocker, condition, nanos());
    }

    /** As {@link #await(Object, BooleanSupplier)}, but at most until {@code untilNanos}. */
    public boolean await(Object blocker, BooleanSupplier condition, long untilNanos) {
        boolean interrupted = false;
        try {
            while (!condition.getAsBoolean()) {
                long left = Math.min(leftNanos(), untilNanos - System.nanoTime());
                if (left <= 0) {
                    return false;
                }
                LockSupport.parkNanos(blocker, left);
                interrupted |= Thread.interrupted();
            }
            return true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** As {@link #await(Object, BooleanSupplier)}, until the future is done. */
    public boolean await(CompletableFuture<?> future) {
        return await(future, nanos());
    }

    /** As {@link #await(CompletableFuture)}, but at most until {@code untilNanos}. */
    public boolean await(CompletableFuture<?> future, long untilNanos) {
        if (!future.isDone() && !isOver()) {
            Thread waiting = Thread.currentThread();
            var unused = future.whenComplete((result, error) -> LockSupport.unpark(waiting));
        }
        return await(future, future::isDone, untilNanos);
    }

    public long timeoutNanos() {
        return timeoutNanos;
    }
}

package io.nextval.numbering;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Runs a step repeatedly on a shared pool, never twice at the same time. Thread-safe. */
final class SerialTask {
    /** A delay that no application outlives, and that cannot overflow. */
    static final long NEVER = Long.MAX_VALUE / 4;

    private final ScheduledExecutorService pool;
    private final LongSupplier step;

    // What follows is guarded by this.
    private @Nullable ScheduledFuture<?> scheduled;
    private long dueNanos = System.nanoTime() + NEVER;
    private boolean running;

    /**
     * @param step returns the nanoseconds until its next run
     */
    SerialTask(ScheduledExecutorService pool, LongSupplier step) {
        this.pool = pool;
        this.step = step;
    }

    /** Makes the step begin once more, after this delay or earlier. */
    synchronized void runWithin(long nanos) {
        long due = System.nanoTime() + nanos;
        if (due - dueNanos < 0) {
            dueNanos = due;
            if (!running) {
                boolean unused = schedule();
            }
        }
    }

    private boolean schedule() {
        try {
            ScheduledFuture<?> earlier = scheduled;
            scheduled =
                    pool.schedule(this::run, dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (earlier != null) {
                earlier.cancel(false);
            }
            return true;
        } catch (RejectedExecutionException closing) {
            return false;
        }
    }

    private void run() {
        for (boolean again = true; again && begin(); ) {
            long delay = TimeUnit.SECONDS.toNanos(1); // after an Error
            try {
                delay = step.getAsLong();
            } finally {
                again = end(delay);
            }
        }
    }

    private synchronized boolean begin() {
        if (running) {
            return false;
        }
        running = true;
        scheduled = null;
        dueNanos = System.nanoTime() + NEVER;
        return true;
    }

    /**
     * Returns whether this thread must continue, because work is due and the pool takes no more.
     */
    private synchronized boolean end(long delay) {
        runWithin(delay);
        running = false;
        return !schedule()
                && dueNanos - System.nanoTime() <= 0
                && !Thread.currentThread().isInterrupted();
    }
}

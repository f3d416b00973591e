package io.nextval.numbering.workers;

import io.nextval.numbering.Scheduler;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Runs a step repeatedly on a shared pool, never twice at the same time. Thread-safe. */
final class SerialTask implements Scheduler.Task {
    private final ScheduledThreadPoolExecutor pool;
    private final LongSupplier step;

    // What follows is guarded by this.
    private @Nullable ScheduledFuture<?> scheduled;
    private long dueNanos = System.nanoTime() + Scheduler.NEVER;
    private boolean running;
    private long beganNanos;
    private long runs;

    SerialTask(ScheduledThreadPoolExecutor pool, LongSupplier step) {
        this.pool = pool;
        this.step = step;
    }

    @Override
    public synchronized void runWithin(long nanos) {
        long due = System.nanoTime() + nanos;
        if (due - dueNanos < 0) {
            dueNanos = due;
            if (!running) {
                schedule();
            }
        }
    }

    /** How long the current run has taken; 0 if there is none. */
    synchronized long runningNanos() {
        return running ? System.nanoTime() - beganNanos : 0;
    }

    /** How many runs have ended; negative while one is due or under way. */
    synchronized long runsIfIdle() {
        return running || dueNanos - System.nanoTime() <= 0 ? -1 : runs;
    }

    private void schedule() {
        try {
            ScheduledFuture<?> earlier = scheduled;
            scheduled =
                    pool.schedule(this::run, dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (earlier != null) {
                earlier.cancel(false);
            }
        } catch (RejectedExecutionException closed) {
            scheduled = null;
        }
    }

    private void run() {
        if (begin()) {
            long delay = TimeUnit.SECONDS.toNanos(1); // after an Error
            try {
                delay = step.getAsLong();
            } finally {
                end(delay);
            }
        }
    }

    private synchronized boolean begin() {
        if (running) {
            return false;
        }
        running = true;
        scheduled = null;
        beganNanos = System.nanoTime();
        dueNanos = beganNanos + Scheduler.NEVER;
        return true;
    }

    private synchronized void end(long delay) {
        runWithin(delay);
        running = false;
        runs++;
        schedule();
    }
}

package io.nextval.server.threads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs a task again and again until its executor shuts down. The JDK cancels a periodic task at its
 * first exception or error, and reports that only through a future. Here every failure is logged,
 * and the task runs again. Thread-safe.
 */
public final class Periodic {
    private static final Logger LOG = LoggerFactory.getLogger(Periodic.class);

    /** The pause after a failure of a task that chooses its own pauses. */
    private static final long RETRY_MILLIS = 1_000;

    private Periodic() {}

    /**
     * Runs the task after {@code firstMillis}, and then with this pause between two runs.
     *
     * @param name what the task does, for the log
     */
    public static void withDelay(
            ScheduledExecutorService thread,
            String name,
            long firstMillis,
            long pauseMillis,
            Runnable task) {
        var unused =
                thread.scheduleWithFixedDelay(
                        () -> run(thread, name, task),
                        firstMillis,
                        pauseMillis,
                        TimeUnit.MILLISECONDS);
    }

    /** Runs the task now, and then once in each period. */
    public static void atRate(
            ScheduledExecutorService thread, String name, long periodNanos, Runnable task) {
        var unused =
                thread.scheduleAtFixedRate(
                        () -> run(thread, name, task), 0, periodNanos, TimeUnit.NANOSECONDS);
    }

    /** Runs the task now. Each run returns the pause before the next, in milliseconds. */
    public static void selfPaced(ScheduledExecutorService thread, String name, LongSupplier task) {
        schedule(thread, name, task, 0);
    }

    private static void schedule(
            ScheduledExecutorService thread, String name, LongSupplier task, long pauseMillis) {
        Runnable runAndReschedule =
                () -> {
                    long[] next = {RETRY_MILLIS};
                    run(thread, name, () -> next[0] = task.getAsLong());
                    schedule(thread, name, task, next[0]);
                };
        try {
            var unused = thread.schedule(runAndReschedule, pauseMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.trace("{} has ended, because the node is closing", name, e);
        }
    }

    /** Runs a task of this executor once, and logs its failure. */
    public static void run(ScheduledExecutorService thread, String name, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            // A node that closes interrupts its tasks, and closes what they use.
            LOG.atLevel(thread.isShutdown() ? Level.DEBUG : Level.ERROR)
                    .setCause(e)
                    .log("the periodic task \"{}\" failed, and will run again", name);
        }
    }
}

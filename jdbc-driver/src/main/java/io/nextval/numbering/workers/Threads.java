package io.nextval.numbering.workers;

import io.nextval.client.connection.Checkpoints;
import io.nextval.numbering.Scheduler;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A few threads for many tasks. A task that hangs in a database or a listener gets a replacement
 * thread, so that it holds up no other. Thread-safe.
 */
final class Threads implements Scheduler {
    private static final int WORKING_MAX = 4;
    private static final int THREADS_MAX = 256;
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long POSTPONED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ScheduledThreadPoolExecutor pool;
    private final Queue<SerialTask> tasks = new ConcurrentLinkedQueue<>();

    /** The threads get the class loader of the application, whose listeners they call. */
    Threads(String name) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        pool =
                new ScheduledThreadPoolExecutor(
                        1,
                        task -> {
                            Thread thread = new Thread(null, task, name, 0, false);
                            thread.setDaemon(true);
                            thread.setContextClassLoader(loader);
                            return thread;
                        });
        pool.setRemoveOnCancelPolicy(true);
        pool.setKeepAliveTime(1, TimeUnit.MINUTES);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public Task task(LongSupplier step) {
        SerialTask task = new SerialTask(pool, () -> outsideCheckpoints(step));
        tasks.add(task);
        if (pool.getCorePoolSize() < WORKING_MAX) {
            resize();
        }
        return task;
    }

    void execute(Runnable once) {
        execute(once, 0);
    }

    private void execute(Runnable once, long delayNanos) {
        Runnable attempt =
                () -> {
                    if (!Checkpoints.tryBeginWork()) {
                        execute(once, POSTPONED_NANOS);
                        return;
                    }
                    try {
                        once.run();
                    } finally {
                        Checkpoints.endWork();
                    }
                };
        try {
            var unused = pool.schedule(attempt, delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) { // the work was optional
        }
    }

    /** Runs a step, or postpones it while the JVM must have no open connection. */
    private static long outsideCheckpoints(LongSupplier step) {
        if (!Checkpoints.tryBeginWork()) {
            return POSTPONED_NANOS;
        }
        try {
            return step.getAsLong();
        } finally {
            Checkpoints.endWork();
        }
    }

    /** Call it about twice a second, on a thread of another pool. */
    synchronized void resize() {
        long stuck = tasks.stream().filter(task -> task.runningNanos() > STUCK_NANOS).count();
        int wanted = (int) Math.min(THREADS_MAX, Math.min(WORKING_MAX + stuck, tasks.size()));
        pool.setCorePoolSize(Math.max(1, wanted));
    }

    /**
     * How many runs have ended; negative while a task is due or under way. Two equal results show
     * that there was no work in between.
     */
    long runsIfIdle() {
        long sum = 0;
        for (SerialTask task : tasks) {
            long runs = task.runsIfIdle();
            if (runs < 0) {
                return -1;
            }
            sum += runs;
        }
        return sum;
    }

    /** Interrupts the tasks that still run. */
    void stop() {
        pool.shutdownNow();
    }
}

package io.nextval.numbering;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that number and settle for one session factory or {@code DocumentNumberer}.
 * Thread-safe. Settling has its own, so that a slow listener delays no number.
 */
public final class Workers implements AutoCloseable {
    private static final int THREADS_MAX = 4;
    private static final int STOP_SECONDS = 5;

    final AccountCalls accounts;
    final KeyedDraws draws;
    final Log log;
    final ScheduledThreadPoolExecutor numbering = pool("nextval-number");
    final ScheduledThreadPoolExecutor settling = pool("nextval-settle");

    private final Queue<Numberer> numberers = new ConcurrentLinkedQueue<>();
    private final Queue<Settler> settlers = new ConcurrentLinkedQueue<>();

    public Workers(Connector cluster, Log log) {
        this.accounts = new AccountCalls(cluster, log);
        this.draws = new KeyedDraws(cluster, log);
        this.log = log;
    }

    /** The threads get the class loader of the application, whose listeners they call. */
    private static ScheduledThreadPoolExecutor pool(String name) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        ScheduledThreadPoolExecutor pool =
                new ScheduledThreadPoolExecutor(
                        1,
                        task -> {
                            Thread thread = new Thread(null, task, name, 0, false);
                            thread.setDaemon(true);
                            thread.setContextClassLoader(loader);
                            return thread;
                        });
        pool.setRemoveOnCancelPolicy(true);
        pool.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return pool;
    }

    /** Starts to number a table, and searches it now and at each interval. */
    public Numberer number(DueRows rows, Duration interval) {
        Numberer numberer = new Numberer(this, rows, settle(rows, interval), interval);
        numberers.add(numberer);
        numbering.setCorePoolSize(Math.min(THREADS_MAX, numberers.size()));
        numberer.start();
        return numberer;
    }

    /**
     * Starts to settle for a table, and searches for open numbers now and at each interval, unless
     * that is zero.
     */
    public Settler settle(CommittedRows rows, Duration interval) {
        Settler settler = new Settler(this, rows, interval);
        settlers.add(settler);
        settling.setCorePoolSize(Math.min(THREADS_MAX, settlers.size()));
        settler.hurry();
        return settler;
    }

    /** Runs a task now and at each interval. */
    public void repeat(Runnable task, Duration interval) {
        new SerialTask(
                        numbering,
                        () -> {
                            task.run();
                            return interval.toNanos();
                        })
                .runWithin(0);
    }

    /**
     * Completes the work that is due, for ten seconds at most. The rest waits for the next start.
     */
    @Override
    public void close() {
        stop(numbering);
        numberers.forEach(Numberer::stop);
        settlers.forEach(Settler::hurry);
        stop(settling);
    }

    private static void stop(ScheduledThreadPoolExecutor pool) {
        pool.shutdown();
        try {
            if (!pool.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                pool.shutdownNow();
            }
        } catch (InterruptedException e) {
            pool.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}

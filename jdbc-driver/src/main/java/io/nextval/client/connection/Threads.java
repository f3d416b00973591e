package io.nextval.client.connection;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates the client's daemon threads: one for each connection attempt, and a timer and pools whose
 * threads exit when idle. They inherit no thread-local values from the starting thread.
 */
public final class Threads {
    private static final int IDLE_SECONDS = 5;
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private Threads() {}

    static void start(String name, Runnable task) {
        thread(name, task).start();
    }

    /** Runs each task at once, on an idle thread if there is one. */
    static Executor pool(String name) {
        return new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                shared(name));
    }

    /** Runs a short task after a delay, even if the application's threads and pools are busy. */
    public static Future<?> later(long millis, Runnable task) {
        return TIMER.schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    private static Thread thread(String name, Runnable task) {
        Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        return thread;
    }

    private static ThreadFactory shared(String name) {
        return task -> {
            Thread thread = thread(name, task);
            thread.setContextClassLoader(Threads.class.getClassLoader());
            return thread;
        };
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, shared("nextval-timer"));
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }
}

package io.nextval.client;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates the client's daemon threads: one for each connection attempt, and a timer and a pool
 * whose threads exit when idle. They inherit no thread-local values from the starting thread.
 *
 * <p>The client must not use the JDK's shared timer or common pool. Their threads outlive a web
 * application, and retain the class loader of the code that happened to start them.
 */
public final class Threads {
    private static final int IDLE_SECONDS = 5;
    private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final String IDLE = "nextval-idle";
    private static final Set<Thread> CREATED =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private static final ScheduledThreadPoolExecutor TIMER = timer();
    private static final ThreadPoolExecutor POOL =
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    IDLE_SECONDS,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    task -> thread(IDLE, task));

    private Threads() {}

    public static void start(String name, Runnable task) {
        thread(name, task).start();
    }

    /** Runs a task at once, on an idle thread if there is one. Callers limit their own tasks. */
    public static void execute(String name, Runnable task) {
        POOL.execute(
                () -> {
                    Thread.currentThread().setName(name);
                    task.run();
                    Thread.currentThread().setName(IDLE);
                });
    }

    /** Runs a short task after a delay, even if the application's threads and pools are busy. */
    public static Future<?> later(long millis, Runnable task) {
        return later(millis, TimeUnit.MILLISECONDS, task);
    }

    public static Future<?> later(long delay, TimeUnit unit, Runnable task) {
        return TIMER.schedule(task, delay, unit);
    }

    /**
     * Makes the threads exit as soon as they are idle, and waits up to two seconds for that. No
     * task is cancelled, and later tasks start new threads.
     */
    public static void stopIdle() {
        long endNanos = System.nanoTime() + STOP_NANOS;
        keepAlive(1, TimeUnit.MILLISECONDS);
        try {
            for (Thread thread : CREATED.toArray(new Thread[0])) {
                if (!thread.equals(Thread.currentThread())) {
                    TimeUnit.NANOSECONDS.timedJoin(thread, endNanos - System.nanoTime());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            keepAlive(IDLE_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static void keepAlive(long time, TimeUnit unit) {
        TIMER.setKeepAliveTime(time, unit);
        POOL.setKeepAliveTime(time, unit);
    }

    private static Thread thread(String name, Runnable task) {
        Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(Threads.class.getClassLoader());
        CREATED.add(thread);
        return thread;
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, task -> thread("nextval-timer", task));
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }
}

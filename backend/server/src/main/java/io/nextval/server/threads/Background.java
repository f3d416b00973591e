package io.nextval.server.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs short tasks in place of {@link CompletableFuture}'s default executor, which starts a thread
 * for every task on Java 17 with one or two cores. Starting a thread blocks until the system has
 * scheduled it, so on a busy machine that delays the event loop or the timer that submits the task.
 */
public final class Background {
    private static final long IDLE_SECONDS = 5;

    public static final Executor THREADS =
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    IDLE_SECONDS,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    DaemonThreads.named("background"));

    private Background() {}

    /** Runs each task after the delay. */
    public static Executor after(long delay, TimeUnit unit) {
        return CompletableFuture.delayedExecutor(delay, unit, THREADS);
    }
}

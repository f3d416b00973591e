package io.nextval.client.blocks;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that reserve blocks in advance. Thread-safe.
 *
 * <p>The driver's sockets are read by waiting callers. A caller that finds its value in a block
 * must not wait, so another thread has to read the response. These threads are daemons, exit after
 * a few idle seconds, and keep no application's class loader alive. Each client has its own, so
 * that an unresponsive cluster does not delay the reservations for other clusters.
 */
public final class AheadThreads {
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(
                    0,
                    BlockLimits.THREADS_MAX,
                    BlockLimits.THREAD_IDLE_MILLIS,
                    TimeUnit.MILLISECONDS,
                    new SynchronousQueue<>(),
                    AheadThreads::thread);

    /** Starts the task immediately. Returns false if no thread is idle and none can be started. */
    boolean run(Runnable task) {
        try {
            threads.execute(task);
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            return false;
        }
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(null, task, "nextval-reserve-ahead", 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(AheadThreads.class.getClassLoader());
        return thread;
    }
}

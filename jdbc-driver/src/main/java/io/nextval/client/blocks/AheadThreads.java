package io.nextval.client.blocks;

import io.nextval.client.Threads;

import java.util.concurrent.Semaphore;

/**
 * The threads that reserve blocks in advance. Thread-safe.
 *
 * <p>The driver's sockets are read by waiting callers. A caller that finds its value in a block
 * must not wait, so another thread has to read the response. Each client has its own limit on these
 * threads, so that an unresponsive cluster does not delay the reservations for other clusters.
 */
public final class AheadThreads {
    private final Semaphore free = new Semaphore(BlockLimits.THREADS_MAX);

    /** Starts the task immediately. Returns false at the limit, or if no thread can be started. */
    boolean run(Runnable task) {
        if (!free.tryAcquire()) {
            return false;
        }
        try {
            Threads.execute(
                    "nextval-reserve-ahead",
                    () -> {
                        try {
                            task.run();
                        } finally {
                            free.release();
                        }
                    });
            return true;
        } catch (OutOfMemoryError e) {
            free.release();
            return false;
        }
    }
}

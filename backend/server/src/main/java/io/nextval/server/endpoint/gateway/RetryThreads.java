package io.nextval.server.endpoint.gateway;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.nextval.client.Threads;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Retries the calls that began without a thread, so that an outage of one group takes no thread
 * from other statements. A session has one call at a time. Thread-safe.
 */
public final class RetryThreads {
    private final ThreadPoolExecutor pool;

    RetryThreads(int threads) {
        pool =
                new ThreadPoolExecutor(
                        threads,
                        threads,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        new DefaultThreadFactory("gateway-retry", true),
                        new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
    }

    /**
     * Returns the executor of a call whose deadline has just been started with this timeout. It
     * accepts every task. A task that is still queued at the deadline runs outside the pool, and
     * then no longer waits.
     */
    public Executor within(long millis) {
        long start = System.nanoTime();
        return task -> {
            AtomicBoolean begun = new AtomicBoolean();
            Runnable once =
                    () -> {
                        if (!begun.getAndSet(true)) {
                            task.run();
                        }
                    };
            long left = millis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            Future<?> timer =
                    Threads.later(left + 1, () -> Threads.execute("gateway-timeout", once));
            pool.execute(
                    () -> {
                        timer.cancel(false);
                        once.run();
                    });
        };
    }

    /** How many tasks the pool has been given. */
    public long tasks() {
        return pool.getTaskCount();
    }

    void shutdown() {
        pool.shutdown();
    }
}

package io.nextval.benchmarks.comparison;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Work that runs beside the turns of a case. One thread at a time may use it. */
final class Background {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Future<?>> tasks = new ArrayList<>();
    private final List<AutoCloseable> cleanUps = new ArrayList<>();

    /** Calls the task on a thread of its own: after the delay, and then once in each period. */
    void repeat(Duration delay, Duration period, Callable<?> task) {
        long first = System.nanoTime() + delay.toNanos();
        tasks.add(
                threads.submit(
                        () -> {
                            long due = first;
                            while (!stopped.await(due - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                                task.call();
                                due += period.toNanos();
                            }
                            return true;
                        }));
    }

    /** Runs the tasks at once, and waits for them. */
    void runAll(List<Callable<Boolean>> once) throws Exception {
        for (Future<Boolean> task : threads.invokeAll(once)) {
            task.get();
        }
    }

    void atStop(AutoCloseable cleanUp) {
        cleanUps.add(cleanUp);
    }

    /** Ends the work, and throws if any of it has failed. */
    void stop() throws Exception {
        stopped.countDown();
        threads.shutdown();
        for (Future<?> task : tasks) {
            task.get(1, TimeUnit.MINUTES);
        }
        for (AutoCloseable cleanUp : cleanUps) {
            cleanUp.close();
        }
    }
}

package io.nextval.server.soak.testbed;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** How the harness waits. */
public final class Patience {
    private static final Duration POLL = Duration.ofMillis(50);

    private Patience() {}

    /** Whether the condition came true within the limit. */
    public static boolean within(Duration limit, BooleanSupplier condition) {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            LockSupport.parkNanos(Math.min(POLL.toNanos(), end - System.nanoTime()));
        }
        return true;
    }

    /** Lets the workloads run, for as long as the schedule says. */
    public static void hold(long millis) {
        within(Duration.ofMillis(millis), () -> false);
    }

    /** Runs a task on a thread of its own. */
    public static <T> Future<T> inBackground(Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(task);
        Thread thread = new Thread(future, "fault");
        thread.setDaemon(true);
        thread.start();
        return future;
    }

    /** Waits for a task of {@link #inBackground}. */
    public static <T> T result(Future<T> task) {
        try {
            return task.get(Testbed.RECOVERY_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("a statement of the schedule failed: " + e, e);
        }
    }
}

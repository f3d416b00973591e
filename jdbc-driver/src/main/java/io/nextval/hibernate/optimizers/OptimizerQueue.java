package io.nextval.hibernate.optimizers;

import io.nextval.client.Deadline;
import io.nextval.client.IdWait;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Makes threads wait in front of an optimizer's lock while its holder draws. At the lock itself
 * they could be neither counted nor released, and would keep their database connections for a whole
 * outage. Thread-safe.
 */
final class OptimizerQueue {
    /** The draw has a timeout of its own, which ends this wait. */
    private static final long WAIT_NANOS = TimeUnit.DAYS.toNanos(1);

    /** How long a thread may take from here to the lock before another follows it. */
    private static final long PASSAGE_MILLIS = 500;

    private final IdWait.Subject subject;
    private final Semaphore turnstile = new Semaphore(1);

    /** The running draw. Its result is the error if the cluster has not answered. */
    private volatile @Nullable CompletableFuture<@Nullable Throwable> drawing;

    OptimizerQueue(IdWait.Subject subject) {
        this.subject = subject;
    }

    /** Runs a draw of the thread that holds the lock. */
    <T> T draw(IdWait.Calls<T, Throwable> draw) throws Throwable {
        CompletableFuture<@Nullable Throwable> own = new CompletableFuture<>();
        drawing = own;
        Throwable outage = null;
        try {
            return draw.run();
        } catch (Throwable e) {
            outage = IdWait.isOutage(e) ? e : null;
            throw e;
        } finally {
            drawing = null;
            own.complete(outage);
        }
    }

    /**
     * Waits until no draw is running, and no other thread is on its way to the lock. The caller
     * must call {@link #reachedTheLock} next. So at most one thread gets caught behind a draw.
     */
    void enter() throws SQLException {
        while (true) {
            awaitDraw();
            boolean passed = pass();
            if (drawing == null) {
                return; // without having passed, this takes over from a thread that has not arrived
            } else if (passed) {
                reachedTheLock();
            }
        }
    }

    void reachedTheLock() {
        if (turnstile.availablePermits() == 0) {
            turnstile.release();
        }
    }

    private boolean pass() {
        try {
            return turnstile.tryAcquire()
                    || turnstile.tryAcquire(PASSAGE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** If the cluster has not answered a draw, its waiters fail too. */
    private void awaitDraw() throws SQLException {
        CompletableFuture<@Nullable Throwable> running = drawing;
        if (running == null) {
            return;
        }
        IdWait.run(
                subject,
                () -> {
                    if (!Deadline.ofCaller(WAIT_NANOS).await(running)) {
                        throw new SQLTransientException(IdWait.REFUSAL, "NV001");
                    }
                    Throwable outage = running.join();
                    if (outage != null) {
                        throw new SQLTransientException(outage.getMessage(), "NV001", outage);
                    }
                    return running;
                });
    }
}

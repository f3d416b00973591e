package io.nextval.server.security.auth;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves concurrent callers from one read. Each read costs a log entry, so without coalescing every
 * password guess would cost an fsync. Thread-safe.
 *
 * <p>Every caller gets the result of a read that started after its call. An isolated call starts a
 * read at once. A call that arrives soon after a read started waits, at most {@link #PAUSE_MILLIS},
 * and shares the next read with all other such calls. A successful login ends the pause, so clients
 * that connect for every request do not wait, while failed logins alone cause at most five reads
 * per second.
 */
public final class CoalescedRead<T> {
    static final long PAUSE_MILLIS = 200;

    private final Supplier<CompletableFuture<T>> read;
    private final Executor afterPause;
    private @Nullable CompletableFuture<T> next;
    private boolean pausing;

    /**
     * Numbers the pauses, so that the timer of a pause that ended early cannot end the next one.
     */
    private long pause;

    /**
     * @param read starts a read without blocking
     */
    public CoalescedRead(Supplier<CompletableFuture<T>> read) {
        this(
                read,
                CompletableFuture.delayedExecutor(
                        PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    }

    /**
     * @param afterPause runs a task after the pause between two reads
     */
    CoalescedRead(Supplier<CompletableFuture<T>> read, Executor afterPause) {
        this.read = read;
        this.afterPause = afterPause;
    }

    /** Returns the result of a read that starts after this call. */
    public CompletableFuture<T> now() {
        long started;
        synchronized (this) {
            if (pausing) {
                if (next == null) {
                    next = new CompletableFuture<>();
                }
                return next;
            }
            pausing = true;
            started = ++pause;
        }
        afterPause.execute(() -> end(started));
        return read.get();
    }

    /** Ends the current pause, because the last read served a successful login. */
    public void endPause() {
        long current;
        synchronized (this) {
            current = pause;
        }
        end(current);
    }

    private void end(long which) {
        CompletableFuture<T> waiting;
        synchronized (this) {
            if (which != pause) {
                return;
            }
            pause++;
            waiting = next;
            next = null;
            pausing = waiting != null;
        }
        if (waiting != null) {
            afterPause.execute(() -> end(which + 1));
            var unused =
                    read.get()
                            .whenComplete(
                                    (result, failure) -> {
                                        if (failure == null) {
                                            waiting.complete(result);
                                        } else {
                                            waiting.completeExceptionally(failure);
                                        }
                                    });
        }
    }
}

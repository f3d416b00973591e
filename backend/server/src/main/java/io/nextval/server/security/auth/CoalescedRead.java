package io.nextval.server.security.auth;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Answers many who ask at about the same time by one look, since each look costs the log an entry:
 * so guessing passwords does not cost those who draw numbers a write to the disk for each guess.
 *
 * <p>Every answer is of a look that began after its question. A question that comes alone is
 * answered at once; one that comes soon after another look had begun waits with all others for the
 * next, at most {@link #PAUSE_MILLIS}. A login that succeeds ends the pause, so that clients who
 * connect for each request do not wait, and failed logins alone cause five looks a second at most.
 * Any thread.
 */
public final class CoalescedRead<T> {
    static final long PAUSE_MILLIS = 200;

    private final Supplier<CompletableFuture<T>> look;
    private final Executor later;
    private @Nullable CompletableFuture<T> next;
    private boolean pausing;

    /** Counts the pauses, so that the timer of one that ended early does not end the next. */
    private long pause;

    /**
     * @param look begins a look; does not block
     */
    public CoalescedRead(Supplier<CompletableFuture<T>> look) {
        this(
                look,
                CompletableFuture.delayedExecutor(
                        PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    }

    /**
     * @param later runs what it gets when the pause between two looks is over
     */
    CoalescedRead(Supplier<CompletableFuture<T>> look, Executor later) {
        this.look = look;
        this.later = later;
    }

    /** What a look sees that begins from now on. */
    public CompletableFuture<T> now() {
        long begun;
        synchronized (this) {
            if (pausing) {
                if (next == null) {
                    next = new CompletableFuture<>();
                }
                return next;
            }
            pausing = true;
            begun = ++pause;
        }
        later.execute(() -> end(begun));
        return look.get();
    }

    /** Ends the current pause: the last look served a login that succeeded. */
    public void endPause() {
        long current;
        synchronized (this) {
            current = pause;
        }
        end(current);
    }

    private void end(long which) {
        CompletableFuture<T> awaited;
        synchronized (this) {
            if (which != pause) {
                return;
            }
            pause++;
            awaited = next;
            next = null;
            pausing = awaited != null;
        }
        if (awaited != null) {
            later.execute(() -> end(which + 1));
            var unused =
                    look.get()
                            .whenComplete(
                                    (seen, failure) -> {
                                        if (failure == null) {
                                            awaited.complete(seen);
                                        } else {
                                            awaited.completeExceptionally(failure);
                                        }
                                    });
        }
    }
}

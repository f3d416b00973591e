package io.nextval.numbering.simulation;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Runs actions in the order of their virtual times. An action can sleep in the middle of its code:
 * it keeps its thread, and another thread runs the next actions. Only one thread runs at any time,
 * so a seed repeats a run.
 */
final class VirtualTime {
    /** Unwinds the code of an instance that was killed, or that sleeps when the run ends. */
    static final class Killed extends Error {
        Killed() {
            super(null, null, false, false);
        }
    }

    private record Entry(
            long nanos, long order, @Nullable Runnable action, @Nullable Semaphore sleeper) {}

    private final PriorityQueue<Entry> queue =
            new PriorityQueue<>(
                    Comparator.comparingLong(Entry::nanos).thenComparingLong(Entry::order));
    private final Executor threads;
    private final Semaphore ended = new Semaphore(0);
    private long now;
    private long entries;
    private long endNanos;
    private @Nullable Throwable failure;
    private volatile boolean isOver;

    VirtualTime(Executor threads) {
        this.threads = threads;
    }

    long now() {
        return now;
    }

    void after(long nanos, Runnable action) {
        queue.add(new Entry(now + Math.max(0, nanos), entries++, action, null));
    }

    /** Passes time without letting another action run. */
    void spend(long nanos) {
        now += nanos;
    }

    void sleep(long nanos) {
        if (!isOver) {
            Semaphore sleeper = new Semaphore(0);
            queue.add(new Entry(now + nanos, entries++, null, sleeper));
            threads.execute(this::loop);
            sleeper.acquireUninterruptibly();
        }
        if (isOver) {
            throw new Killed();
        }
    }

    boolean isOver() {
        return isOver;
    }

    /** Ends the run, even if the caller's code catches everything. */
    void fail(Throwable cause) {
        failure = failure == null ? cause : failure;
    }

    /** Runs until this time, or until an action fails. The sleepers stay asleep. */
    void runUntil(long nanos) {
        endNanos = nanos;
        threads.execute(this::loop);
        ended.acquireUninterruptibly();
        if (failure != null) {
            throw new AssertionError(failure.getMessage(), failure);
        }
        now = Math.max(now, nanos);
    }

    void end() {
        isOver = true;
        queue.stream().map(Entry::sleeper).filter(Objects::nonNull).forEach(Semaphore::release);
    }

    private void loop() {
        while (failure == null && !queue.isEmpty() && queue.peek().nanos <= endNanos) {
            Entry next = queue.remove();
            now = Math.max(now, next.nanos);
            if (next.sleeper != null) {
                next.sleeper.release(); // its thread continues this loop
                return;
            }
            try {
                requireNonNull(next.action).run();
            } catch (Killed e) { // the instance is gone
            } catch (RuntimeException | AssertionError e) {
                fail(e);
            }
            if (isOver) {
                return;
            }
        }
        ended.release();
    }
}

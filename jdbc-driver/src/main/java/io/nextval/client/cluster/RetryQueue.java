package io.nextval.client.cluster;

import io.nextval.client.Deadline;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Paces the retries for a group, or a cluster, that gives no response. One call retries in each
 * interval, in the order of arrival, and the others stay parked until any call gets a response. The
 * load on nodes that are trying to recover therefore does not grow with the number of callers.
 * Thread-safe.
 *
 * <p>A turn is a moment, and not a lock: a call has nothing to give back, and an attempt that hangs
 * does not delay the next call's turn.
 */
final class RetryQueue {
    private final ReentrantLock lock = new ReentrantLock();
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private final long intervalNanos;
    private volatile boolean empty = true;
    private volatile long nextTurnNanos = System.nanoTime();

    private static final class Waiter {
        final Thread thread = Thread.currentThread();
        volatile boolean first;
        volatile boolean released;
    }

    RetryQueue(long intervalNanos) {
        this.intervalNanos = intervalNanos;
    }

    /** Waits for the call's turn, or for {@link #releaseAll}. Returns false if the call is over. */
    boolean awaitTurn(Deadline deadline) {
        Waiter waiter = new Waiter();
        add(waiter);
        try {
            if (!deadline.await(this, () -> waiter.first || waiter.released)) {
                return false;
            } else if (deadline.await(this, () -> waiter.released, nextTurnNanos)) {
                return true;
            } else if (deadline.isOver()) {
                return false;
            }
            nextTurnNanos = System.nanoTime() + intervalNanos;
            return true;
        } finally {
            remove(waiter);
        }
    }

    /** Lets all waiting calls retry now. Without such calls, it costs one volatile read. */
    void releaseAll() {
        if (empty) {
            return;
        }
        lock.lock();
        try {
            for (Waiter waiter : waiters) {
                waiter.released = true;
                LockSupport.unpark(waiter.thread);
            }
            waiters.clear();
            empty = true;
        } finally {
            lock.unlock();
        }
    }

    private void add(Waiter waiter) {
        lock.lock();
        try {
            waiter.first = waiters.isEmpty();
            waiters.add(waiter);
            empty = false;
        } finally {
            lock.unlock();
        }
    }

    private void remove(Waiter waiter) {
        if (waiter.released) {
            return;
        }
        lock.lock();
        try {
            if (waiters.remove(waiter) && waiter.first && !waiters.isEmpty()) {
                Waiter next = waiters.iterator().next();
                next.first = true;
                LockSupport.unpark(next.thread);
            }
            empty = waiters.isEmpty();
        } finally {
            lock.unlock();
        }
    }
}

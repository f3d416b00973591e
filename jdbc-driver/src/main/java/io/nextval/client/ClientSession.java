package io.nextval.client;

import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A client session with one group. It issues request ids ({@link Ticket}) to {@link
 * ExactlyOnceCall}s. At most {@link ClientLimits#OUTSTANDING_CALLS_MAX} ids are outstanding,
 * counted from the lowest unsettled one, which bounds the responses that the group keeps in its
 * deduplication table. Thread-safe.
 */
final class ClientSession {
    private final long number;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition capacity = lock.newCondition();
    private final BitSet settled = new BitSet(ClientLimits.OUTSTANDING_CALLS_MAX);
    private long next = 1;
    private long lowest = 1;

    ClientSession(long number) {
        this.number = number;
    }

    /** Returns a request id, or null if too many are outstanding. */
    @Nullable Ticket tryTake() {
        lock.lock();
        try {
            return next - lowest < ClientLimits.OUTSTANDING_CALLS_MAX
                    ? new Ticket(number, next++, lowest)
                    : null;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns a request id, waiting briefly for one if necessary. Returns null if the caller times
     * out or no id becomes free, for example because an early call is still waiting for its
     * response.
     */
    @Nullable Ticket take(Deadline deadline) {
        boolean interrupted = false;
        long end = System.nanoTime() + ClientLimits.TICKET_PATIENCE_MILLIS * 1_000_000L;
        lock.lock();
        try {
            while (true) {
                Ticket ticket = tryTake();
                long left = Math.min(deadline.leftNanos(), end - System.nanoTime());
                if (ticket != null || left <= 0) {
                    return ticket;
                }
                try {
                    long unused = capacity.awaitNanos(left);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            lock.unlock();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Marks a call as settled: its caller has the response or will not retry. Idempotent. */
    void settle(long call) {
        lock.lock();
        try {
            if (call < lowest) {
                return;
            }
            settled.set(slot(call));
            while (lowest < next && settled.get(slot(lowest))) {
                settled.clear(slot(lowest));
                lowest++;
                capacity.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    private static int slot(long call) {
        return (int) (call % ClientLimits.OUTSTANDING_CALLS_MAX);
    }
}

package io.nextval.client.cluster;

import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A client session with one group. It issues request ids ({@link Ticket}) to {@code
 * ExactlyOnceCall}s. At most {@link ClientLimits#OUTSTANDING_CALLS_MAX} ids are outstanding,
 * counted from the lowest unacknowledged one, which bounds the responses that the group keeps in
 * its deduplication table. Thread-safe.
 *
 * <p><b>Copies of a JVM</b> share the session, and the group would answer the same request id with
 * the same number. A copy cannot know that it is one before it sends its first call. So whenever no
 * call is outstanding, the call numbers jump ahead by an amount that the clocks decide, and differ
 * between copies from then on. The first call jumps too, because a session may be copied after its
 * registration and before its first use. A copy also loses its connections, after which the session
 * issues no id until it can jump. The copy with the lower numbers is told that they are
 * acknowledged, and registers a session of its own.
 */
public final class ClientSession {
    private static final int JUMP_BITS = 32;

    /** Leaves headroom for the last jumps. A session that is busy for days reaches this limit. */
    private static final long CALL_MAX = Long.MAX_VALUE / 2;

    private final long number;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition capacity = lock.newCondition();
    private final BitSet acknowledged = new BitSet(ClientLimits.OUTSTANDING_CALLS_MAX);
    private long next = 1;
    private long lowest = 1;
    private boolean draining;

    ClientSession(long number) {
        this.number = number;
    }

    /** Returns a request id, or null if too many are outstanding. */
    @Nullable Ticket tryTake() {
        lock.lock();
        try {
            if (next == lowest) {
                long clocks = System.nanoTime() + (System.currentTimeMillis() << JUMP_BITS);
                next += (clocks * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - JUMP_BITS);
                lowest = next;
            }
            draining &= next != lowest;
            return !draining && next - lowest < ClientLimits.OUTSTANDING_CALLS_MAX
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

    /** Issues no request id until the outstanding ones are acknowledged. */
    void drain() {
        lock.lock();
        try {
            draining = true;
        } finally {
            lock.unlock();
        }
    }

    /** Whether the session must be replaced, before its call numbers overflow. */
    static boolean isUsedUp(Ticket ticket) {
        return ticket.call() >= CALL_MAX;
    }

    /** Acknowledges a call: its caller has the response or will not retry. Idempotent. */
    public void acknowledge(long call) {
        lock.lock();
        try {
            if (call < lowest) {
                return;
            }
            acknowledged.set(slot(call));
            while (lowest < next && acknowledged.get(slot(lowest))) {
                acknowledged.clear(slot(lowest));
                lowest++;
                capacity.signal();
            }
            if (draining && lowest == next) {
                capacity.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private static int slot(long call) {
        return (int) (call % ClientLimits.OUTSTANDING_CALLS_MAX);
    }
}

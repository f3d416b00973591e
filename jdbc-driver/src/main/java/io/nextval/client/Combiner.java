package io.nextval.client;

import io.nextval.client.connection.Link;
import io.nextval.client.connection.WakeList;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Combines concurrent requests for the next value of one sequence into a single request. Callers
 * receive their values in arrival order. One request is in flight at a time, and new callers queue
 * meanwhile. Thread-safe; called by {@link SequenceHandle} on the application's threads.
 *
 * <p>{@code head} is null when no request is in flight. Otherwise it is a stack of the queued
 * callers, latest first, that ends in {@link #BUSY}. The thread that changes it from null holds the
 * <em>turn</em>. The turn travels with the batch to the thread that ends the batch, which calls
 * {@link #passOn} exactly once. From there it goes to a caller that collects the next batch, or
 * {@code head} returns to null. So exactly one thread holds the turn while any caller waits. The
 * non-volatile fields and the delay policy belong to that thread.
 *
 * <p>If {@link BatchDelayPolicy} allows a delay, one of the queued callers (or the first to call
 * again) collects the next batch: it yields the processor while new callers keep arriving and fewer
 * are queued than expected.
 */
final class Combiner {
    /** The bottom of the stack. It is never woken, so it has no thread. */
    @SuppressWarnings("NullAway")
    private static final WaitingCaller BUSY = new WaitingCaller(null, new Deadline());

    /** A delay ends when no caller has arrived for this long. */
    private static final long GAP_NANOS = 50_000;

    /** The longest delay. A delay is also limited to the duration of the last round trip. */
    private static final long WAIT_NANOS_MAX = 1_000_000;

    private final SequenceHandle sequence;
    private final AtomicReference<@Nullable WaitingCaller> head = new AtomicReference<>();
    private final BatchDelayPolicy delayPolicy = new BatchDelayPolicy();
    private volatile int expectedCallers = 1;
    private volatile long endedNanos;
    private long sentNanos;
    private long waitNanosMax = WAIT_NANOS_MAX;

    Combiner(SequenceHandle sequence) {
        this.sequence = sequence;
    }

    /** Returns a grant of one value. */
    Granted next(Deadline deadline) throws ClientException {
        WaitingCaller me = new WaitingCaller(Thread.currentThread(), deadline);
        long value = await(me);
        return new Granted(me.sequenceId(), value, 1, 0, null, me.notices());
    }

    private long await(WaitingCaller me) throws ClientException {
        while (true) {
            WaitingCaller latest = head.get();
            if (latest == null && !expectsMoreCallers()) {
                if (takeTurn()) {
                    CombinedBatch batch = new CombinedBatch(this, sequence);
                    batch.add(me);
                    sentNanos = System.nanoTime();
                    me.lead();
                    return me.await(sequence);
                }
                continue;
            }
            WaitingCaller below = latest == null ? BUSY : latest;
            me.next = below;
            me.depth = below.depth + 1;
            if (head.compareAndSet(latest, me)) {
                if (latest == null) {
                    me.lead();
                }
                return me.await(sequence);
            }
        }
    }

    /** Takes the turn; returns false if another thread holds it. */
    boolean takeTurn() {
        return head.compareAndSet(null, BUSY);
    }

    /** Forms a batch of all queued callers and starts it. The caller {@code by} holds the turn. */
    void collect(WaitingCaller by) {
        if (!by.isCancelled()) {
            delayForMoreCallers();
        }
        CombinedBatch batch = take();
        if (batch == null) {
            return;
        }
        if (by.isSent()) {
            by.lead();
        } else {
            WakeList wakes = new WakeList();
            batch.start(null, wakes);
            wakes.wakeAll();
        }
    }

    /**
     * Passes on the turn after a batch of {@code size} callers has ended. {@code reading} is the
     * link that the calling thread is reading, or null. If the next batch uses another link, its
     * leader is woken to read that link.
     */
    void passOn(int size, @Nullable Link reading, WakeList wakes) {
        WaitingCaller latest = head.get();
        if (latest == null) {
            throw new IllegalStateException("a batch of " + sequence + " ended twice");
        }
        long now = System.nanoTime();
        endedNanos = now;
        waitNanosMax = Math.min(WAIT_NANOS_MAX, now - sentNanos);
        expectedCallers = size + latest.depth;
        if (latest != BUSY && !delayPolicy.isSuspended()) {
            latest.lead();
            if (!latest.isCancelled() || !latest.takeLead()) {
                wakes.addLast(latest.thread);
                return;
            }
        }
        delayPolicy.recordUndelayedBatch();
        CombinedBatch batch = take();
        if (batch != null) {
            batch.start(reading, wakes);
        }
    }

    /** Returns whether other callers are likely to arrive in a moment. */
    private boolean expectsMoreCallers() {
        return expectedCallers > 1 && System.nanoTime() - endedNanos < WAIT_NANOS_MAX;
    }

    /**
     * Yields instead of parking: the delay is too short for a timer, and there may be no other
     * thread to unpark this one.
     */
    @SuppressWarnings("ThreadPriorityCheck")
    private void delayForMoreCallers() {
        int expected = expectedCallers;
        if (!delayPolicy.shouldDelay(expected)) {
            return;
        }
        int before = depth();
        int seen = before;
        long start = System.nanoTime();
        long last = start;
        while (seen < expected) {
            Thread.yield();
            long now = System.nanoTime();
            int depth = depth();
            if (depth != seen) {
                seen = depth;
                last = now;
            } else if (now - last > GAP_NANOS || now - start > waitNanosMax) {
                break;
            }
        }
        delayPolicy.recordDelay(expected, before, seen);
    }

    private int depth() {
        WaitingCaller latest = head.get();
        return latest == null ? 0 : latest.depth;
    }

    /**
     * Takes all queued callers in arrival order. If there are none, releases the turn and returns
     * null.
     */
    private @Nullable CombinedBatch take() {
        sentNanos = System.nanoTime();
        while (true) {
            if (head.get() == BUSY) {
                if (head.compareAndSet(BUSY, null)) {
                    return null;
                }
                continue;
            }
            CombinedBatch batch = new CombinedBatch(this, sequence);
            WaitingCaller arrived = inArrivalOrder(head.getAndSet(BUSY));
            while (arrived != null) {
                WaitingCaller after = arrived.next;
                batch.add(arrived);
                arrived = after;
            }
            if (batch.size() > 0) {
                return batch;
            }
        }
    }

    private static @Nullable WaitingCaller inArrivalOrder(@Nullable WaitingCaller latest) {
        WaitingCaller ordered = null;
        WaitingCaller rest = latest;
        while (rest != null && rest != BUSY) {
            WaitingCaller earlier = rest.next;
            rest.next = ordered;
            ordered = rest;
            rest = earlier;
        }
        return ordered;
    }
}

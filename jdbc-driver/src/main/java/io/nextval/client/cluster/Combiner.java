package io.nextval.client.cluster;

import io.nextval.client.ClientLimits;
import io.nextval.client.Threads;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.WakeList;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends the concurrent draws of one group in rounds, so that each round fills one log entry. It
 * covers all sequences of the group, with keys or without. A lone caller bypasses it. Thread-safe.
 *
 * <p>A worker thread, which exists only while calls overlap, makes the <em>first attempt</em> of
 * each call: it queues the frames, writes them at once, and reads the replies. It never connects,
 * retries or waits for a request id. A call that needs any of that goes back to its caller, which
 * continues with the same {@link RetryingCall}, and so with the same request id. Each call has its
 * own frame and is released as soon as its reply arrives. So one that is slow, refused, cancelled
 * or moved holds up no other call of its round, and the next round for {@link #STRAGGLER_NANOS}, or
 * {@link #ROUND_NANOS} if no call of its round was answered.
 *
 * <p>Ordering needs no argument here: a call is sent after it began and returns after its reply.
 *
 * <p><b>Invariant:</b> a queued call has a worker. A caller queues before it looks at {@code
 * working} and {@code sleeper}, and the worker changes those before it looks at the queue.
 */
public final class Combiner {

    /** How long the next round waits for the first reply to the last one. */
    private static final long ROUND_NANOS = 5_000_000;

    /** How long it then waits for the other replies. */
    private static final long STRAGGLER_NANOS = 1_000_000;

    /** After this time an unanswered call returns to its caller, which then watches the node. */
    private static final long PATIENCE_NANOS = 100_000_000;

    /** A round leaves when no caller has arrived for this long, or after the longest delay. */
    private static final long GAP_NANOS = 50_000;

    private static final long DELAY_NANOS_MAX = 1_000_000;

    /** The same for the callers of a gateway, which come back over a network. */
    private static final long REMOTE_GAP_NANOS = 600_000;

    private static final long REMOTE_DELAY_NANOS_MAX = 4_000_000;
    private static final long IDLE_NANOS = 100_000_000;

    /** A request whose first attempt the worker makes. Neither method may block. */
    public interface Call {
        /** Queues the attempt on its link. Returns null if the call has gone back to its caller. */
        @Nullable Exchange send(WakeList wakes);

        /**
         * Takes back the call, with a reply or without. Returns how many callers have an answer.
         */
        int release(Exchange sent, WakeList wakes);
    }

    private record Sent(Call call, Exchange exchange) {}

    private final Queue<Call> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean working = new AtomicBoolean();
    private final AtomicBoolean bypassed = new AtomicBoolean();

    /** The callers that have arrived since the last round. Several may share a call. */
    private final AtomicInteger arrivals = new AtomicInteger();

    private final boolean remoteCallers;
    private final AtomicReference<@Nullable Thread> sleeper = new AtomicReference<>();

    /** Until then, a caller is not alone: a round is in flight, or its callers are coming back. */
    private volatile long crowdedUntilNanos = System.nanoTime();

    Combiner(boolean remoteCallers) {
        this.remoteCallers = remoteCallers;
    }

    /** Whether the caller is alone. It then sends its own request, and calls {@link #endBypass}. */
    public boolean bypass() {
        return System.nanoTime() - crowdedUntilNanos >= 0
                && !bypassed.get()
                && queue.isEmpty()
                && bypassed.compareAndSet(false, true);
    }

    public void endBypass() {
        bypassed.set(false);
    }

    /** Counts a caller, after it has joined or submitted a call. */
    public void arrived() {
        arrivals.incrementAndGet();
    }

    public void submit(Call call) {
        queue.add(call);
        if (working.get() || !working.compareAndSet(false, true)) {
            LockSupport.unpark(sleeper.get() == null ? null : sleeper.getAndSet(null));
            return;
        }
        try {
            Threads.execute("nextval-combiner", this::work);
        } catch (OutOfMemoryError noThread) {
            working.set(false); // the next call tries again, and this one times out otherwise
        }
    }

    private void work() {
        do {
            Worker worker = new Worker();
            try {
                worker.run();
            } catch (RuntimeException | Error e) {
                worker.releaseEnded(null);
                Thread.currentThread()
                        .getUncaughtExceptionHandler()
                        .uncaughtException(Thread.currentThread(), e);
            } finally {
                working.set(false);
            }
        } while (!queue.isEmpty() && working.compareAndSet(false, true));
    }

    private final class Worker {
        private final Thread thread = Thread.currentThread();
        private final WakeList wakes = new WakeList();
        private final BatchDelayPolicy delayPolicy = new BatchDelayPolicy();

        /** Oldest first. */
        private final List<Sent> inFlight = new ArrayList<>();

        private long roundNanos = System.nanoTime();
        private long nextRoundNanos = roundNanos;

        /** The callers that were answered since the last round, and those that waited meanwhile. */
        private int expected;

        void run() {
            while (!inFlight.isEmpty() || awaitCall()) {
                if (!queue.isEmpty() && System.nanoTime() - nextRoundNanos >= 0) {
                    awaitExpectedCallers();
                    sendRound();
                }
                if (!inFlight.isEmpty()) {
                    Exchange newest = inFlight.get(inFlight.size() - 1).exchange();
                    newest.link.awaitAny(
                            newest, Math.max(STRAGGLER_NANOS, nextRoundNanos - System.nanoTime()));
                    releaseEnded(newest.link);
                }
            }
        }

        /** False if the group has become idle. */
        private boolean awaitCall() {
            long end = System.nanoTime() + IDLE_NANOS;
            sleeper.set(thread);
            while (queue.isEmpty() && System.nanoTime() - end < 0) {
                boolean unused = Thread.interrupted();
                LockSupport.parkNanos(this, IDLE_NANOS);
                sleeper.set(thread);
            }
            sleeper.set(null);
            return !queue.isEmpty();
        }

        /**
         * Yields to local callers, because that delay is too short for a timer, and they may need
         * this processor.
         */
        @SuppressWarnings("ThreadPriorityCheck")
        private void awaitExpectedCallers() {
            long start = System.nanoTime();
            if (start - crowdedUntilNanos >= 0 || !delayPolicy.shouldDelay(expected)) {
                return;
            }
            int before = arrivals.get();
            int seen = before;
            long gap = remoteCallers ? REMOTE_GAP_NANOS : GAP_NANOS;
            long longest = remoteCallers ? REMOTE_DELAY_NANOS_MAX : DELAY_NANOS_MAX;
            for (long now = start, last = start;
                    seen < expected && now - last < gap && now - start < longest; ) {
                if (remoteCallers) {
                    LockSupport.parkNanos(this, GAP_NANOS);
                } else {
                    Thread.yield();
                }
                now = System.nanoTime();
                int count = arrivals.get();
                last = count == seen ? last : now;
                seen = count;
            }
            delayPolicy.recordDelay(expected, before, seen);
        }

        private void sendRound() {
            roundNanos = System.nanoTime();
            crowdedUntilNanos = roundNanos + ROUND_NANOS;
            arrivals.set(0);
            expected = 0;
            int first = inFlight.size();
            for (int i = 0; i < ClientLimits.EXCHANGES_MAX && !queue.isEmpty(); i++) {
                Call call = queue.remove();
                Exchange sent = call.send(wakes);
                if (sent != null) {
                    inFlight.add(new Sent(call, sent));
                }
            }
            for (int i = first; i < inFlight.size(); i++) {
                inFlight.get(i).exchange().link.flush();
            }
            nextRoundNanos = inFlight.size() > first ? System.nanoTime() + ROUND_NANOS : roundNanos;
            crowdedUntilNanos = nextRoundNanos;
            wakes.wakeAll();
        }

        /** The worker reads only one link, so the calls to a former leader go back too. */
        private void releaseEnded(@Nullable Link reading) {
            long now = System.nanoTime();
            int waiting = arrivals.get();
            int answered = 0;
            int kept = 0;
            for (int i = 0; i < inFlight.size(); i++) {
                Sent sent = inFlight.get(i);
                Exchange exchange = sent.exchange();
                if (exchange.isDone()
                        || exchange.link != reading
                        || exchange.waiter != thread
                        || now - exchange.sentNanos > PATIENCE_NANOS) {
                    answered += sent.call().release(exchange, wakes);
                } else {
                    inFlight.set(kept++, sent);
                }
            }
            if (kept == inFlight.size()) {
                return;
            }
            inFlight.subList(kept, inFlight.size()).clear();
            expected += answered + (expected == 0 ? waiting : 0);
            boolean complete =
                    kept == 0 || inFlight.get(kept - 1).exchange().sentNanos - roundNanos < 0;
            nextRoundNanos = now + (complete ? 0 : Math.min(STRAGGLER_NANOS, nextRoundNanos - now));
            crowdedUntilNanos = expected > 1 ? now + ROUND_NANOS : nextRoundNanos;
            wakes.wakeAll();
        }
    }
}

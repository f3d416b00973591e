package io.nextval.server.endpoint.gateway;

import io.nextval.client.BatchDelayPolicy;
import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.SequenceHandle;
import io.nextval.sql.SqlState;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;

/**
 * Combines concurrent single-value draws of many sessions. Draws from the same sequence share one
 * request and one thread, and receive their values in arrival order. Thread-safe; {@link Gateway}
 * calls {@link #add}, which never waits for a request.
 *
 * <p>While a request for a sequence is in flight, {@code queues} has an entry for the sequence, and
 * new draws join that queue. The thread that completes a request takes the queue and sends the next
 * request, until the queue is empty. So there is one thread for each active sequence, however many
 * sessions draw from it. Between requests the thread may wait briefly for more draws, as {@link
 * BatchDelayPolicy} decides.
 */
final class DrawCombiner {
    /**
     * The minimum timeout of a request, so that a draw gets an attempt even if the older draws of
     * its batch are about to time out.
     */
    private static final long TIMEOUT_NANOS_MIN = 1_000_000_000L;

    /** The length of one pause of a delay. */
    private static final long PAUSE_NANOS = 50_000;

    /** A delay ends after this many consecutive pauses in which no draw arrived. */
    private static final int IDLE_PAUSES_MAX = 20;

    /** A delay ends after this many pauses in total. */
    private static final int PAUSES_MAX = 40;

    /** Draws with keys have a queue of their own, and are pipelined by {@link KeyDraws}. */
    private record Lane(SequenceHandle sequence, boolean keys) {}

    private final Executor threads;
    private final Map<Lane, List<PendingDraw>> queues = new HashMap<>();

    DrawCombiner(Executor threads) {
        this.threads = threads;
    }

    void add(PendingDraw draw) {
        Lane lane = new Lane(draw.sequence(), draw.hasKey());
        synchronized (queues) {
            List<PendingDraw> queue = queues.get(lane);
            if (queue != null) {
                queue.add(draw);
                return;
            }
            queues.put(lane, new ArrayList<>());
        }
        try {
            threads.execute(() -> drawAll(lane, List.of(draw)));
        } catch (RejectedExecutionException e) {
            List<PendingDraw> all = new ArrayList<>(List.of(draw));
            synchronized (queues) {
                List<PendingDraw> queue = queues.remove(lane);
                if (queue != null) {
                    all.addAll(queue);
                }
            }
            fail(all, Gateway.busy());
        }
    }

    private void drawAll(Lane lane, List<PendingDraw> first) {
        List<PendingDraw> waiting = first;
        BatchDelayPolicy delayPolicy = new BatchDelayPolicy();
        while (waiting != null) {
            try {
                if (lane.keys()) {
                    KeyDraws.draw(
                            waiting.stream().filter(draw -> !draw.isOver()).toList(),
                            TIMEOUT_NANOS_MIN);
                } else {
                    draw(lane.sequence(), waiting);
                }
            } catch (RuntimeException | Error e) {
                fail(
                        waiting,
                        new ClientException(
                                SqlState.INTERNAL_ERROR, Retry.UNKNOWN, "internal error: " + e));
            }
            delayForMoreDraws(lane, waiting.size(), delayPolicy);
            synchronized (queues) {
                waiting = queues.get(lane);
                if (waiting == null || waiting.isEmpty()) {
                    queues.remove(lane);
                    waiting = null;
                } else {
                    queues.put(lane, new ArrayList<>());
                }
            }
        }
    }

    /**
     * Waits briefly for the {@code served} sessions of the last batch to draw again, if the policy
     * allows a delay.
     */
    private void delayForMoreDraws(Lane lane, int served, BatchDelayPolicy delayPolicy) {
        int before = queued(lane);
        int expected = served + before;
        if (!delayPolicy.shouldDelay(expected)) {
            return;
        }
        int seen = before;
        int idlePauses = 0;
        for (int i = 0; seen < expected && i < PAUSES_MAX; i++) {
            LockSupport.parkNanos(this, PAUSE_NANOS);
            int now = queued(lane);
            idlePauses = now == seen ? idlePauses + 1 : 0;
            seen = now;
            if (idlePauses == IDLE_PAUSES_MAX) {
                break;
            }
        }
        delayPolicy.recordDelay(expected, before, seen);
    }

    private int queued(Lane lane) {
        synchronized (queues) {
            List<PendingDraw> queue = queues.get(lane);
            return queue == null ? 0 : queue.size();
        }
    }

    private static void draw(SequenceHandle sequence, List<PendingDraw> all) {
        List<PendingDraw> waiting = new ArrayList<>(all.size());
        for (PendingDraw draw : all) {
            if (!draw.isOver()) {
                waiting.add(draw);
            }
        }
        if (waiting.size() < 2 || sequence.hasCache()) {
            waiting.forEach(DrawCombiner::drawOne);
            return;
        }
        ClientException failure = drawTogether(sequence, waiting);
        if (failure == null) {
            return;
        }
        if (failure.sqlState().equals(SqlState.SEQUENCE_EXHAUSTED)) {
            // The combined request is all or nothing, so some values may remain.
            waiting.forEach(DrawCombiner::drawOne);
            return;
        }
        boolean canRetry = failure.retry() == Retry.SAFE && waiting.get(0).leftNanos() <= 0;
        List<PendingDraw> retries = new ArrayList<>();
        for (PendingDraw draw : waiting) {
            if (canRetry && draw.leftNanos() > 0) {
                retries.add(draw);
            } else {
                draw.fail(new ClientException(failure));
            }
        }
        if (!retries.isEmpty()) {
            draw(sequence, retries);
        }
    }

    private static @Nullable ClientException drawTogether(
            SequenceHandle sequence, List<PendingDraw> waiting) {
        try {
            long nanos = Math.max(TIMEOUT_NANOS_MIN, waiting.get(0).leftNanos());
            Granted granted = sequence.next(waiting.size(), Deadline.after(nanos));
            List<Notice> notices = granted.notices();
            for (int i = 0; i < waiting.size(); i++) {
                if (waiting.get(i).complete(granted.sequenceId(), granted.value(i), notices)) {
                    notices = List.of(); // only the first session that is still waiting is warned
                }
            }
            return null;
        } catch (ClientException e) {
            return e;
        }
    }

    private static void drawOne(PendingDraw draw) {
        try {
            long nanos = Math.max(TIMEOUT_NANOS_MIN, draw.leftNanos());
            Granted granted = draw.sequence().nextOne(Deadline.after(nanos));
            draw.complete(granted.sequenceId(), granted.first(), granted.notices());
        } catch (ClientException e) {
            draw.fail(e);
        }
    }

    private static void fail(List<PendingDraw> draws, ClientException failure) {
        draws.forEach(draw -> draw.fail(new ClientException(failure)));
    }
}

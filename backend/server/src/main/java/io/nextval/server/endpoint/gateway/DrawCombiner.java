package io.nextval.server.endpoint.gateway;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.SequenceHandle;
import io.nextval.sql.SqlState;
import io.nextval.wire.Granted;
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
 * Draws single numbers for many sessions: those that ask for one sequence at the same time share a
 * request and a thread, and get their numbers in the order in which they came. Any thread; whoever
 * asks is not kept waiting.
 *
 * <p>While a request for a sequence is under way, its {@code gathering} list is in the map, and who
 * comes joins it. The thread that ends a request takes the list and sends the next, until nobody
 * has joined. So there is one thread for each sequence that is drawn from, however many ask.
 *
 * <p>Sessions that have just got a number often ask for the next at once. So that thread waits a
 * moment for as many as there were, as the driver does for its own callers: else they fall into
 * groups that wait for each other, and each costs the log an entry. Nobody waits for company who
 * was alone, and after a wait that was in vain the next rounds go without.
 */
final class DrawCombiner {
    /** Whoever came just before the time of all others was up has a try, too. */
    private static final long TRY_NANOS_MIN = 1_000_000_000L;

    /** How long is waited at a time, how often without anybody coming, and how often at all. */
    private static final long PAUSE_NANOS = 50_000;

    private static final int PAUSES_ALONE_MAX = 20;
    private static final int PAUSES_MAX = 40;
    private static final int ROUNDS_WITHOUT = 8;

    private final Executor threads;
    private final Map<SequenceHandle, List<PendingDraw>> gathering = new HashMap<>();

    DrawCombiner(Executor threads) {
        this.threads = threads;
    }

    void add(PendingDraw draw) {
        SequenceHandle sequence = draw.sequence();
        synchronized (gathering) {
            List<PendingDraw> others = gathering.get(sequence);
            if (others != null) {
                others.add(draw);
                return;
            }
            gathering.put(sequence, new ArrayList<>());
        }
        try {
            threads.execute(() -> drawAll(sequence, List.of(draw)));
        } catch (RejectedExecutionException e) {
            List<PendingDraw> all = new ArrayList<>(List.of(draw));
            synchronized (gathering) {
                List<PendingDraw> others = gathering.remove(sequence);
                if (others != null) {
                    all.addAll(others);
                }
            }
            fail(all, Gateway.busy());
        }
    }

    private void drawAll(SequenceHandle sequence, List<PendingDraw> first) {
        List<PendingDraw> waiting = first;
        int roundsWithout = 0;
        while (waiting != null) {
            try {
                draw(sequence, waiting);
            } catch (RuntimeException | Error e) {
                fail(
                        waiting,
                        new ClientException(
                                SqlState.INTERNAL_ERROR, Retry.UNKNOWN, "internal error: " + e));
            }
            if (roundsWithout > 0) {
                roundsWithout--;
            } else if (!hasCompany(sequence, waiting.size())) {
                roundsWithout = ROUNDS_WITHOUT;
            }
            synchronized (gathering) {
                waiting = gathering.get(sequence);
                if (waiting == null || waiting.isEmpty()) {
                    gathering.remove(sequence);
                    waiting = null;
                } else {
                    gathering.put(sequence, new ArrayList<>());
                }
            }
        }
    }

    /** Waits until about as many have come as there were in the last round; false if in vain. */
    private boolean hasCompany(SequenceHandle sequence, int served) {
        int before = gathered(sequence);
        int wanted = served + before;
        int seen = before;
        int alone = 0;
        for (int i = 0; wanted > 1 && seen < wanted && i < PAUSES_MAX; i++) {
            LockSupport.parkNanos(this, PAUSE_NANOS);
            int now = gathered(sequence);
            alone = now == seen ? alone + 1 : 0;
            seen = now;
            if (alone == PAUSES_ALONE_MAX) {
                break;
            }
        }
        return wanted == 1 || seen > before;
    }

    private int gathered(SequenceHandle sequence) {
        synchronized (gathering) {
            List<PendingDraw> others = gathering.get(sequence);
            return others == null ? 0 : others.size();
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
            waiting.forEach(DrawCombiner::drawOne); // it was all or none, so there may be some left
            return;
        }
        boolean inTime = failure.retry() == Retry.SAFE && waiting.get(0).leftNanos() <= 0;
        List<PendingDraw> again = new ArrayList<>();
        for (PendingDraw draw : waiting) {
            if (inTime && draw.leftNanos() > 0) {
                again.add(draw);
            } else {
                draw.fail(new ClientException(failure));
            }
        }
        if (!again.isEmpty()) {
            draw(sequence, again);
        }
    }

    private static @Nullable ClientException drawTogether(
            SequenceHandle sequence, List<PendingDraw> waiting) {
        try {
            long nanos = Math.max(TRY_NANOS_MIN, waiting.get(0).leftNanos());
            Granted granted = sequence.next(waiting.size(), Deadline.after(nanos));
            for (int i = 0; i < waiting.size(); i++) {
                waiting.get(i).complete(granted.value(i));
            }
            return null;
        } catch (ClientException e) {
            return e;
        }
    }

    private static void drawOne(PendingDraw draw) {
        try {
            long nanos = Math.max(TRY_NANOS_MIN, draw.leftNanos());
            draw.complete(draw.sequence().next(Deadline.after(nanos)));
        } catch (ClientException e) {
            draw.fail(e);
        }
    }

    private static void fail(List<PendingDraw> draws, ClientException failure) {
        draws.forEach(draw -> draw.fail(new ClientException(failure)));
    }
}

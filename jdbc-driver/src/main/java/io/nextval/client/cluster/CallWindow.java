package io.nextval.client.cluster;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.wire.Retry;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the calls that are in progress, and queues the others. A call keeps its place through all
 * its retries, so the callers that compete for request ids, links and a server's queues are bounded
 * however many there are. A queued caller stays parked. Thread-safe.
 *
 * <p>Each call belongs to a <em>lane</em>, such as the slot of its sequence, and each lane is first
 * in, first out. A lane takes a place only while it has fewer than remain free, so a sequence whose
 * calls are stuck leaves places for the others. A free place goes to the lane that has the fewest.
 *
 * <p>If the queue is longer than the callers' timeout, its oldest call is always about to time out.
 * Sending those calls would consume numbers that no caller receives. So a call that is nearly out
 * of time yields to the next one, and times out without having been sent.
 *
 * <p><b>Invariant:</b> outside the lock, no lane in {@code backlog} may take a place. A lane's
 * fields change only while it is not in {@code backlog}, because they are its sort key.
 */
public final class CallWindow {
    private static final long LAST_MOMENT_NANOS_MAX = 1_000_000_000L;

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Integer, Lane> lanes = new HashMap<>();
    private final TreeSet<Lane> backlog =
            new TreeSet<>(
                    Comparator.<Lane>comparingInt(lane -> lane.taken)
                            .thenComparingLong(lane -> lane.turn));
    private int free;
    private long turns;

    private static final class Lane {
        final Set<Place> waiting = new LinkedHashSet<>();
        int taken;
        long turn;
    }

    /** A call's place in the queue, and then in the window. Closing it gives up either. */
    public final class Place implements AutoCloseable {
        private final Integer key;
        private final int size;
        private final long lastMomentNanos;
        private final Runnable start;
        private volatile boolean admitted;
        private boolean closed;

        private Place(int key, int size, long lastMomentNanos, Runnable start) {
            this.key = key;
            this.size = size;
            this.lastMomentNanos = lastMomentNanos;
            this.start = start;
        }

        public boolean isAdmitted() {
            return admitted;
        }

        @Override
        public void close() {
            lock.lock();
            try {
                Lane lane = closed ? null : lanes.get(key);
                closed = true;
                if (lane != null) {
                    unlist(lane);
                    if (admitted) {
                        lane.taken -= size;
                        free += size;
                    } else {
                        lane.waiting.remove(this);
                    }
                    relist(key, lane);
                    admitWaiting();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    public CallWindow(int places) {
        this.free = places;
    }

    /**
     * Queues a call without blocking. When it gets its place, any thread runs {@code start}, which
     * must not block or use this window.
     */
    public Place enter(int lane, Deadline deadline, Runnable start) {
        return enter(new Place(lane, 1, lastMoment(deadline), start));
    }

    /** As {@link #enter(int, Deadline, Runnable)}, for a request that callers share. */
    public Place enter(int lane, Runnable start) {
        return enter(new Place(lane, 1, System.nanoTime() + Long.MAX_VALUE / 2, start));
    }

    private Place enter(Place place) {
        lock.lock();
        try {
            Lane lane = lanes.computeIfAbsent(place.key, key -> new Lane());
            if (!lane.waiting.isEmpty()) {
                lane.waiting.add(place);
            } else if (lane.taken < free) {
                admit(lane, place);
            } else {
                lane.waiting.add(place);
                relist(place.key, lane);
            }
            return place;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for a place for {@code size} requests. A batch may exceed the limit by its size.
     *
     * @throws ClientException NV001 if the deadline passes first
     */
    public Place await(int lane, int size, Deadline deadline) throws ClientException {
        Thread caller = Thread.currentThread();
        Runnable wake =
                () -> LockSupport.unpark(caller.equals(Thread.currentThread()) ? null : caller);
        Place place = enter(new Place(lane, size, lastMoment(deadline), wake));
        if (!deadline.await(this, place::isAdmitted)) {
            place.close();
            throw timedOut(deadline);
        }
        return place;
    }

    /** Returns the error of a call that was never sent. It has {@link Retry#SAFE}. */
    public static ClientException timedOut(Deadline deadline) {
        return ClientException.noAnswer(
                deadline,
                "the call was queued behind earlier calls of this JVM",
                ClientException.NOTHING_DONE);
    }

    private static long lastMoment(Deadline deadline) {
        return deadline.nanos() - Math.min(deadline.timeoutNanos() / 4, LAST_MOMENT_NANOS_MAX);
    }

    private void admitWaiting() {
        while (!backlog.isEmpty() && backlog.first().taken < free) {
            Lane lane = backlog.first();
            unlist(lane);
            Place place = lane.waiting.iterator().next();
            lane.waiting.remove(place);
            if (lane.waiting.isEmpty() || System.nanoTime() - place.lastMomentNanos < 0) {
                admit(lane, place);
            }
            relist(place.key, lane);
        }
    }

    private void admit(Lane lane, Place place) {
        lane.taken += place.size;
        free -= place.size;
        place.admitted = true;
        place.start.run();
    }

    private void unlist(Lane lane) {
        if (!lane.waiting.isEmpty()) {
            backlog.remove(lane);
        }
    }

    private void relist(Integer key, Lane lane) {
        if (!lane.waiting.isEmpty()) {
            lane.turn = turns++;
            backlog.add(lane);
        } else if (lane.taken == 0) {
            lanes.remove(key);
        }
    }
}

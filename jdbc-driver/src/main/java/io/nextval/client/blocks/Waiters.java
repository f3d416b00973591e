package io.nextval.client.blocks;

import io.nextval.client.Deadline;
import io.nextval.client.connection.WakeList;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * The callers that wait for a reservation of a {@link BlockCache}, whose lock guards them. Each
 * client's callers get their values in arrival order.
 *
 * <p><b>Invariant:</b> the first waiter of each client is woken whenever a reservation ends, and
 * when it becomes the first. It makes the next reservation, or watches that of another client. The
 * others stay parked until they have an outcome.
 */
final class Waiters {
    static final class Waiter {
        final BlockTaker taker;
        final long count;
        final Deadline deadline;

        /** The number of reservations that had begun when the caller arrived. */
        final long arrived;

        volatile @Nullable Granted granted;
        volatile boolean woken;
        private final Thread thread = Thread.currentThread();

        Waiter(BlockTaker taker, long count, Deadline deadline, long arrived) {
            this.taker = taker;
            this.count = count;
            this.deadline = deadline;
            this.arrived = arrived;
        }

        private void wake() {
            woken = true;
            LockSupport.unpark(thread);
        }
    }

    private final Map<BlockTaker, Set<Waiter>> queues = new HashMap<>();

    int size() {
        return queues.values().stream().mapToInt(Set::size).sum();
    }

    boolean has(BlockTaker taker) {
        return queues.containsKey(taker);
    }

    /** Queues the waiter, unless it is queued. Returns whether it is its client's first. */
    boolean add(Waiter waiter) {
        Set<Waiter> queue = queues.computeIfAbsent(waiter.taker, key -> new LinkedHashSet<>());
        queue.add(waiter);
        return queue.iterator().next() == waiter;
    }

    void remove(Waiter waiter) {
        Set<Waiter> queue = queues.get(waiter.taker);
        boolean first = queue != null && queue.iterator().next() == waiter;
        if (queue == null || !queue.remove(waiter)) {
            return;
        }
        if (queue.isEmpty()) {
            queues.remove(waiter.taker);
        } else if (first) {
            queue.iterator().next().wake();
        }
    }

    /**
     * Removes each client's waiters, up to the first that gets no outcome. Returns the threads to
     * wake, that one included.
     */
    WakeList serve(Predicate<Waiter> getsOutcome) {
        WakeList wakes = new WakeList();
        queues.forEach(
                (taker, queue) -> {
                    boolean served = true;
                    for (Iterator<Waiter> each = queue.iterator(); served && each.hasNext(); ) {
                        Waiter waiter = each.next();
                        served = getsOutcome.test(waiter);
                        if (served) {
                            each.remove();
                        }
                        waiter.woken = true;
                        wakes.add(waiter.thread);
                    }
                });
        queues.values().removeIf(Set::isEmpty);
        return wakes;
    }
}

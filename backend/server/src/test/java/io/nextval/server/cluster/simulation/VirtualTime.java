package io.nextval.server.cluster.simulation;

import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/**
 * The simulation's clock and its only thread: events run one at a time, in the order of their time.
 * An event that blocks, as a coordinator does, runs the later events from within its wait.
 */
final class VirtualTime {
    static final long MILLIS = 1_000_000;
    static final long SECONDS = 1_000 * MILLIS;

    private record Event(long nanos, long order, Runnable task) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return nanos != other.nanos
                    ? Long.compare(nanos, other.nanos)
                    : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long nowNanos;
    private long scheduled;

    long nanos() {
        return nowNanos;
    }

    void after(long delayNanos, Runnable task) {
        events.add(new Event(nowNanos + delayNanos, scheduled++, task));
    }

    void run(long nanos) {
        var unused = runUntil(() -> false, nanos);
    }

    /** Runs events until the condition holds, and returns false if the limit comes first. */
    boolean runUntil(BooleanSupplier condition, long limitNanos) {
        long end = nowNanos + limitNanos;
        while (!condition.getAsBoolean()) {
            if (events.isEmpty() || events.peek().nanos() > end) {
                nowNanos = Math.max(nowNanos, end);
                return false;
            }
            Event next = events.remove();
            nowNanos = next.nanos();
            next.task().run();
        }
        return true;
    }
}

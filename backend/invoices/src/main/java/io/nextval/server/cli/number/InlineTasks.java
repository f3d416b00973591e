package io.nextval.server.cli.number;

import io.nextval.numbering.Scheduler;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Runs the tasks of a numberer on the caller's thread, so that the caller knows when none is under
 * way. Not thread-safe.
 */
final class InlineTasks {
    private static final Comparator<Entry> ORDER =
            Comparator.comparing((Entry entry) -> !entry.isUrgent)
                    .thenComparingLong(entry -> entry.dueNanos);

    private final long originNanos = System.nanoTime();
    private final List<Entry> entries = new ArrayList<>();

    private final class Entry implements Scheduler.Task {
        final LongSupplier step;
        final boolean isUrgent;
        long dueNanos = Scheduler.NEVER;

        Entry(LongSupplier step, boolean isUrgent) {
            this.step = step;
            this.isUrgent = isUrgent;
        }

        @Override
        public void runWithin(long nanos) {
            dueNanos = Math.min(dueNanos, now() + nanos);
        }
    }

    /**
     * Returns a scheduler for some of the tasks.
     *
     * @param isUrgent whether its due tasks run before the others
     */
    Scheduler scheduler(boolean isUrgent) {
        return new Scheduler() {
            @Override
            public long nanoTime() {
                return now();
            }

            @Override
            public Task task(LongSupplier step) {
                Entry entry = new Entry(step, isUrgent);
                entries.add(entry);
                return entry;
            }
        };
    }

    long now() {
        return System.nanoTime() - originNanos;
    }

    /** Runs due tasks for about this time, and returns the nanoseconds until the next is due. */
    long runDue(long nanos) {
        long end = now() + nanos;
        for (long now = now(); now < end; now = now()) {
            long time = now;
            Entry next =
                    entries.stream().filter(each -> each.dueNanos <= time).min(ORDER).orElse(null);
            if (next == null) {
                break;
            }
            next.dueNanos = Scheduler.NEVER;
            next.runWithin(next.step.getAsLong());
        }
        long due = entries.stream().mapToLong(each -> each.dueNanos).min().orElse(Scheduler.NEVER);
        return Math.max(0, due - now());
    }
}

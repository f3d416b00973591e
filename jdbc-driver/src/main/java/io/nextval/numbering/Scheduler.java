package io.nextval.numbering;

import java.util.function.LongSupplier;

/** The clock, and the threads on which tasks run. Thread-safe. */
public interface Scheduler {
    /** A delay that no application outlives, and that cannot overflow. */
    long NEVER = Long.MAX_VALUE / 4;

    /** A step that runs repeatedly, but never twice at the same time. */
    interface Task {
        /** Makes the step begin once more, after this delay or earlier. */
        void runWithin(long nanos);
    }

    /** As {@link System#nanoTime}. */
    long nanoTime();

    /**
     * Creates a task, which waits for its first {@link Task#runWithin}.
     *
     * @param step returns the nanoseconds until its next run
     */
    Task task(LongSupplier step);
}

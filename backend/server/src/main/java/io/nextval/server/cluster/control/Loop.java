package io.nextval.server.cluster.control;

/** The thread of a {@link Controller}, and its clock. */
public interface Loop {
    /** A monotonic time. */
    long nanos();

    /** Runs a task on the thread after a delay. Thread-safe; does nothing once the node closes. */
    void after(long delayNanos, Runnable task);
}

package io.nextval.client.sequences;

import org.jspecify.annotations.Nullable;

/**
 * Tells the code around a {@code SELECT nextval} with which increment its value was drawn, without
 * a round trip. It serves code that cannot reach the statement, because a framework runs it. A
 * probe belongs to the thread that has opened it.
 */
public final class IncrementProbe implements AutoCloseable {
    private static final ThreadLocal<@Nullable IncrementProbe> OPEN = new ThreadLocal<>();

    /**
     * Spares draws the thread-local. A thread with a probe has set it, so it need not be volatile.
     */
    private static boolean used;

    private long increment;

    private IncrementProbe() {}

    /** Observes this thread's draws until the probe is closed. */
    public static IncrementProbe open() {
        IncrementProbe probe = new IncrementProbe();
        used = true;
        OPEN.set(probe);
        return probe;
    }

    /** Reports a draw of one value to this thread's probe, if it has one. */
    public static void report(long increment) {
        IncrementProbe probe = used ? OPEN.get() : null;
        if (probe != null) {
            probe.increment = increment;
        }
    }

    /** Returns the increment of the last draw; 0 if the thread has not drawn from a cluster. */
    public long increment() {
        return increment;
    }

    @Override
    public void close() {
        OPEN.remove();
    }
}

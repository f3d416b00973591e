package io.nextval.server.query.value;

import io.nextval.sql.error.SqlState;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.LongSupplier;

/**
 * The deadline for planning one query. Not thread-safe. Calcite cannot be interrupted, so the
 * callbacks that it invokes check this deadline.
 */
public final class PlanDeadline {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final long millis;
    private final LongSupplier nanoTime;
    private final long endNanos;

    public PlanDeadline(long millis, LongSupplier nanoTime) {
        this.millis = millis;
        this.nanoTime = nanoTime;
        this.endNanos = nanoTime.getAsLong() + millis * 1_000_000;
    }

    /**
     * The clock for planning: the processor time of this thread, if the JVM measures it. A query is
     * not too complex because the machine is busy, or the node was paused.
     */
    public static long processorNanos() {
        long used =
                THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : -1;
        return used < 0 ? System.nanoTime() : used;
    }

    /**
     * Does nothing while there is time.
     *
     * @throws QueryException 54001 after that, 57P03 if the thread was interrupted
     */
    public void check() {
        if (nanoTime.getAsLong() - endNanos > 0) {
            throw new QueryException(
                    SqlState.TOO_COMPLEX,
                    "planning the query takes longer than " + millis + " ms",
                    "read fewer tables, columns or expressions at once");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw QueryException.shuttingDown();
        }
    }
}

package io.nextval.testkit;

import java.util.concurrent.TimeUnit;

/**
 * The pauses of a test's callers. They call at full speed while the test waits for their answers,
 * and for a while afterwards, when it injects its fault. During a longer wait they slow down, which
 * leaves the processors to the nodes and to other tests. Thread-safe.
 */
public final class Pace {
    private static final long SHORT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(3);
    private static final long FULL_SPEED_NANOS = TimeUnit.SECONDS.toNanos(Size.of(1, 2));

    /**
     * A call costs a new cluster up to 30 ms of processor time, because its code is interpreted.
     */
    private static final int SLOW_CALLS_PER_SECOND = Size.of(20, 100);

    /** A node takes several times as long to start beside busy callers. */
    private static final long PAUSE_DURING_START_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final long longPauseNanos;
    private volatile boolean awaited;
    private volatile long fullSpeedSince = System.nanoTime();

    public Pace(int callers) {
        longPauseNanos = TimeUnit.SECONDS.toNanos(callers) / SLOW_CALLS_PER_SECOND;
    }

    /** Runs a wait for the callers' answers. Called by the test's thread. */
    public void atFullSpeed(Runnable wait) {
        awaited = true;
        try {
            wait.run();
        } finally {
            fullSpeedSince = System.nanoTime();
            awaited = false;
        }
    }

    /** How long a caller pauses before its next call. */
    public long pauseNanos() {
        if (TestCluster.awaitsAStart()) {
            return Math.max(PAUSE_DURING_START_NANOS, longPauseNanos);
        }
        return awaited || System.nanoTime() - fullSpeedSince < FULL_SPEED_NANOS
                ? SHORT_PAUSE_NANOS
                : longPauseNanos;
    }
}

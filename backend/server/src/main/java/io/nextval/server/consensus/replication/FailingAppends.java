package io.nextval.server.consensus.replication;

import java.util.concurrent.TimeUnit;

/**
 * Distinguishes a permanent failure of a follower's appends from a transient one. Ratis keeps
 * running when it rejects every entry, so the node would look alive and never catch up. One
 * instance per group; thread-safe.
 */
final class FailingAppends {
    static final long SECONDS_MAX = 10;

    private static final int FAILURES_MIN = 10;

    /** The leader retries at once, so failures further apart than this are unrelated. */
    private static final long GAP_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private volatile int failures;
    private long firstNanos;
    private long lastNanos;

    void succeeded() {
        if (failures != 0) {
            synchronized (this) {
                failures = 0;
            }
        }
    }

    /** Counts a failure, and returns whether every append has failed for too long. */
    synchronized boolean failed(long nowNanos) {
        int before = nowNanos - lastNanos > GAP_NANOS_MAX ? 0 : failures;
        if (before == 0) {
            firstNanos = nowNanos;
        }
        lastNanos = nowNanos;
        failures = before + 1;
        return failures >= FAILURES_MIN
                && nowNanos - firstNanos >= TimeUnit.SECONDS.toNanos(SECONDS_MAX);
    }
}

package io.nextval.client.reserve;

import io.nextval.client.IdWait;
import io.nextval.client.LogText;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Tracks the outages of one Raft group as its reserves see them, and logs each in a few lines.
 * Thread-safe.
 */
final class OutageLog {
    private static final Logger LOG = Logger.getLogger("io.nextval.reserve");

    /** How many reserves that run low are named in one outage. */
    private static final int LOW_MAX = 3;

    private final Set<Object> low = new HashSet<>();
    private final Set<String> refusals = new HashSet<>();
    private volatile boolean failing;
    private volatile boolean reported;
    private long sinceNanos;
    private long failedNanos;

    /**
     * Notes that a draw, which began at {@code begunNanos}, has got no answer.
     *
     * @param level the text that says how long the reserve will last
     */
    synchronized void failed(long begunNanos, long now, String reason, String level) {
        if (!isFailing(begunNanos)) {
            sinceNanos = begunNanos;
        }
        failing = true;
        failedNanos = now;
        if (!reported && now - sinceNanos >= IdReserve.FAILOVER_NANOS) {
            reported = true;
            write(
                    Level.WARNING,
                    "the Nextval cluster is unavailable, and %s. The last error: %s"
                            .formatted(level, reason));
        }
    }

    /** Logs the first refusal of a refill with each SQLSTATE. */
    synchronized void refused(String sqlState, String reason, String level) {
        if (refusals.add(sqlState)) {
            write(
                    Level.WARNING,
                    "the Nextval cluster refuses a refill, and %s. The error: %s"
                            .formatted(level, reason));
        }
    }

    /** Notes that a reserve draws again, so that the next refusal is logged too. */
    synchronized void forgetRefusals() {
        refusals.clear();
    }

    /** Returns whether an outage has been logged, and has not ended. */
    boolean isReported() {
        return reported;
    }

    synchronized void runsLow(Object reserve, Supplier<String> level) {
        if (reported && low.size() < LOW_MAX && low.add(reserve)) {
            write(
                    Level.WARNING,
                    "the Nextval cluster is still unavailable, and ids run low; " + level.get());
        }
    }

    synchronized void answered(long now) {
        if (reported) {
            write(
                    Level.INFO,
                    "the Nextval cluster is back after %d s, and refills the reserves"
                            .formatted((now - sinceNanos) / 1_000_000_000));
        }
        failing = false;
        reported = false;
        low.clear();
    }

    /** Tells this thread's {@link IdWait} since when draws have been failing, if they are. */
    synchronized void tellWaiter(long now) {
        if (isFailing(now)) {
            IdWait.silentSince(sinceNanos);
        }
    }

    /** Keeps a background thread from repeating a draw that fails at once. */
    void pauseIfFailing() {
        if (failing) {
            LockSupport.parkNanos(Stock.PACE_NANOS);
        }
    }

    /** Whether a draw has failed recently. An older failure is no evidence of an outage. */
    private boolean isFailing(long nanos) {
        return failing && nanos - failedNanos < 2 * IdReserve.FAILOVER_NANOS;
    }

    static void write(Level level, String message) {
        LOG.log(level, LogText.oneLine(message));
    }
}

package io.nextval.numbering.numberer;

import io.nextval.numbering.Scheduler;

import java.util.concurrent.TimeUnit;

/**
 * Says when a table is searched between two intervals. Thread-safe.
 *
 * <p>A search is <em>wanted</em> if a reported row waits for one. The searches <em>follow</em> the
 * table once a regular one has found a row that nothing reported. The pause between them is half
 * the time since the last new row, and after a second without one, they stop following. Before both
 * kinds, the pause is at least a multiple of a search's duration, which bounds the load on a slow
 * table.
 */
final class SearchPace {
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** These searches take at most a fifth of one connection's time. */
    private static final int PAUSE_PER_DURATION = 4;

    private final Scheduler clock;
    private boolean isWanted;
    private boolean isFollowing;
    private boolean wasBehind;
    private long arrivalNanos;
    private long lastDurationNanos;
    private long beganNanos;
    private long wantedNanos;
    private long followNanos;

    SearchPace(Scheduler clock) {
        this.clock = clock;
        this.wantedNanos = clock.nanoTime();
    }

    synchronized void want() {
        isWanted = true;
    }

    /**
     * Leaves the following to another instance once that was ahead twice in a row. After a single
     * time, two instances might leave it to each other.
     *
     * @param lead see {@link NumberingPass.Result}
     */
    synchronized void passEnded(int lead) {
        if (lead != 0) {
            isFollowing &= !(wasBehind && lead < 0);
            wasBehind = lead < 0;
        }
    }

    /** Call it before the query of each search. */
    synchronized void began() {
        isWanted = false;
        beganNanos = clock.nanoTime();
    }

    /**
     * @param hasUnreported whether the search has found a new row that nothing had reported
     * @param mayFollow whether such a row makes the searches follow the table
     */
    synchronized void ended(boolean hasUnreported, boolean mayFollow) {
        long now = clock.nanoTime();
        arrivalNanos = hasUnreported ? now : arrivalNanos;
        long idle = now - arrivalNanos;
        isFollowing = (isFollowing || (hasUnreported && mayFollow)) && idle < IDLE_NANOS_MAX;
        long duration = Math.min(now - beganNanos, lastDurationNanos); // one slow search is chance
        lastDurationNanos = now - beganNanos;
        wantedNanos = now + PAUSE_PER_DURATION * duration;
        followNanos =
                now + Math.max(Math.max(PAUSE_NANOS_MIN, idle / 2), PAUSE_PER_DURATION * duration);
    }

    /** Allows no search for this time. */
    synchronized void failed(long retryNanos) {
        isFollowing = false;
        wantedNanos = clock.nanoTime() + retryNanos;
    }

    /**
     * The nanoseconds until the next search.
     *
     * @param isHealthy false during an outage, in which following would only lengthen the list
     */
    synchronized long delay(boolean isHealthy) {
        long now = clock.nanoTime();
        long wanted = isWanted ? wantedNanos - now : Scheduler.NEVER;
        long following = isFollowing && isHealthy ? followNanos - now : Scheduler.NEVER;
        return Math.max(0, Math.min(wanted, following));
    }
}

package io.nextval.client.reserve;

import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * The values of a reserve, their recent use, and the decision how many more to draw. It reads no
 * clock. Not thread-safe.
 *
 * <p>The target is the number of values that were taken within the window, less two: an optimizer
 * may have used only one id of the last value, and Hibernate's {@code pooled} takes only one from a
 * sequence's first. The stock never grows beyond the target and the rest of one allocation, so a
 * JVM that exits loses no more ids than it has used, plus one allocation.
 */
final class Stock {
    /**
     * While half of the target is left, one refill follows another after this time at the earliest.
     */
    static final long PACE_NANOS = 1_000_000_000L;

    private static final int PERIODS = 60;

    private final Deque<Granted> runs = new ArrayDeque<>();
    private final long periodNanos;

    /** The values taken in the current period and in the earlier ones of the window, as a ring. */
    private final long[] taken = new long[PERIODS + 1];

    private int period;
    private long periodEndNanos;
    private long sinceNanos;
    private long used;
    private long takenOfFirstRun;
    private long size;

    Stock(long windowNanos, long now) {
        this.periodNanos = Math.max(1, windowNanos / PERIODS);
        forgetUse(now);
    }

    long size() {
        return size;
    }

    /**
     * Returns the next value, with the notices of its run if it is the first; null if none is left.
     */
    @Nullable Granted take(long now) {
        Granted run = runs.peek();
        if (run == null) {
            expire(now);
            return null;
        }
        long index = takenOfFirstRun++;
        if (takenOfFirstRun == run.count()) {
            runs.remove();
            takenOfFirstRun = 0;
        }
        size--;
        countUse(1, now);
        return new Granted(
                run.sequenceId(),
                run.value(index),
                1,
                run.increment(),
                null,
                index == 0 ? run.notices() : List.of());
    }

    void countUse(long count, long now) {
        expire(now);
        taken[period] += count;
        used += count;
    }

    /**
     * Appends a run. If that does not continue the earlier ones, the sequence was replaced, altered
     * or moved back, so they are dropped.
     *
     * @return how many values were dropped
     */
    long add(Granted run) {
        Granted last = runs.peekLast();
        long dropped = last == null || continues(last, run) ? 0 : clear();
        runs.add(run);
        size += run.count();
        return dropped;
    }

    private static boolean continues(Granted last, Granted next) {
        return last.sequenceId() == next.sequenceId()
                && last.increment() == next.increment()
                && Long.compare(next.first(), last.value(last.count() - 1))
                        == Long.signum(next.increment());
    }

    /** Drops all values, and returns their number. */
    long clear() {
        long dropped = size;
        runs.clear();
        takenOfFirstRun = 0;
        size = 0;
        return dropped;
    }

    void forgetUse(long now) {
        Arrays.fill(taken, 0);
        used = 0;
        sinceNanos = now;
        periodEndNanos = now + periodNanos;
    }

    /**
     * Returns whether to refill now, given the most values to hold and the time since the last
     * refill.
     */
    boolean isDue(long most, long sinceRefillNanos) {
        long target = target(most);
        return size < target && (sinceRefillNanos >= PACE_NANOS || size <= target / 2);
    }

    /** Returns how many values a refill draws; at least one. */
    long missing(long most, int allocation) {
        long full = Math.min(target(most) + allocation - 1, most);
        return size == 0 ? Math.max(full, allocation) : Math.max(1, full - size);
    }

    /** Returns how long the values last at the rate of the window; infinity if none was used. */
    double seconds(long now) {
        expire(now);
        double observed = Math.min(Math.max(now - sinceNanos, PACE_NANOS), periodNanos * PERIODS);
        return used == 0 ? Double.POSITIVE_INFINITY : size * (observed / 1e9) / used;
    }

    private long target(long most) {
        return Math.min(Math.max(0, used - 2), most);
    }

    private void expire(long now) {
        if (now - periodEndNanos >= periodNanos * taken.length) {
            forgetUse(now);
        }
        while (now - periodEndNanos >= 0) {
            period = (period + 1) % taken.length;
            used -= taken[period];
            taken[period] = 0;
            periodEndNanos += periodNanos;
        }
    }
}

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
 * <p>The target is the number of values that were taken within the window, and at least one, so
 * that a quiet table is protected too. A refill draws no further than the target and the rest of
 * one allocation. When the use falls, the stock may be up to twice as large before it drops the
 * surplus, because a steady use would otherwise lose values whenever a period leaves the window.
 */
final class Stock {
    /**
     * While half of the target is left, one refill follows another after this time at the earliest.
     */
    static final long PACE_NANOS = 1_000_000_000L;

    private static final int PERIODS = 60;

    private final Deque<Granted> runs = new ArrayDeque<>();
    private final long periodNanos;
    private final long sinceNanos;

    /** The values taken in the current period and in the earlier ones of the window, as a ring. */
    private final long[] taken = new long[PERIODS + 1];

    private int period;
    private long periodEndNanos;
    private long used;
    private long takenOfFirstRun;
    private long size;

    /**
     * @param sinceNanos the start of the time over which {@link #seconds} averages the use
     */
    Stock(long windowNanos, long sinceNanos) {
        this.periodNanos = Math.max(1, windowNanos / PERIODS);
        this.sinceNanos = sinceNanos;
        forgetUse(sinceNanos);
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

    /** Returns false if the run shows that the sequence was replaced, altered or moved back. */
    boolean isContinuedBy(Granted next) {
        Granted last = runs.peekLast();
        return last == null
                || (last.sequenceId() == next.sequenceId()
                        && last.increment() == next.increment()
                        && Long.compare(next.first(), last.value(last.count() - 1))
                                == Long.signum(next.increment()));
    }

    void add(Granted run) {
        runs.add(run);
        size += run.count();
    }

    /** Drops the oldest values if the use has fallen, so that ids catch up with other JVMs'. */
    void dropSurplus(int allocation, long now) {
        expire(now);
        long wanted = Math.max(1, used) + allocation;
        long surplus = size > 2 * wanted ? size - wanted : 0;
        size -= surplus;
        takenOfFirstRun += surplus;
        while (surplus > 0 && takenOfFirstRun >= runs.element().count()) {
            takenOfFirstRun -= runs.remove().count();
        }
    }

    /**
     * Drops all values, and returns their number. It also forgets their use, because each discard
     * would otherwise cost a reserve of the full size.
     */
    long discard(long now) {
        long dropped = size;
        runs.clear();
        takenOfFirstRun = 0;
        size = 0;
        forgetUse(now);
        return dropped;
    }

    private void forgetUse(long now) {
        Arrays.fill(taken, 0);
        used = 0;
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
        long full = Math.max(allocation, Math.min(target(most) + allocation - 1, most));
        return Math.max(1, full - size);
    }

    /** Returns whether no more than a quarter of the target is left. */
    boolean isLow(long most) {
        return most > 0 && size <= target(most) / 4;
    }

    /** Returns how long the values last at the rate of the window; infinity if none was used. */
    double seconds(long now) {
        expire(now);
        double observed = Math.min(Math.max(now - sinceNanos, PACE_NANOS), periodNanos * PERIODS);
        return used == 0 ? Double.POSITIVE_INFINITY : size * (observed / 1e9) / used;
    }

    private long target(long most) {
        return Math.min(Math.max(1, used), most);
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

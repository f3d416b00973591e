package io.nextval.client;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides which threads may keep waiting for ids. It reads no clock. Not thread-safe.
 *
 * <p>Any number of threads may wait until their sequence is <em>down</em>, which means that the
 * sequence, its group or the whole cluster has not answered for 20 seconds. Then only the three
 * threads that have waited longest keep waiting.
 *
 * <p>Only a draw can show that a sequence is available again, so each further thread may wait for
 * one second, as a <em>trial</em>. A trial holds a database connection too. After one has failed,
 * at most two therefore run at a time, and only in groups for which no other thread waits. The
 * groups take turns.
 */
final class WaitLimit<W extends WaitLimit.Waiter> {
    /** Longer than a node's restart, and shorter than HikariCP's wait for a connection. */
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

    static final int THREADS_MAX = 3;
    static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int TRIALS_MAX = 2;

    /** How long a group must wait after a failed trial. In this time, 20 groups can take turns. */
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The key for the silence of the whole cluster, which ends when any group answers. */
    private static final Object ALL = new Object();

    /** A thread that is blocked in a call to the cluster. */
    interface Waiter {
        /** Identifies the sequence, by {@code equals}. */
        Object sequence();

        /** Identifies the Raft group that must answer, or the cluster if any node can answer. */
        Object group();

        long blockedNanos();

        /** Counts this thread, and those that wait for a lock that it holds. */
        int threads();
    }

    /** A period without an answer. It is forgotten once no thread has waited for 20 seconds. */
    private static final class Silence {
        long sinceNanos;
        long waitedNanos;
        @Nullable Long trialFailedNanos;

        /** For a sequence, the group that its last waiter has needed. */
        @Nullable Object group;

        Silence(long now) {
            sinceNanos = now;
        }
    }

    private final Set<W> waiters = new LinkedHashSet<>();
    private final Map<Object, Silence> silences = new HashMap<>();

    /** When a wait for a sequence that is down last outlasted a trial; null after an answer. */
    private @Nullable Long trialFailedNanos;

    /** Adds a waiter, and returns whether it may wait. */
    boolean add(W waiter, long now) {
        forget(now);
        waiters.add(waiter);
        waits(waiter, now);
        return !isDown(waiter, now) || !surplus(now).contains(waiter);
    }

    void remove(W waiter) {
        waiters.remove(waiter);
    }

    /** Notes that calls in the background have failed from this time until now. */
    void silentSince(W waiter, long sinceNanos, long now) {
        forget(now);
        Silence silence = silence(waiter.group(), now);
        if (sinceNanos - silence.sinceNanos < 0) {
            silence.sinceNanos = sinceNanos;
        }
    }

    /** Notes that the waiter's group has answered, and returns whether it was down. */
    boolean groupAnswered(W waiter, long now) {
        Object group = waiter.group();
        boolean wasDown = isTooLong(group, now) || isTooLong(ALL, now);
        if (wasDown) {
            trialFailedNanos = null;
            silences.values().removeIf(each -> group.equals(each.group));
        }
        silences.remove(group);
        silences.remove(ALL);
        return wasDown;
    }

    /** Notes that the waiter has got its id, and returns whether its sequence was down. */
    boolean answered(W waiter, long now) {
        boolean wasDown = isDown(waiter, now);
        groupAnswered(waiter, now);
        silences.remove(waiter.sequence());
        return wasDown;
    }

    /** Returns the waiters that must fail now. Call it several times a second while any wait. */
    List<W> surplus(long now) {
        for (W waiter : waiters) {
            waits(waiter, now);
            if (hasHadTrial(waiter, now) && isDown(waiter, now)) {
                trialFailedNanos = now;
                silence(waiter.group(), now).trialFailedNanos = now;
            }
        }

        List<W> surplus = new ArrayList<>();
        Set<Object> awaited = new HashSet<>();
        int trials = 0;
        int places = THREADS_MAX;
        for (W waiter : waiters) {
            if (!isDown(waiter, now)) {
                continue;
            }
            int threads = waiter.threads();
            boolean alone = awaited.add(waiter.group()) && threads == 1;
            if (threads <= places) {
                places -= threads;
            } else if (hasHadTrial(waiter, now)) {
                surplus.add(waiter);
            } else if (hasTrialJustFailed(now)
                    && !(alone && hasTurn(waiter.group(), now) && trials++ < TRIALS_MAX)) {
                surplus.add(waiter);
            }
        }
        return surplus;
    }

    /** Returns whether one more thread may queue at a lock that a waiter for the sequence holds. */
    boolean admitsAnother(Object sequence, long now) {
        return !hasTrialJustFailed(now)
                || waiters.stream()
                        .noneMatch(each -> each.sequence().equals(sequence) && isDown(each, now))
                || threadsInOutage(now) < THREADS_MAX;
    }

    /** Counts the threads whose sequences are down. */
    int threadsInOutage(long now) {
        int threads = 0;
        for (W waiter : waiters) {
            threads += isDown(waiter, now) ? waiter.threads() : 0;
        }
        return threads;
    }

    boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /** Returns whether no thread waits, and every silence has ended or is forgotten. */
    boolean isIdle(long now) {
        forget(now);
        return waiters.isEmpty() && silences.isEmpty();
    }

    private void forget(long now) {
        silences.values().removeIf(each -> now - each.waitedNanos > SILENCE_NANOS);
    }

    private void waits(W waiter, long now) {
        silence(waiter.sequence(), now).group = waiter.group();
        silence(waiter.group(), now);
        silence(ALL, now);
    }

    private Silence silence(Object key, long now) {
        Silence silence = silences.computeIfAbsent(key, unseen -> new Silence(now));
        silence.waitedNanos = now;
        return silence;
    }

    private boolean hasTurn(Object group, long now) {
        Long failedNanos = silence(group, now).trialFailedNanos;
        return failedNanos == null || now - failedNanos >= TURN_NANOS;
    }

    private boolean isDown(W waiter, long now) {
        return isTooLong(waiter.sequence(), now)
                || isTooLong(waiter.group(), now)
                || isTooLong(ALL, now);
    }

    private boolean isTooLong(Object key, long now) {
        Silence silence = silences.get(key);
        return silence != null && now - silence.sinceNanos >= SILENCE_NANOS;
    }

    private static boolean hasHadTrial(Waiter waiter, long now) {
        return now - waiter.blockedNanos() >= TRIAL_NANOS;
    }

    private boolean hasTrialJustFailed(long now) {
        return trialFailedNanos != null && now - trialFailedNanos < 2 * TRIAL_NANOS;
    }
}

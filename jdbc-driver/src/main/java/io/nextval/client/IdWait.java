package io.nextval.client;

import static java.util.Objects.requireNonNull;

import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.logging.Logger;

/**
 * Tracks one thread while it waits for an id. The thread probably holds a connection of the
 * application's pool, so during an outage the JVM's {@link WaitLimit} lets only a few threads wait.
 * Each wait is stored in a thread-local.
 *
 * <p>The wait covers all calls that the id needs. It begins when the first of their {@linkplain
 * Deadline#ofCaller deadlines} is about to block, so the time before that, such as a wait for the
 * application's pool, does not count. All timeouts count from that moment. If the limit refuses the
 * wait, its deadline is cancelled.
 */
public final class IdWait implements WaitLimit.Waiter {
    private static final String REFUSAL =
            "the Nextval cluster is unavailable, and other threads are already waiting for it, so this one fails at once to free its database connection";

    private static final Logger LOG = Logger.getLogger("io.nextval.reserve");
    private static final ThreadLocal<@Nullable IdWait> CURRENT = new ThreadLocal<>();

    /** Guards the next three fields, and the deadline and the group of each wait. */
    private static final ReentrantLock LOCK = new ReentrantLock();

    private static final WaitLimit<IdWait> LIMIT = new WaitLimit<>();
    private static boolean reviewing;
    private static boolean warned;

    /**
     * Whether any thread has had a wait; until then, draws skip the thread-local. It need not be
     * volatile, because a thread with a wait has set it itself.
     */
    private static boolean used;

    /** The calls that get an id. */
    public interface Calls<T, E extends Throwable> {
        T run() throws E;
    }

    private final Object sequence;
    private final IntSupplier queued;
    private Object group;

    /** Null until the wait has blocked. */
    private @Nullable Deadline deadline;

    private long blockedNanos;
    private boolean exempt;
    private volatile boolean refused;

    private IdWait(Object sequence, IntSupplier queued) {
        this.sequence = sequence;
        this.queued = queued;
        this.group = sequence;
    }

    /**
     * Runs the calls as one wait, or as a part of the thread's current one.
     *
     * @param sequence equal for all waits that need the same sequence of the same cluster
     */
    public static <T, E extends Throwable> T run(Object sequence, Calls<T, E> calls) throws E {
        return run(sequence, () -> 0, calls);
    }

    /**
     * Runs the calls for a thread that holds a lock. The {@code queued} threads that wait for that
     * lock count towards the limit too.
     */
    public static <T, E extends Throwable> T run(
            Object sequence, IntSupplier queued, Calls<T, E> calls) throws E {
        if (current() != null) {
            return calls.run();
        }
        IdWait wait = new IdWait(sequence, queued);
        used = true;
        CURRENT.set(wait);
        boolean answered = true;
        try {
            return calls.run();
        } catch (Throwable e) {
            answered = ClientException.unanswered(e) == null;
            throw e;
        } finally {
            CURRENT.remove();
            wait.end(answered);
        }
    }

    /**
     * Checks the limit before this thread queues for a lock whose holder waits for the sequence,
     * and fails if too many threads are waiting.
     */
    public static void admit(Object sequence) throws ClientException {
        LOCK.lock();
        try {
            if (!LIMIT.admitsAnother(sequence, System.nanoTime())) {
                throw new ClientException(ClientException.NO_ANSWER, Retry.SAFE, REFUSAL);
            }
        } finally {
            LOCK.unlock();
        }
    }

    /** Returns whether this thread is getting an id. */
    public static boolean isUnderWay() {
        return current() != null;
    }

    /**
     * Records the {@linkplain #group group} that must answer this thread's next call, which implies
     * that the previous group has answered. If a group stops answering, all its sequences count as
     * down.
     */
    public static void needs(@Nullable Object group) {
        IdWait wait = current();
        if (wait == null || group == null || group.equals(wait.group)) {
            return;
        }
        if (wait.deadline == null) {
            wait.group = group; // no other thread knows the wait yet
            return;
        }
        LOCK.lock();
        try {
            if (!wait.refused && !wait.group.equals(wait.sequence)) {
                LIMIT.groupAnswered(wait, System.nanoTime());
            }
            wait.group = group;
        } finally {
            LOCK.unlock();
        }
    }

    /** Exempts the current wait from the limit, because the user has set {@code failFastAfter}. */
    public static void exempt() {
        IdWait wait = current();
        if (wait != null) {
            wait.exempt = true;
        }
    }

    /** Tells the current wait that refills of its sequence have been failing since this time. */
    public static void silentSince(long nanos) {
        IdWait wait = current();
        if (wait != null && !wait.exempt) {
            LOCK.lock();
            try {
                LIMIT.silentSince(wait, nanos, System.nanoTime());
            } finally {
                LOCK.unlock();
            }
        }
    }

    /**
     * Returns the error of a call whose deadline this class has cancelled; null for other calls.
     */
    public static @Nullable ClientException refusal(ClientException cancelled) {
        IdWait wait = current();
        return wait == null || !wait.refused
                ? null
                : new ClientException(
                        ClientException.NO_ANSWER,
                        cancelled.retry(),
                        REFUSAL + ": " + cancelled.getMessage(),
                        cancelled);
    }

    public static boolean isRefusal(ClientException error) {
        return String.valueOf(error.getMessage()).startsWith(REFUSAL);
    }

    /** Notes that a deadline is about to block, and returns the time from which it counts. */
    static long block(Deadline deadline, long now) {
        IdWait wait = current();
        return wait == null ? now : wait.blockOn(deadline, now);
    }

    private static @Nullable IdWait current() {
        return used ? CURRENT.get() : null;
    }

    private long blockOn(Deadline next, long now) {
        LOCK.lock();
        try {
            boolean first = deadline == null;
            deadline = next;
            if (first) {
                blockedNanos = now;
            }
            if (first && !exempt) {
                warned = warned && !LIMIT.isIdle(now);
                refused = !LIMIT.add(this, now);
                reviewSoon();
            }
            if (refused) {
                refuse();
            }
            return blockedNanos;
        } finally {
            LOCK.unlock();
        }
    }

    private void refuse() {
        refused = true;
        LIMIT.remove(this);
        requireNonNull(deadline).cancel();
    }

    private static void reviewSoon() {
        if (!reviewing) {
            var unused = Threads.later(ClientLimits.CANCEL_MILLIS, IdWait::review);
            reviewing = true;
        }
    }

    private static void review() {
        boolean warn;
        LOCK.lock();
        try {
            reviewing = false;
            long now = System.nanoTime();
            LIMIT.surplus(now).forEach(IdWait::refuse);
            warn = !warned && LIMIT.threadsInOutage(now) > 0;
            warned |= warn;
            if (LIMIT.hasWaiters()) {
                reviewSoon();
            }
        } finally {
            LOCK.unlock();
        }
        if (warn) {
            LOG.warning(
                    "the Nextval cluster has given no ids for %d s; at most %d threads keep waiting, and further ones fail at once"
                            .formatted(
                                    WaitLimit.SILENCE_NANOS / 1_000_000_000,
                                    WaitLimit.THREADS_MAX));
        }
    }

    private void end(boolean answered) {
        if (deadline == null) {
            return;
        }
        boolean back = false;
        LOCK.lock();
        try {
            LIMIT.remove(this);
            if (answered && !refused) {
                back = LIMIT.answered(this, System.nanoTime()) && warned;
                warned &= !back;
            }
        } finally {
            LOCK.unlock();
        }
        if (back) {
            LOG.info("the Nextval cluster gives ids again");
        }
    }

    @Override
    public Object sequence() {
        return sequence;
    }

    @Override
    public Object group() {
        return group;
    }

    @Override
    public long blockedNanos() {
        return blockedNanos;
    }

    @Override
    public int threads() {
        return 1 + queued.getAsInt();
    }
}

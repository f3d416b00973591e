package io.nextval.client;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;

/**
 * A thread's wait for an id, during which it probably holds a connection of the application's pool.
 * The wait covers all calls that the id needs, and their timeouts count from its start.
 *
 * <p>A wait costs nothing until one of its {@linkplain Deadline#ofCaller deadlines} is about to
 * block. Once a {@link Subject} has given no answer for longer than a failover takes, only {@link
 * #PLACES} threads of the JVM keep waiting for such subjects, and the deadlines of the others are
 * cancelled. Subjects that answer are never affected, so one lost group does not stop the others.
 */
public final class IdWait {
    /** A failover takes less. */
    public static final long FAILOVER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How many threads wait through an outage. */
    public static final int PLACES = 3;

    /** Why a thread without a place fails. */
    public static final String REFUSAL =
            "the Nextval cluster is unavailable, and "
                    + PLACES
                    + " other threads are already waiting for it, so this one fails at once to free its database connection";

    /**
     * How long a thread without a place may try a subject that was down when it was last needed,
     * and may be back. Once others have tried for so long, it fails at once.
     */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * After this time without a waiter, a silence that was shorter than a failover is forgotten.
     */
    private static final long MEMORY_NANOS = 2 * FAILOVER_NANOS;

    private static final Logger LOG = Logger.getLogger("io.nextval.reserve");
    private static final ThreadLocal<@Nullable IdWait> CURRENT = new ThreadLocal<>();

    /** Guards the following, and the state of all subjects and blocked waits. */
    private static final ReentrantLock LOCK = new ReentrantLock();

    private static final Set<IdWait> BLOCKED = new LinkedHashSet<>();
    private static int placesTaken;
    private static boolean watching;

    /**
     * Spares draws the thread-local. A thread with a wait has set it, so it need not be volatile.
     */
    private static boolean used;

    /** What threads wait for, usually a sequence. Thread-safe. */
    public static final class Subject {
        private final String name;
        private volatile boolean exempt;
        private int waiters;
        private boolean silent;
        private boolean reported;
        private long silentSinceNanos;
        private long neededSinceNanos;
        private long lastWaitNanos;

        /** The name is for the log, and must be a single line. */
        public Subject(String name) {
            this.name = name;
        }

        private boolean isDown(long now) {
            return silent && !exempt && now - silentSinceNanos > FAILOVER_NANOS;
        }
    }

    /** The calls that get an id. */
    public interface Calls<T, E extends Throwable> {
        T run() throws E;
    }

    private final Subject subject;
    private @Nullable Long startNanos;
    private @Nullable Deadline deadline;
    private long blockedNanos;
    private boolean hasPlace;
    private volatile boolean refused;

    private IdWait(Subject subject, @Nullable Long startNanos) {
        this.subject = subject;
        this.startNanos = startNanos;
    }

    /** Runs the calls as one wait, or as a part of the thread's current one. */
    public static <T, E extends Throwable> T run(Subject subject, Calls<T, E> calls) throws E {
        return run(subject, null, calls);
    }

    /** The same for a thread that has been waiting elsewhere since {@code startNanos}. */
    public static <T, E extends Throwable> T run(
            Subject subject, @Nullable Long startNanos, Calls<T, E> calls) throws E {
        if (current() != null) {
            return calls.run();
        }
        IdWait wait = new IdWait(subject, startNanos);
        used = true;
        CURRENT.set(wait);
        boolean answered = true;
        try {
            return calls.run();
        } catch (Throwable e) {
            answered = !isOutage(e);
            throw e;
        } finally {
            CURRENT.remove();
            wait.end(answered);
        }
    }

    /** Returns whether an error or one of its causes means that the cluster has not answered. */
    public static boolean isOutage(Throwable error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            String state =
                    each instanceof SQLException sql
                            ? sql.getSQLState()
                            : each instanceof ClientException own ? own.sqlState() : null;
            if (state != null && state.matches("NV001|0800[167]|57P03")) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this thread is getting an id. */
    public static boolean isUnderWay() {
        return current() != null;
    }

    /** Leaves the current wait's subject to {@code failFastAfter}, which the user has set. */
    public static void exempt() {
        IdWait wait = current();
        if (wait != null) {
            wait.subject.exempt = true;
        }
    }

    /** Tells the current wait that background calls for its subject have failed since this time. */
    public static void silentSince(long nanos) {
        IdWait wait = current();
        if (wait != null) {
            LOCK.lock();
            try {
                Subject subject = wait.subject;
                subject.silent = true;
                subject.silentSinceNanos = nanos;
                subject.lastWaitNanos = System.nanoTime();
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
            deadline = next;
            if (BLOCKED.add(this)) {
                blockedNanos = now;
                if (subject.waiters++ == 0) {
                    subject.neededSinceNanos = now;
                    subject.silent &=
                            subject.reported || now - subject.lastWaitNanos < MEMORY_NANOS;
                }
                if (!subject.silent) {
                    subject.silent = true;
                    subject.silentSinceNanos = now;
                }
                refused =
                        subject.isDown(now)
                                && !takePlace()
                                && now - subject.neededSinceNanos > TRIAL_NANOS;
                watch();
            }
            if (refused) {
                next.cancel();
            }
        } finally {
            LOCK.unlock();
        }
        if (startNanos == null) {
            startNanos = now;
        }
        return startNanos;
    }

    private boolean takePlace() {
        if (!hasPlace && placesTaken < PLACES) {
            hasPlace = true;
            placesTaken++;
        }
        return hasPlace;
    }

    private static void watch() {
        if (!watching) {
            var unused = Threads.later(ClientLimits.CANCEL_MILLIS, IdWait::refuseTheSurplus);
            watching = true;
        }
    }

    /** The threads that have waited longest get the places. */
    private static void refuseTheSurplus() {
        Set<String> down = new LinkedHashSet<>();
        LOCK.lock();
        try {
            watching = false;
            long now = System.nanoTime();
            for (IdWait wait : BLOCKED) {
                Subject subject = wait.subject;
                if (wait.refused || !subject.isDown(now)) {
                    continue;
                } else if (!subject.reported) {
                    subject.reported = true;
                    down.add(subject.name);
                }
                if (!wait.takePlace() && now - wait.blockedNanos > TRIAL_NANOS) {
                    wait.refused = true;
                    requireNonNull(wait.deadline).cancel();
                }
            }
            if (!BLOCKED.isEmpty()) {
                watch();
            }
        } finally {
            LOCK.unlock();
        }
        for (String name : down) {
            LOG.warning(
                    "the Nextval cluster gives no ids for %s; at most %d threads keep waiting, and further ones fail at once"
                            .formatted(name, PLACES));
        }
    }

    private void end(boolean answered) {
        if (deadline == null) {
            return;
        }
        boolean back;
        LOCK.lock();
        try {
            BLOCKED.remove(this);
            placesTaken -= hasPlace ? 1 : 0;
            subject.waiters--;
            subject.lastWaitNanos = System.nanoTime();
            back = answered && subject.reported;
            if (answered) {
                subject.reported = false;
                subject.silent = subject.waiters > 0;
                subject.silentSinceNanos = subject.lastWaitNanos;
            }
        } finally {
            LOCK.unlock();
        }
        if (back) {
            LOG.info("the Nextval cluster gives ids for " + subject.name + " again");
        }
    }
}

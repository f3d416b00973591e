package io.nextval.client.connection;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Closes the driver's sockets when CRaC announces a checkpoint, which it would refuse with an open
 * socket. The next call reconnects, as after any lost connection. Thread-safe.
 *
 * <p>Background work ends first, and none begins until the restore, because it would open sockets
 * to the cluster and to the application's database. Then the calls in flight may end, because every
 * copy of the image would repeat them with the same request ids.
 *
 * <p>The application's own calls are never held back. Its listeners may run after this one, or
 * before it at the restore, and a call from them would wait for itself.
 */
public final class Checkpoints {
    /** How long a checkpoint waits for background work, and then for calls. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final String REASON = "was disconnected for a checkpoint of this JVM";

    /** The links that are not closed. */
    static final Set<Link> LINKS = ConcurrentHashMap.newKeySet();

    /** The races that are not over. They own the sockets that are not yet links. */
    static final Set<Race> RACES = ConcurrentHashMap.newKeySet();

    private static final AtomicInteger WORKING = new AtomicInteger();
    private static final AtomicLong ANNOUNCEMENTS = new AtomicLong();
    private static volatile boolean underWay;

    static {
        Crac.listen(Checkpoints::beforeCheckpoint, Checkpoints::afterRestore);
    }

    private Checkpoints() {}

    /** Counts both checkpoints and restores, because threads may draw between the two. */
    public static long announcements() {
        return ANNOUNCEMENTS.get();
    }

    /**
     * Begins background work that may open sockets; {@link #endWork} must follow. Returns false
     * during a checkpoint, and the work must then be postponed.
     */
    public static boolean tryBeginWork() {
        WORKING.incrementAndGet(); // first, so that either this thread or the checkpoint sees the
        // other
        if (underWay) {
            endWork();
            return false;
        }
        return true;
    }

    public static void endWork() {
        WORKING.decrementAndGet();
    }

    private static void beforeCheckpoint() {
        ANNOUNCEMENTS.incrementAndGet();
        underWay = true;
        await(() -> WORKING.get() == 0);
        await(Checkpoints::retireLinks);
        RACES.forEach(race -> race.cancel(REASON));
        LINKS.forEach(link -> link.close(new IOException(REASON)));
    }

    private static void afterRestore() {
        ANNOUNCEMENTS.incrementAndGet();
        underWay = false;
    }

    /** Returns whether all sockets are closed. A race may still need its link, so it ends first. */
    private static boolean retireLinks() {
        if (!RACES.isEmpty()) {
            return false;
        }
        LINKS.forEach(Link::retire);
        return LINKS.isEmpty();
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (!condition.getAsBoolean() && end - System.nanoTime() > 0) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}

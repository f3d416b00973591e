package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Threads;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The JVM's clients, one for each set of settings. A client is opened with its first lease and
 * closed shortly after its last lease ends, so that opening and closing one connection repeatedly
 * does not cost a handshake each time. Thread-safe.
 */
public final class Clients {
    private record Key(Set<Endpoint> endpoints, ClientSettings rest) {}

    private static final ReentrantLock LOCK = new ReentrantLock();
    private static final Map<Key, SharedClient> SHARED = new HashMap<>();

    /** True from {@link #unload} until the next lease. */
    private static boolean unloading;

    /** The right to use a client until closed. */
    public static final class Lease implements AutoCloseable {
        private final Client client;
        private final Key key;
        private final SharedClient shared;
        private final AtomicBoolean closed = new AtomicBoolean();

        private Lease(Key key, SharedClient shared) {
            this.client = shared.client();
            this.key = key;
            this.shared = shared;
        }

        public Client client() {
            return client;
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                release(key, shared);
            }
        }
    }

    /** Limits the number of clients. It is called under this class's lock, and must not block. */
    public interface Quota {
        /** Counts a new client, or refuses it. Returns what to run when that client is closed. */
        Runnable take() throws ClientException;
    }

    private Clients() {}

    /**
     * Leases the client for these settings, connecting it first if it is new.
     *
     * @throws ClientException 08001 or 08P01 with a reason for each host, or 28xxx
     */
    public static Lease lease(ClientSettings settings, long timeoutNanos) throws ClientException {
        return lease(settings, timeoutNanos, () -> () -> {});
    }

    /** As {@link #lease(ClientSettings, long)}, but a new client must fit into the quota. */
    public static Lease lease(ClientSettings settings, long timeoutNanos, Quota quota)
            throws ClientException {
        Key key = key(settings);
        SharedClient shared;
        LOCK.lock();
        try {
            shared = SHARED.get(key);
            if (shared == null) {
                shared = new SharedClient(settings, quota.take());
                SHARED.put(key, shared);
            }
            shared.leases++;
            shared.cancelLinger();
            unloading = false;
        } finally {
            LOCK.unlock();
        }
        boolean connected = false;
        try {
            shared.connect(System.nanoTime() + timeoutNanos);
            connected = true;
            return new Lease(key, shared);
        } finally {
            if (!connected) {
                release(key, shared);
            }
        }
    }

    /** Leases the client for these settings without waiting; null unless it is connected. */
    public static @Nullable Lease leaseIfConnected(ClientSettings settings) {
        Key key = key(settings);
        LOCK.lock();
        try {
            SharedClient shared = SHARED.get(key);
            if (shared == null || !shared.isConnected()) {
                return null;
            }
            // The timer keeps running, so that a lease for one call wakes no thread.
            shared.leases++;
            return new Lease(key, shared);
        } finally {
            LOCK.unlock();
        }
    }

    /** Leases a client once more; null if it has been closed. */
    public static @Nullable Lease retain(Client client) {
        LOCK.lock();
        try {
            for (SharedClient shared : SHARED.values()) {
                if (shared.isConnected() && shared.client() == client) {
                    return leaseIfConnected(shared.settings());
                }
            }
            return null;
        } finally {
            LOCK.unlock();
        }
    }

    /**
     * Closes the unused clients and stops the idle threads, so that the driver's class loader can
     * be collected. A leased client keeps working, and is closed as soon as its last lease ends.
     */
    public static void unload() {
        Map<Key, SharedClient> all;
        LOCK.lock();
        try {
            unloading = true;
            all = Map.copyOf(SHARED);
        } finally {
            LOCK.unlock();
        }
        all.forEach((key, shared) -> closeIfUnused(key, shared, 0));
        Threads.stopIdle();
        RecordMethodCaches.evict();
    }

    private static void release(Key key, SharedClient shared) {
        LOCK.lock();
        try {
            if (--shared.leases > 0) {
                return;
            }
            shared.endedNanos = System.nanoTime();
            if (!unloading) {
                if (shared.linger == null) {
                    linger(key, shared, ClientLimits.LINGER_MILLIS);
                }
                return;
            }
        } finally {
            LOCK.unlock();
        }
        unload();
    }

    /** Starts the timer that closes an unused client. The caller holds the lock. */
    private static void linger(Key key, SharedClient shared, long millis) {
        // Closing an embedded node takes too long for the timer's thread.
        Runnable check = () -> lingered(key, shared);
        shared.linger = Threads.later(millis, () -> Threads.execute("nextval-close", check));
    }

    /** Closes the client, or waits for the rest of the time since its last lease ended. */
    private static void lingered(Key key, SharedClient shared) {
        LOCK.lock();
        try {
            shared.cancelLinger();
            long idleMillis = (System.nanoTime() - shared.endedNanos) / 1_000_000;
            if (shared.leases == 0 && idleMillis < ClientLimits.LINGER_MILLIS && !unloading) {
                linger(key, shared, ClientLimits.LINGER_MILLIS - idleMillis);
                return;
            }
        } finally {
            LOCK.unlock();
        }
        closeIfUnused(key, shared, ClientLimits.LINGER_MILLIS);
    }

    private static void closeIfUnused(Key key, SharedClient shared, int idleMillisMin) {
        LOCK.lock();
        try {
            long idle = System.nanoTime() - shared.endedNanos;
            if (shared.leases > 0 || idle < idleMillisMin * 1_000_000L) {
                return;
            }
            shared.cancelLinger();
            if (SHARED.remove(key, shared)) {
                shared.leaveQuota.run();
            }
        } finally {
            LOCK.unlock();
        }
        shared.close();
    }

    /** Connections share a client even if their application names differ. */
    private static Key key(ClientSettings settings) {
        return new Key(new HashSet<>(settings.endpoints()), settings.anonymous());
    }
}

package io.nextval.server.security.auth;

import io.nextval.server.config.ServerLimits;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Computes the delay of the reply to a failed login from the earlier failures. It counts per
 * address and user, and also per address, so that trying many users gains nothing. An IPv6 network
 * counts as one address. Thread-safe.
 *
 * <p>A correct password is never delayed. Otherwise one misconfigured program would slow all
 * programs on its host, and an attacker could lock users out.
 */
public final class FailedLogins {
    /**
     * The delay after a mismatch with a local copy of the users. The password may be right, so the
     * login is not counted; the longest delay keeps guessing as slow as if it were.
     */
    static final long UNCONFIRMED_DELAY_MILLIS = ServerLimits.LOGIN_DELAY_MILLIS.value();

    private static final long FIRST_DELAY_MILLIS = 100;
    private static final int DOUBLINGS_MAX = 10;

    /** This many failures at one address, across users, are normal and add no delay. */
    private static final int ADDRESS_FAILURES_FREE = 20;

    private final Map<Key, Entry> entries =
            new LinkedHashMap<>(64, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<Key, Entry> eldest) {
                    return size() > ServerLimits.LOGIN_FAILURES.asInt();
                }
            };

    /** The key for a whole address has an empty user name, which no real user has. */
    private record Key(String host, String user) {}

    private record Entry(int failures, long lastNanos) {}

    /** Records a failed login. */
    public synchronized void failed(String host, String user, long nowNanos) {
        count(new Key(host, user), nowNanos);
        count(new Key(host, ""), nowNanos);
    }

    private void count(Key key, long nowNanos) {
        entries.put(key, new Entry(Math.min(failures(key, nowNanos) + 1, 1 << 20), nowNanos));
    }

    /** Records a successful login, which clears the failures of this user at this address. */
    public synchronized void succeeded(String host, String user) {
        entries.remove(new Key(host, user));
    }

    /** Returns the delay of the reply to a failed login, which must have been recorded. */
    public synchronized long delayMillis(String host, String user, long nowNanos) {
        int ofPair = failures(new Key(host, user), nowNanos);
        int ofAddress = failures(new Key(host, ""), nowNanos) - ADDRESS_FAILURES_FREE;
        return Math.max(delay(ofPair), delay(ofAddress));
    }

    private int failures(Key key, long nowNanos) {
        Entry entry = entries.get(key);
        if (entry == null) {
            return 0;
        }
        long retention = TimeUnit.MILLISECONDS.toNanos(ServerLimits.LOGIN_FAILURE_MILLIS.value());
        if (nowNanos - entry.lastNanos() > retention) {
            entries.remove(key);
            return 0;
        }
        return entry.failures();
    }

    private static long delay(int failures) {
        if (failures <= 0) {
            return 0;
        }
        long doubled = FIRST_DELAY_MILLIS << Math.min(failures - 1, DOUBLINGS_MAX);
        return Math.min(doubled, ServerLimits.LOGIN_DELAY_MILLIS.value());
    }

    /** How many addresses and pairs are tracked. */
    synchronized int size() {
        return entries.size();
    }
}

package io.nextval.routing.handler;

import io.nextval.client.StartupProbe;
import io.nextval.routing.url.ClusterDriver;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the open wrapped connections of one cluster share. Once the cluster has answered, this keeps
 * a session open, so that the client and its reserves outlast a pool's replacement of its
 * connections. Thread-safe.
 */
final class SharedCluster {
    private static final int PROBED_MAX = 1_000;

    /**
     * The keys that have been probed. It holds their hash codes, because a key may contain a
     * password.
     */
    private static final Set<Integer> PROBED = ConcurrentHashMap.newKeySet();

    /** Guards itself and the fields of its values. */
    private static final Map<Key, SharedCluster> ALL = new HashMap<>();

    private record Key(String url, Properties properties) {
        @Override
        public String toString() {
            return url; // the properties may hold a password
        }
    }

    private final Key key;
    private final Opener opener;
    private final StartupProbe probe;
    private final Set<GlobalName> drawn = ConcurrentHashMap.newKeySet();
    private final Set<Object> claims = ConcurrentHashMap.newKeySet();
    private int connections;
    private volatile @Nullable Connection kept;

    private interface Opener {
        Connection open() throws SQLException;
    }

    private SharedCluster(Key key, Opener opener) {
        this.key = key;
        this.opener = opener;
        this.probe =
                new StartupProbe(
                        () -> {
                            keepTheClient();
                            return opener.open();
                        });
    }

    /**
     * Counts a wrapped connection, until its one call of {@link #leave}. The JVM's first one
     * connects in the background, so that a wrong setting shows before the first draw.
     */
    static SharedCluster join(ClusterDriver driver, RoutingUrl url) {
        Opener opener =
                () -> driver.connect(url.clusterUrl(), url.clusterProperties(), url.owner());
        SharedCluster shared;
        synchronized (ALL) {
            shared =
                    ALL.computeIfAbsent(
                            new Key(url.clusterUrl(), url.clusterProperties()),
                            key -> new SharedCluster(key, opener));
            shared.connections++;
        }
        if (shared.isRemote() && PROBED.size() < PROBED_MAX && PROBED.add(shared.key.hashCode())) {
            shared.probe.connectAndLog();
        }
        return shared;
    }

    void leave() throws SQLException {
        Connection last;
        synchronized (ALL) {
            if (--connections > 0) {
                return;
            }
            ALL.remove(key);
            last = kept;
        }
        if (last != null) {
            last.close();
        }
    }

    /**
     * Opens the session that keeps the client alive, unless it is open. May wait for the cluster.
     */
    void keepTheClient() throws SQLException {
        if (kept != null) {
            return;
        }
        Connection session = opener.open();
        synchronized (ALL) {
            if (kept == null && connections > 0) {
                kept = session;
                return;
            }
        }
        session.close();
    }

    @Nullable String outage() {
        return isRemote() ? probe.outage() : null;
    }

    /** See {@link StartupProbe#outageShownBy}. */
    @Nullable String outageShownBy(SQLException error) {
        return isRemote() ? probe.outageShownBy(error) : null;
    }

    /** The sequences that these connections have drawn from, and so may hold values of. */
    Set<GlobalName> drawn() {
        return drawn;
    }

    /** The claims that {@link OptimizerCheck} need not repeat. */
    Set<Object> claims() {
        return claims;
    }

    /** A node in this JVM may be slow to start, but is not down, and starts on first use. */
    boolean isRemote() {
        return key.url().startsWith("jdbc:nextval://");
    }
}

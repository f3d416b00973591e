package io.nextval.routing.handler;

import io.nextval.client.IdWait;
import io.nextval.client.StartupProbe;
import io.nextval.routing.url.ClusterDriver;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the open wrapped connections of one cluster share. Once one of them has used the cluster,
 * this keeps a session open, so that the client and its reserves outlast a pool's replacement of
 * its connections. Thread-safe.
 */
final class SharedCluster {
    private static final int SUBJECTS_MAX = 10_000;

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
    private final Map<String, IdWait.Subject> subjects = new ConcurrentHashMap<>();
    private int connections;
    private volatile @Nullable Connection kept;

    private interface Opener {
        Connection open() throws SQLException;
    }

    private SharedCluster(Key key, Opener opener) {
        this.key = key;
        this.opener = opener;
        this.probe = new StartupProbe(opener::open);
    }

    /** Counts a wrapped connection, until its one call of {@link #leave}. */
    static SharedCluster join(ClusterDriver driver, RoutingUrl url, String database) {
        Opener opener =
                () ->
                        driver.connect(
                                url.clusterUrl(), url.clusterProperties(), database, url.owner());
        synchronized (ALL) {
            SharedCluster shared =
                    ALL.computeIfAbsent(
                            new Key(url.clusterUrl(), url.clusterProperties()),
                            key -> new SharedCluster(key, opener));
            shared.connections++;
            return shared;
        }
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

    /** Call this while another session is open, so that it does not wait for the cluster. */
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
        // A node in this JVM may be slow to start, but is not down.
        return key.url().startsWith("jdbc:nextval://") ? probe.outage() : null;
    }

    /** Returns what the threads wait for that draw with this text. */
    IdWait.Subject subject(String text) {
        if (subjects.size() >= SUBJECTS_MAX) {
            subjects.clear();
        }
        return subjects.computeIfAbsent(text, unseen -> new IdWait.Subject("a global sequence"));
    }
}

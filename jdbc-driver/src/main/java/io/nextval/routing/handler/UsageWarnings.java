package io.nextval.routing.handler;

import io.nextval.client.LogText;
import io.nextval.routing.text.Route;
import io.nextval.routing.url.RoutingUrl;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/**
 * Warns once for a URL that EclipseLink takes ids from the database. Each connection has an
 * instance. Thread-safe.
 *
 * <p>Only the call stack tells which framework has sent a statement. A connection reads it once for
 * each text that an id generator could have sent.
 */
final class UsageWarnings {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final int URLS_MAX = 1_000;
    private static final int TEXTS_MAX = 1_000;

    /** The keys are hash codes of URLs, because a URL may contain a password. */
    private static final Map<Integer, AtomicBoolean> BY_URL = new ConcurrentHashMap<>();

    private final AtomicBoolean logged;

    /** The hash codes of the texts whose call stack this connection has read. */
    private final Set<Integer> traced = ConcurrentHashMap.newKeySet();

    UsageWarnings(RoutingUrl url) {
        if (BY_URL.size() >= URLS_MAX) {
            BY_URL.clear();
        }
        int key =
                List.of(url.realUrl(), url.clusterUrl(), url.schema(), url.sequences()).hashCode();
        this.logged = BY_URL.computeIfAbsent(key, unseen -> new AtomicBoolean());
    }

    /** Inspects a statement that the current thread has passed to the connection. */
    void inspect(String sql, Route route, Supplier<Set<String>> ranged) {
        if (!logged.get()
                && mayMakeLocalIds(sql, route)
                && traced.size() < TEXTS_MAX
                && traced.add(sql.hashCode())
                && isCalledFrom("org.eclipse.persistence.sequencing.")
                && !usesRange(sql, route, ranged.get())
                && !logged.getAndSet(true)) {
            LOG.warning(
                    "EclipseLink takes ids from the database with \"%s\", so other databases can get the same ids. Unless that is intended, use the strategy SEQUENCE with a global sequence"
                            .formatted(LogText.oneLine(sql)));
        }
    }

    /** EclipseLink draws from a sequence, raises a counter in a table, or reads an identity. */
    private static boolean mayMakeLocalIds(String sql, Route route) {
        if (route instanceof Route.Local local) {
            return local.draws() || (sql.startsWith("UPDATE ") && sql.contains(" + ? WHERE "));
        }
        return route instanceof Route.LastDrawn;
    }

    /** The read of an identity does not name its sequence, so any range counts for it. */
    private static boolean usesRange(String sql, Route route, Set<String> ranged) {
        return route instanceof Route.LastDrawn
                ? !ranged.isEmpty()
                : Pattern.compile("'")
                        .splitAsStream(sql.replace("\"", ""))
                        .anyMatch(ranged::contains);
    }

    /** Whether a class whose name has this prefix is among the callers. */
    static boolean isCalledFrom(String prefix) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith(prefix)));
    }
}

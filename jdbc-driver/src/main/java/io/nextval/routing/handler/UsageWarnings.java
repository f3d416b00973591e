package io.nextval.routing.handler;

import io.nextval.routing.text.Route;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.RoutingUrl;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;

/**
 * Warns of statements that work, but do not give the application the numbers that it may expect.
 * Each connection has an instance, and a warning is logged once for a URL. Thread-safe.
 *
 * <p>Only the call stack tells which framework has sent a statement. A connection reads it once for
 * each text that an id generator could have sent.
 */
public final class UsageWarnings {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final int URLS_MAX = 1_000;
    private static final int TEXTS_MAX = 1_000;
    private static final int UPDATING_MAX = 10;

    /** The keys are hash codes of URLs, because a URL may contain a password. */
    private static final Map<Integer, Logged> BY_URL = new ConcurrentHashMap<>();

    /** The warnings that the connections of one URL have logged. */
    private static final class Logged {
        final AtomicBoolean unchecked = new AtomicBoolean();
        final AtomicBoolean localIds = new AtomicBoolean();
        final Set<GlobalName> updating = ConcurrentHashMap.newKeySet();
    }

    private final Logged logged;

    /** The hash codes of the texts whose call stack this connection has read. */
    private final Set<Integer> traced = ConcurrentHashMap.newKeySet();

    public UsageWarnings(RoutingUrl url) {
        if (BY_URL.size() >= URLS_MAX) {
            BY_URL.clear();
        }
        int key =
                List.of(url.realUrl(), url.clusterUrl(), url.schema(), url.sequences()).hashCode();
        this.logged = BY_URL.computeIfAbsent(key, unseen -> new Logged());
    }

    /** Inspects a statement that the current thread has passed to the connection. */
    void inspect(String sql, Route route) {
        if (route instanceof Route.WithNumbers numbered) {
            numbered.text().updating().forEach(this::warnOfDrawBeforeLock);
        } else if (route instanceof Route.ToCluster to && to.draws()) {
            warnOfUncheckedHibernate(sql);
        } else if (mayMakeLocalIds(sql, route)) {
            warnOfLocalEclipseLink(sql);
        }
    }

    private void warnOfDrawBeforeLock(GlobalName sequence) {
        if (logged.updating.size() < UPDATING_MAX && logged.updating.add(sequence)) {
            warn(
                    "an UPDATE or upsert draws from the global sequence %s before the database locks the row, so a later update can store a lower number. If the order matters, as for a fencing token, lock the row first; see docs/reference/routing.md#numbers-in-updates",
                    sequence);
        }
    }

    private void warnOfUncheckedHibernate(String sql) {
        if (logged.unchecked.get() || !isNew(sql)) {
            return;
        }
        List<Class<?>> callers = callers();
        boolean ofGenerator =
                has(callers, "org.hibernate.id.enhanced.SequenceStructure")
                        || has(callers, "org.hibernate.id.SequenceGenerator");
        if (ofGenerator
                && callers.stream().noneMatch(UsageWarnings::isOwnIntegration)
                && !logged.unchecked.getAndSet(true)) {
            warn(
                    "Hibernate draws ids without the driver's checks, as in \"%s\". Applications with different optimizers can get the same ids, and only the sequences in nextval.reserveSequences have a reserve; see docs/reference/hibernate.md#without-the-checks",
                    sql);
        }
    }

    private void warnOfLocalEclipseLink(String sql) {
        if (!logged.localIds.get()
                && isNew(sql)
                && has(callers(), "org.eclipse.persistence.sequencing.")
                && !logged.localIds.getAndSet(true)) {
            warn(
                    "EclipseLink takes ids from the database with \"%s\", so other databases can get the same ids. Unless that is intended, use the strategy SEQUENCE with a global sequence",
                    sql);
        }
    }

    /** EclipseLink draws from a sequence, raises a counter in a table, or reads an identity. */
    private static boolean mayMakeLocalIds(String sql, Route route) {
        if (route instanceof Route.Local local) {
            return local.draws() || (sql.startsWith("UPDATE ") && sql.contains(" + ? WHERE "));
        }
        return route instanceof Route.LastDrawn;
    }

    /** A second copy of the driver, in another class loader, cannot check this one's draws. */
    private static boolean isOwnIntegration(Class<?> caller) {
        return caller.getName().startsWith("io.nextval.hibernate.optimizers.")
                && caller.getClassLoader() == UsageWarnings.class.getClassLoader();
    }

    private boolean isNew(String sql) {
        return traced.size() < TEXTS_MAX && traced.add(sql.hashCode());
    }

    private static List<Class<?>> callers() {
        return STACK.walk(
                frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass).toList());
    }

    private static boolean has(List<Class<?>> callers, String prefix) {
        return callers.stream().anyMatch(caller -> caller.getName().startsWith(prefix));
    }

    private static void warn(String message, Object subject) {
        LOG.warning(message.formatted(subject).replaceAll("\\p{Cntrl}", " "));
    }
}

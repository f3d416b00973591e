package io.nextval.routing.handler;

import io.nextval.client.LogText;
import io.nextval.client.sequences.SequencePosition;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.wire.optimizers.IdOptimizer;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/**
 * Claims the optimizer that the URL names for a Hibernate that runs without the driver's
 * integration, and refuses its draws if the URL names none. Each connection has an instance.
 *
 * <p>Only the call stack tells who draws. A connection reads it once for each text.
 */
final class OptimizerCheck {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final int TEXTS_MAX = 1_000;

    /** The answers of a cluster that has no room for the record. */
    private static final Set<String> UNRECORDED = Set.of("53200", "54000");

    private final ClusterSession cluster;
    private final String optimizer;

    /** The texts that may draw; beyond their limit, the sequences. */
    private final Set<Object> accepted = ConcurrentHashMap.newKeySet();

    /**
     * @param optimizer the value of {@code nextval.optimizer}, or empty
     */
    OptimizerCheck(ClusterSession cluster, String optimizer) {
        this.cluster = cluster;
        this.optimizer = optimizer;
    }

    void beforeDraw(String sql, GlobalName sequence, Interruptible by) throws SQLException {
        Object key = accepted.size() < TEXTS_MAX ? sql : sequence;
        if (!accepted.contains(key) && (!isUncheckedHibernate() || claim(sequence, by))) {
            accepted.add(key);
        }
    }

    /** Returns false if the cluster does not show the sequence, which its next draw may find. */
    private boolean claim(GlobalName sequence, Interruptible by) throws SQLException {
        Object claim = List.of(sequence, optimizer);
        if (cluster.claims().contains(claim)) {
            return true;
        }
        SequencePosition position = cluster.position(sequence, by);
        if (position == null) {
            return false;
        } else if (position.equals(SequencePosition.UNKNOWN)) {
            return true;
        }
        long size = Math.abs(position.increment());
        if (size > 1 && optimizer.isEmpty()) {
            throw RoutingErrors.refused(
                    "Hibernate draws from the global sequence %s without the driver's checks, and the increment is %d, so an application with another optimizer would get the same ids. Name this application's optimizer in the URL, as in nextval.optimizer=pooled for Hibernate's default; see docs/reference/hibernate.md#without-the-checks"
                            .formatted(sequence, position.increment()));
        } else if (size > 1) {
            send(sequence, IdOptimizer.parse(optimizer, size), by);
        }
        if (cluster.claims().add(claim)) {
            LOG.warning(
                    LogText.oneLine(
                            "Hibernate draws ids without the driver's checks from the sequence %s, so nothing reports entities whose ids stay local; see docs/reference/hibernate.md#without-the-checks"
                                    .formatted(sequence)));
        }
        return true;
    }

    private void send(GlobalName sequence, IdOptimizer claimed, Interruptible by)
            throws SQLException {
        try {
            cluster.execute(
                    "ALTER SEQUENCE " + sequence.quoted() + " ADD OPTIMIZER '" + claimed + '\'',
                    by);
        } catch (SQLException e) {
            if (!UNRECORDED.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            LOG.warning(
                    LogText.oneLine(
                            "cannot record that sequence %s is used with the optimizer %s: %s"
                                    .formatted(sequence, claimed, e.getMessage())));
        }
    }

    private static boolean isUncheckedHibernate() {
        List<Class<?>> callers =
                STACK.walk(
                        frames ->
                                frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                                        .toList());
        return callers.stream().anyMatch(OptimizerCheck::isGenerator)
                && callers.stream().noneMatch(OptimizerCheck::isOwnIntegration);
    }

    private static boolean isGenerator(Class<?> caller) {
        return caller.getName().startsWith("org.hibernate.id.enhanced.SequenceStructure")
                || caller.getName().startsWith("org.hibernate.id.SequenceGenerator");
    }

    /** A second copy of the driver, in another class loader, cannot check this one's draws. */
    private static boolean isOwnIntegration(Class<?> caller) {
        return caller.getName().startsWith("io.nextval.hibernate.optimizers.")
                && caller.getClassLoader() == OptimizerCheck.class.getClassLoader();
    }
}

package io.nextval.hibernate.optimizers;

import io.nextval.client.IdWait;
import io.nextval.client.TaskQueue;
import io.nextval.hibernate.cluster.OptimizerClaim;
import io.nextval.numbering.SequenceName;
import io.nextval.routing.text.NameText;
import io.nextval.routing.text.SqlText;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.GlobalSequences;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.wire.optimizers.IdOptimizer;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Claims a generator's optimizer for the sequence that each tenant's connection reaches.
 * Thread-safe.
 *
 * <p>A claim is repeated from time to time, because the restore of an older backup can lose the
 * cluster's record of it. A repeated claim runs in the background, and stops the generator only if
 * the cluster refuses it. If a tenant's sequence already has a reserve, even its first claim runs
 * in the background, because the claim for that reserve covers it.
 */
final class GeneratorClaims {
    private static final long AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int AGAIN_TIMEOUT_SECONDS = 2;
    private static final int TENANTS_MAX = 100_000;
    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");
    private static final TaskQueue REPETITIONS = new TaskQueue("nextval-claim", 2);

    private final String name;
    private final Class<?> optimizerClass;

    /** Null for an optimizer of the application's own. */
    private final @Nullable OptimizerClaim claim;

    private final Map<String, Long> acceptedUntilNanos = new ConcurrentHashMap<>();

    /** For each tenant, the size of the increment with which its last value was accepted. */
    private final Map<String, Long> increments = new ConcurrentHashMap<>();

    /** After a refusal, a reserve is no evidence that the claim holds. */
    private volatile boolean refused;

    private volatile boolean warned;

    /**
     * @param name the sequence's name in the database's syntax
     */
    GeneratorClaims(String name, Class<?> optimizerClass, @Nullable OptimizerClaim claim) {
        this.name = name;
        this.optimizerClass = optimizerClass;
        this.claim = claim;
    }

    /** Returns whether a connection can draw from a cluster. */
    static boolean reachesCluster(Connection connection) {
        try {
            return connection.isWrapperFor(GlobalSequences.class)
                    || "Nextval".equals(connection.getMetaData().getDatabaseProductName());
        } catch (SQLException | AbstractMethodError e) { // from drivers without wrappers
            LOGGER.log(Level.FINE, "cannot identify the connection's driver", e);
            return false;
        }
    }

    /** Claims the sequence, if the connection takes it from a cluster. */
    void check(Connection connection, int timeoutSeconds) throws SQLException {
        inCluster(connection, (claim, cluster, name) -> claim.send(cluster, name, timeoutSeconds));
    }

    /** As {@link #check}, for {@link OptimizerClaim#preview}. */
    void preview(Connection connection, int timeoutSeconds) throws SQLException {
        inCluster(
                connection, (claim, cluster, name) -> claim.preview(cluster, name, timeoutSeconds));
    }

    /**
     * Returns whether Hibernate may have kept an allocation size that it was told to replace with
     * the increment of a global sequence.
     *
     * @param available false if the connection is a wrapping one, and its cluster has an outage
     */
    boolean mayHaveMissedIncrement(Connection connection, boolean available, int timeoutSeconds)
            throws SQLException {
        if (claim == null || claim.optimizer().equals(IdOptimizer.NONE)) {
            return false;
        } else if (!available) {
            return connection.unwrap(GlobalSequences.class).find(name) != null;
        }
        boolean[] missed = {false};
        inCluster(
                connection,
                (claim, cluster, name) ->
                        missed[0] = claim.exceedsIncrement(cluster, name, timeoutSeconds));
        return missed[0];
    }

    /**
     * Returns once the tenant may get an id. Only a tenant's first call can wait for the cluster.
     */
    void require(SharedSessionContractImplementor session, String tenant) throws SQLException {
        Long until = acceptedUntilNanos.get(tenant);
        long now = System.nanoTime();
        if (until == null) {
            IdWait.run(sequenceOf(tenant), () -> accept(session, tenant, !refused));
        } else if (until - now < 0
                && acceptedUntilNanos.replace(tenant, until, now + AGAIN_NANOS)) {
            try {
                onConnection(
                        session, (claim, cluster, name) -> repeat(cluster, name, claim, tenant));
            } catch (SQLException e) {
                LOGGER.log(Level.FINE, "cannot repeat the claim of the optimizer", e);
            }
        }
    }

    /**
     * Returns whether the optimizer may use a value that was drawn with this increment. After ALTER
     * SEQUENCE has lowered the increment, the ids for this value may overlap those of another
     * optimizer. This method then claims the sequence again, and returns false.
     */
    boolean accepts(SharedSessionContractImplementor session, String tenant, long increment)
            throws SQLException {
        IdOptimizer optimizer = Objects.requireNonNull(claim).optimizer();
        if (optimizer.repeatsItself(increment)) {
            refuse(tenant);
            throw tooSmall(optimizer, increment);
        }
        boolean lowered = Math.abs(increment) < increments.getOrDefault(tenant, 0L);
        if (lowered) {
            accept(session, tenant, false);
        }
        increments.put(tenant, Math.abs(increment));
        return !lowered;
    }

    /** Identifies the tenant's sequence for an {@link IdWait}. */
    Object sequenceOf(String tenant) {
        return List.of(this, tenant);
    }

    /** Returns the sequence's name in the database's syntax. */
    String name() {
        return name;
    }

    /** Describes what failed, for the message of an exception. */
    String failure(SQLException cause) {
        // Hibernate's update only logs the refusal of a CREATE SEQUENCE.
        String hint =
                "42P01".equals(cause.getSQLState())
                        ? ". If the database has used a sequence of that name, move it to the cluster with nextval import"
                        : "";
        return "could not use sequence "
                + name
                + " of the Nextval cluster: "
                + String.valueOf(cause.getMessage()).replaceFirst("^Nextval cluster: ", "")
                + hint;
    }

    private String accept(
            SharedSessionContractImplementor session, String tenant, boolean trustsReserve)
            throws SQLException {
        if (acceptedUntilNanos.size() >= TENANTS_MAX) {
            acceptedUntilNanos.clear();
            increments.clear();
        }
        Runnable[] afterwards = {() -> {}};
        try {
            onConnection(
                    session,
                    (claim, cluster, name) -> {
                        long increment = trustsReserve ? claim.reservedIncrement(cluster, name) : 0;
                        if (increment == 0) {
                            claim.send(cluster, name, 0);
                        } else {
                            increments.putIfAbsent(tenant, increment);
                            afterwards[0] = () -> repeat(cluster, name, claim, tenant);
                        }
                    });
        } catch (SQLException e) {
            refused |= OptimizerClaim.isRefusal(e);
            acceptedUntilNanos.remove(tenant);
            throw e;
        }
        refused = false;
        acceptedUntilNanos.put(tenant, System.nanoTime() + AGAIN_NANOS);
        afterwards[0].run();
        return tenant;
    }

    /**
     * Repeats the claim in the background. If the cluster refuses it, the next request for an id
     * claims again, and fails.
     */
    private void repeat(
            Connection cluster, SequenceName sequence, OptimizerClaim claim, String tenant) {
        REPETITIONS.add(
                sequenceOf(tenant),
                () -> {
                    try {
                        claim.send(cluster, sequence, AGAIN_TIMEOUT_SECONDS);
                    } catch (SQLException e) {
                        if (OptimizerClaim.isRefusal(e)) {
                            refuse(tenant);
                        }
                    }
                });
    }

    private void refuse(String tenant) {
        refused = true;
        acceptedUntilNanos.remove(tenant);
    }

    /** Keeps the cluster's error from Hibernate, which would report it as the database's. */
    private void onConnection(SharedSessionContractImplementor session, Action action)
            throws SQLException {
        SQLException failure = session.doReturningWork(connection -> attempt(connection, action));
        if (failure != null) {
            throw failure;
        }
    }

    private @Nullable SQLException attempt(Connection connection, Action action) {
        try {
            inCluster(connection, action);
            return null;
        } catch (SQLException e) {
            return e;
        }
    }

    private interface Action {
        void run(OptimizerClaim claim, Connection cluster, SequenceName name) throws SQLException;
    }

    private void inCluster(Connection connection, Action action) throws SQLException {
        if (!reachesCluster(connection)) {
            return;
        }
        if (connection.isWrapperFor(GlobalSequences.class)) {
            GlobalSequences wrapping = connection.unwrap(GlobalSequences.class);
            GlobalName listed = wrapping.find(name);
            try {
                if (listed != null) {
                    SequenceName sequence = new SequenceName(listed.schema(), listed.name());
                    run(action, wrapping.clusterConnection(), sequence);
                }
            } catch (SQLException e) {
                throw RoutingErrors.ofCluster(e);
            }
        } else {
            SqlText.Name read = NameText.read(name, Vendor.NEXTVAL);
            if (read != null) {
                String schema = Objects.requireNonNullElse(read.qualifier(), "");
                // A pool's proxy would belong to another thread by the time of a background claim.
                run(
                        action,
                        connection.unwrap(Connection.class),
                        new SequenceName(schema, read.name()));
            }
        }
    }

    private void run(Action action, Connection cluster, SequenceName sequence) throws SQLException {
        if (claim != null) {
            action.run(claim, cluster, sequence);
        } else if (!warned) {
            warned = true;
            LOGGER.warning(
                    "Nextval cannot check which ids the optimizer "
                            + optimizerClass.getName()
                            + " takes from sequence "
                            + sequence
                            + "; make sure that all applications of that sequence use it");
        }
    }

    private static SQLException tooSmall(IdOptimizer optimizer, long increment) {
        return new SQLException(
                "the optimizer %s would repeat ids, because the sequence now has the increment %s. Set allocationSize = %s, or change the sequence to INCREMENT BY %s."
                        .formatted(
                                optimizer,
                                increment,
                                Math.abs(increment),
                                (long) Long.signum(increment) * optimizer.size()),
                OptimizerClaim.OVERLAP);
    }
}

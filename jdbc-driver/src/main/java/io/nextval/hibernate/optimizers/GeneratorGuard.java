package io.nextval.hibernate.optimizers;

import io.nextval.client.sequences.IncrementProbe;
import io.nextval.hibernate.cluster.OptimizerClaim;
import io.nextval.numbering.SequenceName;
import io.nextval.routing.text.NameText;
import io.nextval.routing.text.SqlText;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.GlobalSequences;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.wire.optimizers.IdOptimizer;

import org.hibernate.boot.model.relational.Database;
import org.hibernate.boot.model.relational.QualifiedName;
import org.hibernate.boot.model.relational.QualifiedSequenceName;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.id.enhanced.AccessCallback;
import org.hibernate.id.enhanced.DatabaseStructure;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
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
 * Keeps one of Hibernate's sequence generators from issuing ids until the cluster has accepted its
 * optimizer. Thread-safe.
 *
 * <p>The guard takes the place of the generator's {@link DatabaseStructure}, which the generator
 * calls with the session before each id. So it sees the connection of each tenant, and also a
 * sequence that was missing or unreachable at startup. It repeats the claim from time to time,
 * because a new comment erases the record. Only a refusal of such a repetition stops the generator.
 *
 * <p>A claim holds for one increment, which ALTER SEQUENCE can lower at any time. So the guard also
 * checks the increment with which each value was drawn, before the optimizer sees that value.
 */
final class GeneratorGuard implements DatabaseStructure {
    private static final long AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int AGAIN_TIMEOUT_SECONDS = 2;
    private static final int TENANTS_MAX = 100_000;
    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    private final SequenceStyleGenerator generator;
    private final DatabaseStructure real;
    private final String name;
    private final @Nullable OptimizerClaim claim;
    private final Map<String, Long> acceptedUntilNanos = new ConcurrentHashMap<>();

    /** For each tenant, the size of the increment with which its last value was accepted. */
    private final Map<String, Long> increments = new ConcurrentHashMap<>();

    private volatile boolean warned;

    GeneratorGuard(
            SequenceStyleGenerator generator,
            SqlStringGenerationContext names,
            List<IdOptimizer> stopped) {
        this.generator = generator;
        this.real = generator.getDatabaseStructure();
        QualifiedName physical = real.getPhysicalName();
        this.name =
                names.format(
                        new QualifiedSequenceName(
                                physical.getCatalogName(),
                                physical.getSchemaName(),
                                physical.getObjectName()));
        IdOptimizer optimizer = SequenceGenerators.describe(generator.getOptimizer());
        this.claim = optimizer == null ? null : new OptimizerClaim(optimizer, stopped);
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

    /** Puts this guard into its generator. Hibernate has no API for that. */
    void install() throws ReflectiveOperationException {
        Field field = SequenceStyleGenerator.class.getDeclaredField("databaseStructure");
        if (!field.trySetAccessible()) {
            throw new IllegalAccessException("Hibernate's module is not open to the driver");
        }
        field.set(generator, this);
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

    private interface Action {
        void run(OptimizerClaim claim, Connection cluster, SequenceName name) throws SQLException;
    }

    private void inCluster(Connection connection, Action action) throws SQLException {
        if (!reachesCluster(connection)) {
            return;
        }
        if (connection.isWrapperFor(GlobalSequences.class)) {
            GlobalSequences global = connection.unwrap(GlobalSequences.class);
            GlobalName listed = global.find(name);
            try {
                if (listed != null) {
                    SequenceName sequence = new SequenceName(listed.schema(), listed.name());
                    run(action, global.clusterConnection(), sequence);
                }
            } catch (SQLException e) {
                throw RoutingErrors.ofCluster(e);
            }
        } else {
            SqlText.Name read = NameText.read(name, Vendor.NEXTVAL);
            if (read != null) {
                String schema = Objects.requireNonNullElse(read.qualifier(), "");
                run(action, connection, new SequenceName(schema, read.name()));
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
                            + generator.getOptimizer().getClass().getName()
                            + " takes from sequence "
                            + sequence
                            + "; make sure that all applications of that sequence use it");
        }
    }

    /** Describes what failed, for the message of an exception. */
    String failure(SQLException cause) {
        return "could not use sequence " + name + " of the Nextval cluster: " + cause.getMessage();
    }

    @Override
    public AccessCallback buildCallback(SharedSessionContractImplementor session) {
        AccessCallback callback = real.buildCallback(session);
        String tenant = Objects.requireNonNullElse(callback.getTenantIdentifier(), "");
        Long until = acceptedUntilNanos.get(tenant);
        if (until == null || until - System.nanoTime() < 0) {
            renew(session, tenant, until != null);
        }
        if (claim == null || claim.optimizer().equals(IdOptimizer.NONE)) {
            return callback;
        }
        // A proxy, because getNextValue has another return type in Hibernate 8.
        IdOptimizer optimizer = claim.optimizer();
        return (AccessCallback)
                Proxy.newProxyInstance(
                        AccessCallback.class.getClassLoader(),
                        new Class<?>[] {AccessCallback.class},
                        (proxy, method, arguments) ->
                                method.getName().equals("getNextValue")
                                        ? nextValue(session, tenant, optimizer, callback, method)
                                        : invoke(callback, method, arguments));
    }

    /** Draws a value from which the optimizer may take its ids. */
    private Object nextValue(
            SharedSessionContractImplementor session,
            String tenant,
            IdOptimizer optimizer,
            AccessCallback callback,
            Method draw)
            throws Throwable {
        while (true) {
            long before = increments.getOrDefault(tenant, 0L);
            Object value;
            long increment;
            try (IncrementProbe probe = IncrementProbe.open()) {
                value = invoke(callback, draw, null);
                increment = probe.increment();
            }
            if (increment == 0) {
                return value; // from the database's own sequence
            } else if (optimizer.repeatsItself(increment)) {
                throw stop(session, tenant, tooSmall(optimizer, increment));
            }
            // The optimizer may now overlap another, whose ids the value may already have met.
            boolean lowered = Math.abs(increment) < before;
            if (lowered) {
                renew(session, tenant, false);
            }
            increments.put(tenant, Math.abs(increment));
            if (!lowered) {
                return value;
            }
        }
    }

    private static Object invoke(Object target, Method method, Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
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

    /** Returns the error to throw. The tenant's next id needs a new claim. */
    private RuntimeException stop(
            SharedSessionContractImplementor session, String tenant, SQLException cause) {
        acceptedUntilNanos.remove(tenant);
        return session.getJdbcServices().getSqlExceptionHelper().convert(cause, failure(cause));
    }

    private void renew(SharedSessionContractImplementor session, String tenant, boolean accepted) {
        SQLException failure =
                session.doReturningWork(
                        connection -> attempt(connection, accepted ? AGAIN_TIMEOUT_SECONDS : 0));
        if (failure != null && (!accepted || OptimizerClaim.isRefusal(failure))) {
            throw stop(session, tenant, failure);
        }
        if (acceptedUntilNanos.size() >= TENANTS_MAX) {
            acceptedUntilNanos.clear();
            increments.clear();
        }
        acceptedUntilNanos.put(tenant, System.nanoTime() + AGAIN_NANOS);
    }

    private @Nullable SQLException attempt(Connection connection, int timeoutSeconds) {
        try {
            check(connection, timeoutSeconds);
            return null;
        } catch (SQLException e) {
            return e;
        }
    }

    @Override
    public QualifiedName getPhysicalName() {
        return real.getPhysicalName();
    }

    @Override
    public int getTimesAccessed() {
        return real.getTimesAccessed();
    }

    @Override
    public int getInitialValue() {
        return real.getInitialValue();
    }

    @Override
    public int getIncrementSize() {
        return real.getIncrementSize();
    }

    @Override
    public void registerExportables(Database database) {
        real.registerExportables(database);
    }

    @Override
    public void initialize(SqlStringGenerationContext names) {
        real.initialize(names);
    }

    @Override
    public boolean isPhysicalSequence() {
        return real.isPhysicalSequence();
    }
}

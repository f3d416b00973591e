package io.nextval.hibernate.optimizers;

import io.nextval.client.IdWait;
import io.nextval.client.Threads;
import io.nextval.client.reserve.GeneratorDraw;
import io.nextval.client.reserve.ReserveUser;
import io.nextval.hibernate.cluster.OptimizerClaim;
import io.nextval.numbering.Log;
import io.nextval.numbering.SequenceName;
import io.nextval.routing.text.NameText;
import io.nextval.routing.text.SqlText;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.GlobalSequences;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.wire.Granted;
import io.nextval.wire.optimizers.IdOptimizer;

import org.hibernate.boot.model.relational.Database;
import org.hibernate.boot.model.relational.QualifiedName;
import org.hibernate.boot.model.relational.QualifiedSequenceName;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.id.enhanced.AccessCallback;
import org.hibernate.id.enhanced.DatabaseStructure;
import org.hibernate.id.enhanced.PooledLoThreadLocalOptimizer;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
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
 * checks the increment with which each value was drawn, before the optimizer sees that value. The
 * values of a pooling optimizer come from the JVM's reserve.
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

    /** Null unless the optimizer has given up the order across JVMs. */
    private final @Nullable ReserveUser reserve;

    private final IdWait.Subject subject;

    /** Null unless the optimizer draws under a lock. */
    private final @Nullable OptimizerQueue queue;

    private final Map<String, Long> acceptedUntilNanos = new ConcurrentHashMap<>();

    /** For each tenant, the size of the increment with which its last value was accepted. */
    private final Map<String, Long> increments = new ConcurrentHashMap<>();

    private volatile boolean warned;

    /**
     * Whether a connection has taken the sequence from a cluster. A local one is left to Hibernate.
     */
    private volatile boolean global;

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
        this.reserve =
                optimizer == null || optimizer.equals(IdOptimizer.NONE)
                        ? null
                        : new ReserveUser(optimizer.toString(), 1);
        this.subject = new IdWait.Subject(Log.oneLine("sequence " + name));
        this.queue =
                reserve == null || generator.getOptimizer() instanceof PooledLoThreadLocalOptimizer
                        ? null
                        : new OptimizerQueue(subject);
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
        global = true;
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
        return "could not use sequence "
                + name
                + " of the Nextval cluster: "
                + String.valueOf(cause.getMessage()).replaceFirst("^Nextval cluster: ", "");
    }

    @Override
    public AccessCallback buildCallback(SharedSessionContractImplementor session) {
        AccessCallback callback = real.buildCallback(session);
        String tenant = Objects.requireNonNullElse(callback.getTenantIdentifier(), "");
        long arrived = System.nanoTime();
        Long until = acceptedUntilNanos.get(tenant);
        if (until == null) {
            IdWait.run(subject, arrived, () -> claim(session, tenant));
        } else if (until - arrived < 0
                && acceptedUntilNanos.replace(tenant, until, arrived + AGAIN_NANOS)) {
            claimInBackground(session, tenant);
        }
        OptimizerQueue turns = global ? queue : null;
        try {
            if (turns != null) {
                turns.enter();
            }
        } catch (SQLException e) {
            throw session.getJdbcServices().getSqlExceptionHelper().convert(e, failure(e));
        }
        // A proxy, because getNextValue has another return type in Hibernate 8.
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("getNextValue")) {
                        return IdWait.run(
                                subject, arrived, () -> draw(session, tenant, callback, method));
                    } else if (turns != null) {
                        turns.reachedTheLock(); // under it, an optimizer first asks for the tenant
                    }
                    return invoke(callback, method, arguments);
                };
        return (AccessCallback)
                Proxy.newProxyInstance(
                        AccessCallback.class.getClassLoader(),
                        new Class<?>[] {AccessCallback.class},
                        handler);
    }

    private Object draw(
            SharedSessionContractImplementor session,
            String tenant,
            AccessCallback callback,
            Method draw)
            throws Throwable {
        if (claim == null || reserve == null) {
            return invoke(callback, draw, null);
        }
        IdOptimizer optimizer = claim.optimizer();
        ReserveUser values = reserve;
        IdWait.Calls<Object, Throwable> next =
                () -> nextValue(session, tenant, optimizer, values, callback, draw);
        return queue == null || !global ? next.run() : queue.draw(next);
    }

    /** Takes a value from which the optimizer may take its ids. */
    private Object nextValue(
            SharedSessionContractImplementor session,
            String tenant,
            IdOptimizer optimizer,
            ReserveUser values,
            AccessCallback callback,
            Method draw)
            throws Throwable {
        while (true) {
            long before = increments.getOrDefault(tenant, 0L);
            Object value;
            Granted drawn;
            try (GeneratorDraw statement = GeneratorDraw.of(values)) {
                value = invoke(callback, draw, null);
                drawn = statement.value();
            }
            if (drawn == null) {
                return value; // from the database's own sequence
            }
            long increment = drawn.increment();
            if (optimizer.repeatsItself(increment)) {
                throw stop(session, tenant, tooSmall(optimizer, increment));
            }
            // The optimizer may now overlap another, whose ids the value may already have met.
            boolean lowered = Math.abs(increment) < before;
            if (lowered) {
                claim(session, tenant);
                values.discard("its increment was lowered");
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
        if (reserve != null && OptimizerClaim.isRefusal(cause)) {
            reserve.discard("its optimizer would repeat ids");
        }
        return session.getJdbcServices().getSqlExceptionHelper().convert(cause, failure(cause));
    }

    private String claim(SharedSessionContractImplementor session, String tenant) {
        SQLException failure = session.doReturningWork(this::attempt);
        if (failure != null) {
            throw stop(session, tenant, failure);
        }
        if (acceptedUntilNanos.size() >= TENANTS_MAX) {
            acceptedUntilNanos.clear();
            increments.clear();
        }
        acceptedUntilNanos.put(tenant, System.nanoTime() + AGAIN_NANOS);
        return tenant;
    }

    /** No id waits for a repetition. After a refusal, the next id claims again, and fails. */
    private void claimInBackground(SharedSessionContractImplementor session, String tenant) {
        Action later =
                (claim, cluster, sequence) ->
                        Threads.execute(
                                "nextval-claim",
                                () -> {
                                    try {
                                        claim.send(cluster, sequence, AGAIN_TIMEOUT_SECONDS);
                                    } catch (SQLException e) {
                                        if (OptimizerClaim.isRefusal(e)) {
                                            acceptedUntilNanos.remove(tenant);
                                        }
                                    }
                                });
        session.doWork(
                connection -> {
                    try {
                        inCluster(connection, later);
                    } catch (SQLException e) {
                        LOGGER.log(Level.FINE, "cannot repeat the claim of the optimizer", e);
                    }
                });
    }

    /** Gives up the reserve. */
    void leave() {
        if (reserve != null) {
            reserve.leave();
        }
    }

    /** Returns the sequence's name in the database's syntax. */
    String name() {
        return name;
    }

    private @Nullable SQLException attempt(Connection connection) {
        try {
            check(connection, 0);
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

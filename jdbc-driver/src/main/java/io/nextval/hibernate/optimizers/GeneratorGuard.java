package io.nextval.hibernate.optimizers;

import io.nextval.client.ClientException;
import io.nextval.client.IdWait;
import io.nextval.client.reserve.GeneratorDraw;
import io.nextval.client.reserve.ReserveUser;
import io.nextval.hibernate.cluster.OptimizerClaim;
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
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Objects;

/**
 * Keeps one of Hibernate's sequence generators from issuing ids until the cluster has accepted its
 * optimizer, and gives it the values of the sequence's reserve, if it has one. Thread-safe.
 *
 * <p>The guard takes the place of the generator's {@link DatabaseStructure}, which the generator
 * calls with the session before each id. So it sees the connection of each tenant, and also a
 * sequence that was missing or unreachable at startup.
 *
 * <p>A claim holds for one increment, which ALTER SEQUENCE can lower at any time. So the guard also
 * checks the increment with which each value was drawn, before the optimizer sees that value.
 */
final class GeneratorGuard implements DatabaseStructure {
    private final SequenceStyleGenerator generator;
    private final DatabaseStructure real;
    private final GeneratorClaims claims;

    /** Null for a class of the application's own. */
    private final @Nullable IdOptimizer optimizer;

    private final boolean ofRevisions;

    /** Null if the generator must stay close to the order across JVMs. */
    private final @Nullable ReserveUser reserve;

    /** Null unless the optimizer draws under a lock. */
    private final @Nullable LockWaiters waiters;

    /**
     * @param ofRevisions whether Envers orders its history by the generator's ids
     */
    GeneratorGuard(
            SequenceStyleGenerator generator,
            boolean ofRevisions,
            SqlStringGenerationContext names,
            List<IdOptimizer> stopped) {
        this.generator = generator;
        this.ofRevisions = ofRevisions;
        this.real = generator.getDatabaseStructure();
        QualifiedName physical = real.getPhysicalName();
        String name =
                names.format(
                        new QualifiedSequenceName(
                                physical.getCatalogName(),
                                physical.getSchemaName(),
                                physical.getObjectName()));
        this.optimizer = SequenceGenerators.describe(generator.getOptimizer());
        this.claims =
                new GeneratorClaims(
                        name,
                        generator.getOptimizer().getClass(),
                        optimizer == null ? null : new OptimizerClaim(optimizer, stopped));
        this.reserve =
                pools() && !ofRevisions
                        ? new ReserveUser(String.valueOf(optimizer), 1, false)
                        : null;
        this.waiters =
                pools() && !(generator.getOptimizer() instanceof PooledLoThreadLocalOptimizer)
                        ? new LockWaiters()
                        : null;
    }

    private boolean pools() {
        return optimizer != null && !optimizer.equals(IdOptimizer.NONE);
    }

    GeneratorClaims claims() {
        return claims;
    }

    /** Puts this guard into its generator. Hibernate has no API for that. */
    void install() throws ReflectiveOperationException {
        Field field = SequenceStyleGenerator.class.getDeclaredField("databaseStructure");
        if (!field.trySetAccessible()) {
            throw new IllegalAccessException("Hibernate's module is not open to the driver");
        }
        field.set(generator, this);
    }

    @Override
    public AccessCallback buildCallback(SharedSessionContractImplementor session) {
        AccessCallback callback = real.buildCallback(session);
        String tenant = Objects.requireNonNullElse(callback.getTenantIdentifier(), "");
        LockWaiters.@Nullable Waiter waiter;
        try {
            claims.require(session, tenant);
            waiter = waiters == null ? null : waiters.arrive();
        } catch (SQLException | ClientException e) {
            throw stop(session, e);
        }
        // A proxy, because getNextValue has another return type in Hibernate 8.
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (waiter != null) {
                        waiter.holdsTheLock(); // an optimizer calls back only under its lock
                    }
                    if (!method.getName().equals("getNextValue")) {
                        return invoke(callback, method, arguments);
                    }
                    Object sequence = claims.sequenceOf(tenant);
                    IdWait.Calls<Object, Throwable> draw =
                            () -> nextValue(session, tenant, callback, method);
                    try {
                        return waiter == null
                                ? IdWait.run(sequence, draw)
                                : waiter.draw(sequence, draw);
                    } catch (ClientException e) {
                        throw stop(session, e);
                    }
                };
        return (AccessCallback)
                Proxy.newProxyInstance(
                        AccessCallback.class.getClassLoader(),
                        new Class<?>[] {AccessCallback.class},
                        handler);
    }

    /** Takes a value from which the optimizer may take its ids. */
    private Object nextValue(
            SharedSessionContractImplementor session,
            String tenant,
            AccessCallback callback,
            Method draw)
            throws Throwable {
        if (optimizer == null) {
            return invoke(callback, draw, null);
        }
        while (true) {
            Object value;
            Granted drawn;
            try (GeneratorDraw statement = openDraw()) {
                value = invoke(callback, draw, null);
                drawn = statement.value(); // null for the database's own sequence
            }
            try {
                if (drawn == null
                        || !pools()
                        || claims.accepts(session, tenant, drawn.increment())) {
                    return value;
                }
            } catch (SQLException e) {
                throw stop(session, e);
            }
            discard("its increment was lowered");
        }
    }

    private GeneratorDraw openDraw() {
        if (reserve != null) {
            return GeneratorDraw.of(reserve);
        }
        return ofRevisions ? GeneratorDraw.withoutReserve() : GeneratorDraw.ordered();
    }

    private static Object invoke(Object target, Method method, Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** Returns the error to throw. */
    private RuntimeException stop(SharedSessionContractImplementor session, Exception cause) {
        SQLException error =
                cause instanceof SQLException sql
                        ? sql
                        : new SQLTransientException(
                                cause.getMessage(), ClientException.NO_ANSWER, cause);
        if (OptimizerClaim.isRefusal(error)) {
            discard("its optimizer would repeat ids");
        }
        return session.getJdbcServices()
                .getSqlExceptionHelper()
                .convert(error, claims.failure(error));
    }

    private void discard(String reason) {
        if (reserve != null) {
            reserve.discard(reason);
        }
    }

    /** Gives up the reserve. */
    void leave() {
        if (reserve != null) {
            reserve.leave();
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

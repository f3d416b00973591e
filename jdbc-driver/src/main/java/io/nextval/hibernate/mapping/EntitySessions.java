package io.nextval.hibernate.mapping;

import io.nextval.numbering.sql.database.Connections;

import org.hibernate.CacheMode;
import org.hibernate.FlushMode;
import org.hibernate.JDBCException;
import org.hibernate.Session;
import org.hibernate.SessionBuilder;
import org.hibernate.SessionFactory;
import org.hibernate.Transaction;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.resource.transaction.spi.TransactionCoordinatorBuilder;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Opens the sessions in which documents are read. They have no filter, so they see the rows of all
 * tenants that share a table, and they bypass the second-level cache. Thread-safe.
 */
public final class EntitySessions {
    private static final String TENANT_FILTER = "_tenantId";

    private final SessionFactoryImplementor factory;
    private final boolean databasePerTenant;
    private final boolean isJta;

    /** Any tenant that a session has had; it shows the class of the identifiers. */
    private volatile @Nullable Object someTenant;

    public EntitySessions(SessionFactoryImplementor factory) {
        this.factory = factory;
        this.databasePerTenant = hasDatabasePerTenant(factory);
        this.isJta =
                factory.getServiceRegistry()
                        .requireService(TransactionCoordinatorBuilder.class)
                        .isJta();
    }

    /** Whether the tenant selects the database or the schema. */
    public static boolean hasDatabasePerTenant(SessionFactoryImplementor factory) {
        return factory.getSessionFactoryOptions().isMultiTenancyEnabled()
                || factory.getProperties().containsKey("hibernate.multi_tenant.schema_mapper");
    }

    public SessionFactoryImplementor factory() {
        return factory;
    }

    public boolean hasDatabasePerTenant() {
        return databasePerTenant;
    }

    public boolean isJta() {
        return isJta;
    }

    public void see(Object tenant) {
        someTenant = tenant;
    }

    /**
     * The tenant with this text; null if its class has no known text form. Only {@code @TenantId}
     * tells Hibernate that class.
     */
    public @Nullable Object tenant(String text) {
        Object example = someTenant;
        Class<?> type =
                example != null
                        ? example.getClass()
                        : factory.getTenantIdentifierJavaType().getJavaTypeClass();
        return type.isEnum()
                ? Stream.of(type.getEnumConstants())
                        .filter(each -> each.toString().equals(text))
                        .findFirst()
                        .orElse(null)
                : KeyForm.value(type == Object.class ? String.class : type, text);
    }

    /**
     * Runs work that only reads, in a session of its own.
     *
     * @param tenant that of the database; null if all share one
     */
    public <T> T read(@Nullable Object tenant, Function<Session, T> work) {
        if (isJta) {
            try (Session session = open(builder(tenant))) {
                return work.apply(session);
            }
        }
        return inTransaction(tenant, work);
    }

    /** Reads with a connection of the caller, in whatever transaction that has. */
    public <T> T read(@Nullable Object tenant, Connection connection, Function<Session, T> work) {
        try (Session session =
                open(builder(tenant).connection(connection).autoJoinTransactions(false))) {
            return work.apply(session);
        }
    }

    /** The connections of a tenant, outside any transaction of Hibernate or JTA. */
    public Connections connections(@Nullable Object tenant) {
        return new Connections() {
            @Override
            public <T> T lend(Work<T> work) throws SQLException {
                try (Session session = open(tenant)) {
                    // Hibernate would log and convert the errors that the numbering expects.
                    return work.with(
                            ((SharedSessionContractImplementor) session)
                                    .getJdbcCoordinator()
                                    .getLogicalConnection()
                                    .getPhysicalConnection());
                } catch (JDBCException e) {
                    throw e.getSQLException();
                }
            }
        };
    }

    public Session open(@Nullable Object tenant) {
        return open(builder(tenant));
    }

    private <T> T inTransaction(@Nullable Object tenant, Function<Session, T> work) {
        try (Session session = open(builder(tenant))) {
            Transaction transaction = session.beginTransaction();
            try {
                return work.apply(session);
            } finally {
                if (transaction.isActive()) {
                    transaction.rollback();
                }
            }
        }
    }

    private SessionBuilder builder(@Nullable Object tenant) {
        SessionBuilder builder =
                ((SessionFactory) factory).withOptions().noInterceptor().autoClose(false);
        Object given =
                tenant != null || !factory.getDefinedFilterNames().contains(TENANT_FILTER)
                        ? tenant
                        : anyTenant();
        return given == null ? builder : builder.tenantIdentifier(given);
    }

    /** With {@code @TenantId}, a session needs a tenant even if it disables the filter. */
    private @Nullable Object anyTenant() {
        Class<?> type = factory.getTenantIdentifierJavaType().getJavaTypeClass();
        return someTenant != null
                ? someTenant
                : type.isEnum()
                        ? type.getEnumConstants()[0]
                        : type == UUID.class ? new UUID(0, 0) : tenant("0");
    }

    private Session open(SessionBuilder builder) {
        Session session = builder.openSession();
        session.setHibernateFlushMode(FlushMode.MANUAL);
        session.setCacheMode(CacheMode.IGNORE);
        session.setDefaultReadOnly(true);
        factory.getDefinedFilterNames().forEach(session::disableFilter);
        return session;
    }
}

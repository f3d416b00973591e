package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.aftercommit.CommitListeners;
import io.nextval.hibernate.aftercommit.MappedTable;
import io.nextval.hibernate.cluster.ClusterErrors;
import io.nextval.hibernate.documents.FactoryDocuments;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.numbering.Document;

import jakarta.persistence.EntityManagerFactory;

import org.hibernate.Hibernate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.resource.jdbc.internal.LogicalConnectionManagedImpl;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Duration;

/** Access to the numbering of entities with {@link NextvalSequence#afterCommit()}. Thread-safe. */
public final class NextvalDocuments {
    private NextvalDocuments() {}

    /**
     * Waits until the committed row of an entity has its number, and copies that into the object,
     * with the date if the numbering sets it. Call it outside any transaction. If the entity's
     * session is still open on this thread, it first returns its connection to the pool.
     *
     * @return false after the timeout or an interrupt; the row still gets its number later
     * @throws IllegalStateException if the entity's session is in a transaction
     * @throws IllegalArgumentException if the entity has no id, or no attribute with afterCommit
     * @throws org.hibernate.JDBCException with 02000 if there is no committed row, 55000 if it is a
     *     draft or is held, or the error with which the cluster or the database refuses its number
     */
    public static boolean await(EntityManagerFactory factory, Object entity, Duration timeout) {
        SessionFactoryImplementor sessions = factory.unwrap(SessionFactoryImplementor.class);
        FactoryDocuments documents = documents(sessions);
        Object target = Hibernate.unproxy(requireNonNull(entity, "entity"));
        MappedTable table = documents.tables().of(target.getClass().getName());
        if (table == null) {
            throw new IllegalArgumentException(
                    target.getClass().getName()
                            + " is no entity with @NextvalSequence(afterCommit = true)");
        }
        MappedAttribute attribute = table.attribute();
        if (!attribute
                .definition()
                .isUnset(
                        attribute.persister(sessions).getPropertyValue(target, attribute.name()))) {
            return true;
        }
        Object id = factory.getPersistenceUnitUtil().getIdentifier(target);
        if (id == null) {
            throw new IllegalArgumentException(
                    "the "
                            + target.getClass().getName()
                            + " has no id; pass the persisted object, or the result of merge");
        }
        CommitListeners.Watch watch = documents.commits().watch(target);
        if (watch != null && watch.thread.refersTo(Thread.currentThread())) {
            releaseConnection(watch.session.get());
        }
        var resolver = sessions.getCurrentTenantIdentifierResolver();
        Object tenant =
                documents.ofConnections(
                        watch != null
                                ? watch.tenant
                                : resolver == null
                                        ? null
                                        : resolver.resolveCurrentTenantIdentifier());
        try {
            Document row = documents.tables().await(table, tenant, id, timeout);
            if (row != null) {
                documents.awaited().put(target, table.copy(row, target));
            }
            return row != null;
        } catch (SQLException e) {
            throw ClusterErrors.of(
                    "could not get a number of sequence " + attribute.definition().sequence(), e);
        }
    }

    /**
     * Has a tenant's database or schema searched for unfinished documents from now on. Call it at
     * startup for each tenant, because Hibernate cannot list them. It has no effect if all tenants
     * share their tables.
     */
    public static void addTenant(EntityManagerFactory factory, Object tenant) {
        documents(factory.unwrap(SessionFactoryImplementor.class)).addTenant(tenant);
    }

    private static FactoryDocuments documents(SessionFactoryImplementor factory) {
        FactoryDocuments documents =
                Registration.service(factory.getServiceRegistry()).documents().get(factory);
        if (documents == null) {
            throw new IllegalArgumentException(
                    "the factory is closed, or has no entity with @NextvalSequence(afterCommit = true)");
        }
        return documents;
    }

    /**
     * Spring's sessions keep their connection until they are closed, and the numbering may need it.
     */
    private static void releaseConnection(@Nullable SharedSessionContractImplementor session) {
        if (session == null || !session.isOpen()) {
            return;
        } else if (session.isTransactionInProgress()) {
            throw new IllegalStateException(
                    "the number is drawn after the commit, so wait for it outside the transaction");
        }
        if (session.getJdbcCoordinator().getLogicalConnection()
                        instanceof LogicalConnectionManagedImpl held
                && held.isPhysicallyConnected()) {
            held.manualDisconnect();
        }
    }
}

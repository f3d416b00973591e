package io.nextval.hibernate.aftercommit;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.cluster.SchemaAction;
import io.nextval.hibernate.cluster.SequencePlaces;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.EntitySessions;
import io.nextval.hibernate.mapping.Finality;
import io.nextval.hibernate.mapping.SeriesOptions;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.TableOwner;

import org.hibernate.Hibernate;
import org.hibernate.JDBCException;
import org.hibernate.Session;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What Hibernate adds to the numbering of one physical table: the annotation's view of the
 * sequence, a method that tells drafts, and the caches. Thread-safe.
 */
final class EntityOwner implements TableOwner {
    private final NextvalCluster cluster;
    private final EntitySessions sessions;
    private final MappedTable table;
    private final Definition definition;
    private final @Nullable Object tenant;

    /** The tenants whose connections lead to this table; empty if all have the same. */
    private final Set<Object> tenants = ConcurrentHashMap.newKeySet();

    EntityOwner(
            NextvalCluster cluster,
            EntitySessions sessions,
            MappedTable table,
            @Nullable Object tenant) {
        this.cluster = cluster;
        this.sessions = sessions;
        this.table = table;
        this.definition = table.attribute().definition();
        this.tenant = tenant;
        if (tenant != null) {
            tenants.add(tenant);
        }
    }

    void share(Object other) {
        tenants.add(other);
    }

    void unshare(Object other) {
        tenants.remove(other);
    }

    @Override
    public List<Object> tenants() {
        return List.copyOf(tenants);
    }

    @Override
    public String createStatement(SequenceName sequence) {
        return (sequence.schema().isEmpty()
                        ? ""
                        : "CREATE SCHEMA IF NOT EXISTS " + sequence.schemaSql() + "; ")
                + cluster.createSql(sequence, definition.startWith(), definition);
    }

    /** A number is final, so the documents wait while it would not be what the annotation says. */
    @Override
    public void prepare(SequenceName sequence) throws SQLException {
        if (definition.sequence().hasTenant() && cluster.schemaAction() == SchemaAction.CREATE) {
            cluster.create(sequence, definition.startWith(), definition);
        }
        SeriesOptions actual = cluster.options(sequence);
        List<String> problems =
                actual == null ? List.of() : SequencePlaces.differences(table.attribute(), actual);
        if (!problems.isEmpty()) {
            throw new SQLException(
                    "the Nextval sequence %s does not match %s: %s. Change the annotation or the sequence. The annotation describes this one: %s"
                            .formatted(
                                    sequence,
                                    definition.where(),
                                    String.join("; ", problems),
                                    createStatement(sequence)),
                    "42P16");
        }
    }

    @Override
    public List<Document> review(List<Document> due) {
        if (tenants.size() > 1
                && definition.sequence().hasTenant()
                && table.attribute().tenantAttribute() == null) {
            String problem =
                    "several tenants share its table and have a sequence each, but the row does not show its tenant; add a @TenantId attribute";
            return due.stream().map(row -> row.withProblem(problem)).toList();
        }
        Finality finality = table.inJava();
        return finality == null
                ? due
                : Batches.of(due).stream()
                        .flatMap(batch -> review(batch, finality).stream())
                        .toList();
    }

    private List<Document> review(List<Document> rows, Finality finality) {
        return sessions.read(
                tenant,
                session -> {
                    loadAll(session, rows);
                    return rows.stream().map(row -> review(session, row, finality)).toList();
                });
    }

    /** Fills the session with one query. If one entity fails to load, each is loaded alone. */
    private void loadAll(Session session, List<Document> rows) {
        try {
            List<Object> unused =
                    session.createSelectionQuery(
                                    "from %s e where id(e) in (:ids)"
                                            .formatted(
                                                    requireNonNull(table.attribute().entity())
                                                            .getJpaEntityName()),
                                    Object.class)
                            .setParameterList(
                                    "ids", Batches.padded(rows.stream().map(Document::id).toList()))
                            .getResultList();
        } catch (JDBCException e) {
            throw e;
        } catch (RuntimeException e) {
            session.clear();
        }
    }

    private Document review(Session session, Document row, Finality finality) {
        try {
            Object entity = session.find(table.persister().getMappedClass(), row.id());
            if (entity == null) {
                return row.withProblem(
                        "Hibernate cannot load it to call "
                                + definition.when()
                                + "; use a SQL condition for when");
            }
            return finality.isFinal(Hibernate.unproxy(entity)) ? row : row.asDraft();
        } catch (RuntimeException e) {
            return row.withProblem(
                    definition.when()
                            + " has failed: "
                            + (e.getCause() == null ? e : e.getCause()));
        }
    }

    @Override
    public void changed(List<Document> rows) {
        EntityPersister persister = table.persister();
        for (Document row : persister.canWriteToCache() ? rows : List.<Document>of()) {
            CommitListeners.evict(persister, row.id(), row.tenant());
            if (table.attribute().tenantAttribute() == null) {
                tenants.forEach(each -> CommitListeners.evict(persister, row.id(), each));
            }
        }
        SessionFactoryImplementor factory = sessions.factory();
        if (factory.getSessionFactoryOptions().isQueryCacheEnabled()) {
            try (Session session = sessions.open(tenant)) {
                factory.getCache()
                        .getTimestampsCache()
                        .invalidate(
                                persister.getSynchronizedQuerySpaces(),
                                (SharedSessionContractImplementor) session);
            }
        }
    }
}

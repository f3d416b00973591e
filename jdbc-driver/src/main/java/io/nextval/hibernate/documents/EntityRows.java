package io.nextval.hibernate.documents;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.mapping.EntitySessions;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.MappingRules;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.database.JdbcColumns;

import org.hibernate.Session;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the numbers of one attribute with {@code settle} in one database, without loading entities
 * where it can. Thread-safe.
 */
final class EntityRows {
    final EntitySessions sessions;
    final MappedAttribute attribute;
    final EntityPersister persister;

    /** The tenant of the database; null if all tenants share one. */
    final @Nullable Object tenant;

    private volatile boolean isolationChecked;

    EntityRows(EntitySessions sessions, MappedAttribute attribute, @Nullable Object tenant) {
        this.sessions = sessions;
        this.attribute = attribute;
        this.tenant = tenant;
        this.persister = attribute.persister(sessions.factory());
    }

    String name() {
        return requireNonNull(attribute.entity()).getJpaEntityName()
                + (tenant == null ? "" : " of tenant " + tenant);
    }

    String from() {
        return " from " + requireNonNull(attribute.entity()).getJpaEntityName() + " e";
    }

    SequenceName sequence() {
        SequenceName name = attribute.definition().sequence();
        return tenant == null ? name : name.withTenant(tenant.toString());
    }

    Map<Object, Document> read(List<Object> ids) {
        return sessions.read(tenant, session -> read(session, ids));
    }

    Map<Object, Document> read(Session session, List<Object> ids) {
        if (!isolationChecked) {
            int unused = session.doReturningWork(JdbcColumns::requireCommittedReads);
            isolationChecked = true;
        }
        Map<Object, Document> found = new HashMap<>();
        if (!MappingRules.hasSimpleId(persister)) {
            for (Object id : ids) {
                Object entity = session.find(persister.getMappedClass(), id);
                if (entity != null) {
                    Object number =
                            attribute.isId()
                                    ? id
                                    : persister.getPropertyValue(entity, attribute.name());
                    found.put(id, Document.of(id, Document.text(number)));
                }
            }
            return found;
        }
        String id = "e." + persister.getIdentifierPropertyName();
        for (Object[] row :
                session.createSelectionQuery(
                                "select "
                                        + id
                                        + ", e."
                                        + attribute.name()
                                        + from()
                                        + " where "
                                        + id
                                        + " in (:ids)",
                                Object[].class)
                        .setParameterList("ids", Batches.padded(ids))
                        .getResultList()) {
            found.put(row[0], Document.of(row[0], Document.text(row[1])));
        }
        return found;
    }
}

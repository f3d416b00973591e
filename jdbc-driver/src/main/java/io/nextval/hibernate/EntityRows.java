package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.ArgumentAttribute.Role;
import io.nextval.jdbc.values.Parameters;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Databases;
import io.nextval.numbering.Document;
import io.nextval.numbering.SequenceName;

import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the rows of one numbered attribute in one database, without loading entities where it can.
 * Thread-safe.
 */
final class EntityRows {
    final EntitySessions sessions;
    final MappedAttribute attribute;
    final EntityPersister persister;

    /** The tenant of the database; null if all tenants share one. */
    final @Nullable Object tenant;

    /** Null unless only a method of the entity tells a draft. */
    final @Nullable Finality inJava;

    /** The HQL condition for a final document; null if there is none. */
    final @Nullable String isFinal;

    private final List<String> selected = new ArrayList<>();
    private final int numberAt;
    private final int seriesAt;
    private final int dateAt;
    private final int tenantAt;
    private final int finalAt;
    private final String byIds;
    private volatile boolean isolationChecked;

    EntityRows(EntitySessions sessions, MappedAttribute attribute, @Nullable Object tenant) {
        this.sessions = sessions;
        this.attribute = attribute;
        this.tenant = tenant;
        this.persister = attribute.persister(sessions.factory());
        Definition definition = attribute.definition();
        boolean all = definition.afterCommit();
        Finality finality =
                all && !definition.when().isEmpty()
                        ? new Finality(definition, persister.getMappedClass())
                        : null;
        boolean inTable = List.of(persister.getPropertyNames()).contains(definition.when());
        this.inJava = inTable ? null : finality;
        this.isFinal =
                finality != null && inTable
                        ? "e."
                                + definition.when()
                                + (finality.isBoolean() ? " = true" : " is not null")
                        : null;
        ArgumentAttribute series = ArgumentAttribute.of(definition, Role.SERIES);
        String ofTenant = attribute.tenantAttribute();
        selected.add(id());
        numberAt = select("e." + attribute.name());
        seriesAt = all && series != null ? select("e." + series.path(persister).getKey()) : -1;
        dateAt = all && !definition.date().isEmpty() ? select("e." + definition.date()) : -1;
        tenantAt = all && ofTenant != null ? select("e." + ofTenant) : -1;
        finalAt =
                finality == null
                        ? -1
                        : select(
                                isFinal == null
                                        ? "e"
                                        : "case when " + isFinal + " then 1 else 0 end");
        byIds = "select " + String.join(", ", selected) + from() + " where " + id() + " in (:ids)";
    }

    private int select(String item) {
        selected.add(item);
        return selected.size() - 1;
    }

    String name() {
        return requireNonNull(attribute.entity()).getJpaEntityName()
                + (tenant == null ? "" : " of tenant " + tenant);
    }

    String from() {
        return " from " + requireNonNull(attribute.entity()).getJpaEntityName() + " e";
    }

    String id() {
        return "e." + persister.getIdentifierPropertyName();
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
            session.doWork(Databases::requireCommittedReads);
            isolationChecked = true;
        }
        Map<Object, Document> found = new HashMap<>();
        if (!MappingRules.hasSimpleId(persister)) {
            for (Object id : ids) {
                Object entity = session.find(persister.getMappedClass(), id);
                if (entity != null) {
                    found.put(
                            id,
                            new Document(
                                    id,
                                    tenant,
                                    null,
                                    null,
                                    Databases.text(
                                            attribute.isId()
                                                    ? id
                                                    : persister.getPropertyValue(
                                                            entity, attribute.name())),
                                    true));
                }
            }
            return found;
        }
        for (Object[] row :
                session.createSelectionQuery(byIds, Object[].class)
                        .setParameterList("ids", Batches.padded(ids))
                        .getResultList()) {
            Object series = seriesAt < 0 ? null : row[seriesAt];
            Document document =
                    new Document(
                            row[0],
                            tenantAt < 0 ? tenant : row[tenantAt],
                            series == null
                                    ? null
                                    : series instanceof byte[] bytes
                                            ? Parameters.text(bytes)
                                            : series.toString().stripTrailing(),
                            dateAt < 0 ? null : day(row[dateAt]),
                            Databases.text(row[numberAt]),
                            finalAt < 0
                                    || (inJava != null
                                            ? inJava.isFinal(Hibernate.unproxy(row[finalAt]))
                                            : ((Number) row[finalAt]).intValue() == 1));
            found.put(row[0], document);
        }
        return found;
    }

    /** Null for anything but a date, such as the mark of a lazy attribute. */
    static @Nullable LocalDate day(@Nullable Object date) {
        return date instanceof java.sql.Date sql
                ? sql.toLocalDate()
                : date instanceof LocalDate local ? local : null;
    }
}

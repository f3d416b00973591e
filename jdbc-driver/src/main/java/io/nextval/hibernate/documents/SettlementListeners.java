package io.nextval.hibernate.documents;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.hibernate.aftercommit.MappedTable;
import io.nextval.hibernate.cluster.ClusterErrors;
import io.nextval.hibernate.mapping.DateValues;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.SeriesOptions;

import org.hibernate.HibernateException;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.event.spi.PostUpdateEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.event.spi.PreUpsertEvent;
import org.hibernate.event.spi.PreUpsertEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells {@link Settlements} which rows a session has written, and refuses the writes that would
 * make a number wrong. Only Hibernate calls the listener methods. Thread-safe.
 */
public final class SettlementListeners
        implements PostInsertEventListener,
                PostUpdateEventListener,
                PreUpdateEventListener,
                PreUpsertEventListener {
    private final ClusterService service;
    private final SessionFactory factory;
    private final Settlements settlements;

    /** The attributes with settle, when or afterCommit, by entity name. */
    private final Map<String, List<MappedAttribute>> entities = new HashMap<>();

    public SettlementListeners(
            ClusterService service, SessionFactory factory, List<MappedAttribute> attributes) {
        this.factory = factory;
        this.service = service;
        this.settlements = service.settlements();
        for (MappedAttribute each : attributes) {
            each.entityNames()
                    .forEach(
                            name ->
                                    entities.computeIfAbsent(name, first -> new ArrayList<>())
                                            .add(each));
        }
    }

    public void addTo(EventListenerRegistry registry) {
        // Before the application's callbacks, which may change the entity.
        registry.getEventListenerGroup(EventType.POST_INSERT).prependListener(this);
        registry.getEventListenerGroup(EventType.POST_UPDATE).prependListener(this);
        registry.getEventListenerGroup(EventType.PRE_UPDATE).appendListener(this);
        registry.getEventListenerGroup(EventType.PRE_UPSERT).prependListener(this);
    }

    @Override
    public void onPostInsert(PostInsertEvent event) {
        if (concerns(event.getPersister())) {
            settlements.written(event.getEntity(), event.getId());
        }
    }

    @Override
    public void onPostUpdate(PostUpdateEvent event) {
        if (concerns(event.getPersister())) {
            settlements.written(event.getEntity(), event.getId());
        }
    }

    @Override
    public boolean onPreUpdate(PreUpdateEvent event) {
        for (MappedAttribute each :
                entities.getOrDefault(event.getPersister().getEntityName(), List.of())) {
            if (each.definition().keepsAccounts() && event.getOldState() != null) {
                checkDate(each, event);
            }
        }
        return false;
    }

    private void checkDate(MappedAttribute attribute, PreUpdateEvent event) {
        Definition definition = attribute.definition();
        EntityPersister persister = event.getPersister();
        int index = List.of(persister.getPropertyNames()).indexOf(definition.date());
        Object number =
                attribute.isId()
                        ? event.getId()
                        : persister.getPropertyValue(event.getEntity(), attribute.name());
        if (index < 0 || (definition.isUnset(number) && !definition.afterCommit())) {
            return;
        }
        String pending = settlements.dateOf(event.getEntity(), attribute);
        String zone = definition.options().timeZone();
        LocalDate drawn =
                pending != null
                        ? LocalDate.parse(pending)
                        : DateValues.day(event.getOldState()[index], zone);
        LocalDate stored = DateValues.day(event.getState()[index], zone);
        if (drawn != null
                && stored != null
                && !drawn.equals(stored)
                && options(definition)
                        .contradicts(drawn, stored, attribute.type() == IdType.STRING)) {
            Object current = definition.isUnset(number) ? storedNumber(event) : number;
            if (current != null) {
                throw new HibernateException(
                        "%s is %s, whose text or order requires the date %s rather than %s; keep the date, or replace the document with a new one"
                                .formatted(definition.where(), current, drawn, stored));
            }
        }
    }

    /**
     * The object may be older than the number of its row. If the row has none, the lock keeps the
     * numbering from storing one for the old date.
     */
    private @Nullable String storedNumber(PreUpdateEvent event) {
        FactoryDocuments documents = requireNonNull(service.documents().get(factory));
        MappedTable table =
                requireNonNull(documents.tables().of(event.getPersister().getEntityName()));
        SharedSessionContractImplementor session = documents.commits().sessionOf(event);
        return session == null
                ? null
                : session.doReturningWork(
                        connection -> table.lockNumber(connection, event.getId()));
    }

    /** A transaction with afterCommit must not need the cluster. */
    private SeriesOptions options(Definition definition) {
        try {
            return requireNonNullElse(
                    definition.sequence().hasTenant() || definition.afterCommit()
                            ? null
                            : service.cluster().options(definition.sequence()),
                    definition.options());
        } catch (SQLException e) {
            throw ClusterErrors.of("could not look up sequence " + definition.sequence(), e);
        }
    }

    @Override
    public boolean onPreUpsert(PreUpsertEvent event) {
        if (concerns(event.getPersister())) {
            throw new HibernateException(
                    event.getPersister().getEntityName()
                            + " has @NextvalSequence with settle, when or afterCommit, and upsert could store a void number or replace a stored one; use insert or update");
        }
        return false;
    }

    private boolean concerns(EntityPersister persister) {
        return entities.containsKey(persister.getEntityName());
    }

    @Override
    public boolean requiresPostCommitHandling(EntityPersister persister) {
        return false;
    }
}

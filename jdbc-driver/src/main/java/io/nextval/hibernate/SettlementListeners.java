package io.nextval.hibernate;

import org.hibernate.HibernateException;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostDeleteEvent;
import org.hibernate.event.spi.PostDeleteEventListener;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.event.spi.PostUpdateEventListener;
import org.hibernate.event.spi.PreUpsertEvent;
import org.hibernate.event.spi.PreUpsertEventListener;
import org.hibernate.persister.entity.EntityPersister;

import java.util.Set;

/**
 * Tells {@link Settlements} which rows a session has written. Only Hibernate calls the listener
 * methods. Thread-safe.
 */
final class SettlementListeners
        implements PostInsertEventListener,
                PostUpdateEventListener,
                PostDeleteEventListener,
                PreUpsertEventListener {
    private final Settlements settlements;

    /** The names of the entities that have an attribute with settle or when. */
    private final Set<String> entities;

    SettlementListeners(Settlements settlements, Set<String> entities) {
        this.settlements = settlements;
        this.entities = entities;
    }

    void addTo(EventListenerRegistry registry) {
        // Before the application's callbacks, which may change the entity.
        registry.getEventListenerGroup(EventType.POST_INSERT).prependListener(this);
        registry.getEventListenerGroup(EventType.POST_UPDATE).prependListener(this);
        registry.getEventListenerGroup(EventType.POST_DELETE).prependListener(this);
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
    public void onPostDelete(PostDeleteEvent event) {
        if (concerns(event.getPersister())) {
            settlements.deleted(event.getEntity());
        }
    }

    @Override
    public boolean onPreUpsert(PreUpsertEvent event) {
        if (concerns(event.getPersister())) {
            throw new HibernateException(
                    event.getPersister().getEntityName()
                            + " has @NextvalSequence with settle or when, and upsert could store a void number or replace a stored one; use insert or update");
        }
        return false;
    }

    private boolean concerns(EntityPersister persister) {
        return entities.contains(persister.getEntityName());
    }

    @Override
    public boolean requiresPostCommitHandling(EntityPersister persister) {
        return false;
    }
}

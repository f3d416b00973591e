package io.nextval.hibernate.entities;

import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.WeakIdentityMap;

import jakarta.transaction.Synchronization;

import org.hibernate.Hibernate;
import org.hibernate.HibernateException;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.FlushEvent;
import org.hibernate.event.spi.FlushEventListener;
import org.hibernate.event.spi.MergeContext;
import org.hibernate.event.spi.MergeEvent;
import org.hibernate.event.spi.MergeEventListener;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.event.spi.PostUpdateEventListener;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.event.spi.PreInsertEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.event.spi.PreUpsertEvent;
import org.hibernate.event.spi.PreUpsertEventListener;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the rules of {@link NumberedEntity} at the events of one session factory. Only Hibernate
 * calls the listener methods. Thread-safe.
 *
 * <p>The listeners of inserts, updates and upserts must not call the event's {@code getSession}:
 * its return type differs between Hibernate's versions. They return false, which is no veto.
 */
public final class NumberListeners
        implements PreInsertEventListener,
                PostInsertEventListener,
                PreUpdateEventListener,
                PostUpdateEventListener,
                PreUpsertEventListener,
                PostLoadEventListener,
                MergeEventListener,
                FlushEventListener {
    /** By entity name. */
    private final Map<String, NumberedEntity> entities;

    private final WrittenStates written = new WrittenStates();

    private NumberListeners(Map<String, NumberedEntity> entities) {
        this.entities = Map.copyOf(entities);
    }

    /** Registers the listeners, unless only ids have the annotation. */
    public static void register(
            SessionFactoryImplementor factory,
            Metadata metadata,
            List<MappedAttribute> attributes,
            WeakIdentityMap<Object> awaited) {
        IdentityHashMap<Property, Definition> definitions = new IdentityHashMap<>();
        for (MappedAttribute each : attributes) {
            if (!each.isId()) {
                definitions.put(each.property(), each.definition());
            }
        }
        Map<String, NumberedEntity> entities = new HashMap<>();
        for (PersistentClass each : metadata.getEntityBindings()) {
            EntityPersister persister =
                    factory.getMappingMetamodel().getEntityDescriptor(each.getEntityName());
            NumberedEntity entity = new NumberedEntity(each, persister, definitions, awaited);
            if (!entity.isEmpty()) {
                entities.put(each.getEntityName(), entity);
            }
        }
        if (!entities.isEmpty()) {
            new NumberListeners(entities).addTo(factory.getEventEngine().getListenerRegistry());
        }
    }

    private void addTo(EventListenerRegistry registry) {
        // Before the application's listeners and callbacks, which must see the corrected state.
        registry.getEventListenerGroup(EventType.PRE_INSERT).prependListener(this);
        registry.getEventListenerGroup(EventType.POST_INSERT).prependListener(this);
        registry.getEventListenerGroup(EventType.PRE_UPDATE).prependListener(this);
        registry.getEventListenerGroup(EventType.POST_UPDATE).prependListener(this);
        registry.getEventListenerGroup(EventType.POST_LOAD).prependListener(this);
        // After the other listeners, whose results these check.
        registry.getEventListenerGroup(EventType.PRE_UPSERT).appendListener(this);
        registry.getEventListenerGroup(EventType.MERGE).appendListener(this);
        registry.getEventListenerGroup(EventType.FLUSH).appendListener(this);
    }

    @Override
    public boolean onPreInsert(PreInsertEvent event) {
        NumberedEntity numbered = numbered(event.getPersister());
        if (numbered != null) {
            numbered.beforeInsert(event.getEntity(), event.getState());
        }
        return false;
    }

    @Override
    public void onPostInsert(PostInsertEvent event) {
        NumberedEntity numbered = numbered(event.getPersister());
        if (numbered != null) {
            numbered.afterWrite(event.getState());
            remember(numbered, event.getEntity(), event.getId());
        }
    }

    @Override
    public boolean onPreUpdate(PreUpdateEvent event) {
        NumberedEntity numbered = numbered(event.getPersister());
        if (numbered != null) {
            if (event.getOldState() == null) {
                checkAgainstWritten(numbered, event.getEntity(), event.getId());
            } else {
                numbered.checkNotUpdatable(event.getEntity(), event.getOldState());
            }
            numbered.beforeUpdate(event.getEntity(), event.getState());
        }
        return false;
    }

    @Override
    public void onPostUpdate(PostUpdateEvent event) {
        NumberedEntity numbered = numbered(event.getPersister());
        if (numbered != null) {
            if (event.getOldState() != null && event.getDirtyProperties() != null) {
                numbered.afterUpdate(
                        event.getState(), event.getOldState(), event.getDirtyProperties());
            }
            numbered.afterWrite(event.getState());
            if (written.get(event.getEntity(), event.getId()) != null) {
                remember(numbered, event.getEntity(), event.getId());
            }
        }
    }

    /** After a refresh, the entity may have a number that a statement has put into its row. */
    @Override
    public void onPostLoad(PostLoadEvent event) {
        if (numbered(event.getPersister()) != null) {
            written.remove(event.getEntity());
        }
    }

    @Override
    public boolean onPreUpsert(PreUpsertEvent event) {
        NumberedEntity numbered = numbered(event.getPersister());
        if (numbered != null) {
            numbered.beforeUpsert(event.getEntity());
            checkAgainstWritten(numbered, event.getEntity(), event.getId());
            remember(numbered, event.getEntity(), event.getId());
        }
        return false;
    }

    /** Keeps the stored number if the merged object, such as an earlier copy, has none. */
    @Override
    public void onMerge(MergeEvent event) {
        Object result = event.getResult();
        if (result == null || !Hibernate.isInitialized(result)) {
            return;
        }
        Object managed = Hibernate.unproxy(result);
        EntityEntry entry = event.getSession().getPersistenceContextInternal().getEntry(managed);
        if (entry == null || entry.getLoadedState() == null || managed == event.getEntity()) {
            return;
        }
        NumberedEntity numbered = numberedIfStored(entry);
        if (numbered != null) {
            numbered.restoreMissing(managed, entry.getLoadedState());
        }
    }

    @Override
    public void onMerge(MergeEvent event, MergeContext copiedAlready) {
        onMerge(event);
    }

    /**
     * Finds the changes that the flush did not store. A callback such as {@code @PostPersist} can
     * make one, which is an error only if no other flush follows before the commit.
     */
    @Override
    public void onFlush(FlushEvent event) {
        EventSource session = event.getSession();
        if (unstoredChange(session) != null) {
            session.getTransactionCoordinator()
                    .getLocalSynchronizations()
                    .registerSynchronization(new CommitCheck(session));
        }
    }

    @Override
    public boolean requiresPostCommitHandling(EntityPersister persister) {
        return false;
    }

    /** Throws for a change that no flush can store; describes one that a later flush may store. */
    private @Nullable String unstoredChange(EventSource session) {
        String change = null;
        for (Map.Entry<Object, EntityEntry> each :
                session.getPersistenceContextInternal().reentrantSafeEntityEntries()) {
            Object entity = each.getKey();
            EntityEntry entry = each.getValue();
            NumberedEntity numbered = numberedIfStored(entry);
            if (numbered == null) {
                continue;
            }
            @Nullable Object[] stored = entry.getLoadedState();
            if (stored == null) {
                stored = written.get(entity, entry.getId());
            }
            if (stored != null) {
                numbered.checkNotUpdatable(entity, stored);
                change = change == null ? numbered.difference(entity, stored) : change;
            }
        }
        return change;
    }

    private void remember(NumberedEntity numbered, Object entity, Object id) {
        written.put(entity, id, numbered.numbersOf(entity));
    }

    private void checkAgainstWritten(NumberedEntity numbered, Object entity, Object id) {
        @Nullable Object[] stored = written.get(entity, id);
        if (stored != null) {
            numbered.checkNotUpdatable(entity, stored);
        }
    }

    private @Nullable NumberedEntity numbered(EntityPersister persister) {
        return entities.get(persister.getEntityName());
    }

    /** Returns null also if the entity has no row yet, or is being deleted. */
    private @Nullable NumberedEntity numberedIfStored(EntityEntry entry) {
        boolean isLive =
                entry.getStatus() == Status.MANAGED || entry.getStatus() == Status.READ_ONLY;
        return isLive && entry.isExistsInDatabase() ? numbered(entry.getPersister()) : null;
    }

    /** Runs after the last flush of a transaction. */
    private final class CommitCheck implements Synchronization {
        private final EventSource session;

        CommitCheck(EventSource session) {
            this.session = session;
        }

        @Override
        public void beforeCompletion() {
            String change = unstoredChange(session);
            if (change != null) {
                throw new HibernateException(
                        change
                                + ", but Hibernate has not stored the change, because a callback made"
                                + " it during the last flush or the entity is read-only; assign the"
                                + " number before the entity is inserted");
            }
        }

        @Override
        public void afterCompletion(int status) {
            // nothing to release
        }
    }
}

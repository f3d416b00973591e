package io.nextval.hibernate.aftercommit;

import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.WeakIdentityMap;
import io.nextval.numbering.numberer.Numberer;

import org.hibernate.HibernateException;
import org.hibernate.SessionEventListener;
import org.hibernate.cache.spi.access.EntityDataAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.event.spi.PostUpdateEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Watches the entities with {@code afterCommit} that have no number yet, and passes them to their
 * {@link Numberer} when their transaction has committed. Only Hibernate calls the listener methods.
 * Thread-safe.
 *
 * <p>It also keeps them out of the second-level cache. Any instance may store the number, and
 * Hibernate caches the state of a stale object after its update.
 */
public final class CommitListeners
        implements PostInsertEventListener, PostUpdateEventListener, PostLoadEventListener {
    private final Tenants tenants;
    private final NumberedTables tables;

    private final WeakIdentityMap<Watch> bySession = new WeakIdentityMap<>();
    private final WeakIdentityMap<Watch> byEntity = new WeakIdentityMap<>();

    /** The return type of an event's {@code getSession} differs between Hibernate's versions. */
    private final Map<Class<?>, Method> sessionGetters = new ConcurrentHashMap<>();

    /** The tenants of the factory. */
    public interface Tenants {
        /** Starts the workers for a tenant's database, unless they run. */
        void addTenant(@Nullable Object tenant);

        /** The tenant that selects the connections; null if all tenants have the same. */
        @Nullable Object ofConnections(@Nullable Object tenant);
    }

    private record Written(MappedTable table, EntityPersister persister, Object id) {}

    /** One session. Hibernate calls it after it has updated the cache, unlike a synchronization. */
    public static final class Watch implements SessionEventListener {
        private static final long serialVersionUID = 1L;

        public final transient WeakReference<SharedSessionContractImplementor> session;
        public final transient @Nullable Object tenant;
        public final transient WeakReference<Thread> thread =
                new WeakReference<>(Thread.currentThread());

        /** Null in a deserialized session. */
        private final transient @Nullable CommitListeners listeners;

        private final transient Queue<Written> written = new ConcurrentLinkedQueue<>();

        private Watch(CommitListeners listeners, SharedSessionContractImplementor session) {
            this.listeners = listeners;
            this.session = new WeakReference<>(session);
            this.tenant = session.getTenantIdentifierValue();
        }

        @Override
        public void transactionCompletion(boolean successful) {
            CommitListeners owner = listeners;
            if (owner == null) {
                return;
            }
            Map<MappedTable, List<Object>> ids = new HashMap<>();
            for (Written each = written.poll(); each != null; each = written.poll()) {
                evict(each.persister, each.id, tenant);
                ids.computeIfAbsent(each.table, first -> new ArrayList<>()).add(each.id);
            }
            if (successful) {
                ids.forEach(
                        (table, some) ->
                                owner.tables.committed(
                                        table, owner.tenants.ofConnections(tenant), some));
            }
        }
    }

    public CommitListeners(Tenants tenants, NumberedTables tables) {
        this.tenants = tenants;
        this.tables = tables;
    }

    public void addTo(EventListenerRegistry registry) {
        if (!tables.isEmpty()) {
            registry.getEventListenerGroup(EventType.POST_INSERT).appendListener(this);
            registry.getEventListenerGroup(EventType.POST_UPDATE).appendListener(this);
            registry.getEventListenerGroup(EventType.POST_LOAD).appendListener(this);
        }
    }

    /**
     * The session that has last read or written the entity without a number; null if there is none.
     */
    public @Nullable Watch watch(Object entity) {
        return byEntity.get(entity);
    }

    public void see(SharedSessionContractImplementor session, Object entity) {
        Watch watch = bySession.get(session);
        if (watch == null) {
            watch = new Watch(this, session);
            bySession.put(session, watch);
            session.getEventListenerManager().addListener(watch);
            tenants.addTenant(watch.tenant);
        }
        byEntity.put(entity, watch);
    }

    @Override
    public void onPostInsert(PostInsertEvent event) {
        note(event, event.getPersister(), event.getEntity(), event.getId());
    }

    @Override
    public void onPostUpdate(PostUpdateEvent event) {
        note(event, event.getPersister(), event.getEntity(), event.getId());
    }

    @Override
    public void onPostLoad(PostLoadEvent event) {
        note(event, event.getPersister(), event.getEntity(), event.getId());
    }

    private void note(Object event, EntityPersister persister, Object entity, Object id) {
        MappedTable table = tables.of(persister.getEntityName());
        if (table == null || isComplete(table.attribute(), persister, entity)) {
            return;
        }
        SharedSessionContractImplementor given = sessionOf(event);
        if (given != null) {
            see(given, entity);
        }
        Watch watch = byEntity.get(entity); // the events of a stateless session may not name it
        if (watch == null || event instanceof PostLoadEvent) {
            evict(persister, id, watch == null ? null : watch.tenant);
            return;
        }
        watch.written.add(new Written(table, persister, id));
        SharedSessionContractImplementor session = watch.session.get();
        if (session == null || !session.isTransactionInProgress()) {
            watch.transactionCompletion(true);
        }
    }

    private static boolean isComplete(
            MappedAttribute attribute, EntityPersister persister, Object entity) {
        String date = attribute.definition().date();
        return !attribute.definition().isUnset(persister.getPropertyValue(entity, attribute.name()))
                && (date.isEmpty() || persister.getPropertyValue(entity, date) != null);
    }

    public @Nullable SharedSessionContractImplementor sessionOf(Object event) {
        try {
            Method getter = sessionGetters.get(event.getClass());
            if (getter == null) {
                getter = event.getClass().getMethod("getSession");
                sessionGetters.put(event.getClass(), getter);
            }
            return (SharedSessionContractImplementor) getter.invoke(event);
        } catch (ReflectiveOperationException e) {
            throw new HibernateException(
                    "this version of Hibernate does not support afterCommit", e);
        }
    }

    /** Hibernate's own eviction ignores tenants. */
    static void evict(EntityPersister persister, Object id, @Nullable Object tenant) {
        if (persister.canWriteToCache()) {
            EntityDataAccess cache = persister.getCacheAccessStrategy();
            SessionFactoryImplementor factory = persister.getFactory();
            cache.evict(
                    cache.generateCacheKey(
                            id,
                            persister,
                            factory,
                            tenant == null
                                    ? null
                                    : factory.getTenantIdentifierJavaType().toString(tenant)));
        }
    }

    @Override
    public boolean requiresPostCommitHandling(EntityPersister persister) {
        return false;
    }
}

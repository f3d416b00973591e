package io.nextval.hibernate.aftercommit;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.mapping.EntitySessions;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.numbering.Document;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.TablePlaces;
import io.nextval.numbering.workers.Workers;

import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.UnionSubclass;
import org.hibernate.resource.beans.spi.ManagedBean;
import org.hibernate.resource.beans.spi.ManagedBeanRegistry;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The numberers of one session factory: one for each physical table of an attribute with {@code
 * afterCommit}. Thread-safe.
 *
 * <p>If each tenant has its own connections, only the database knows whether two tenants reach the
 * same table. So each tenant's {@link Route} asks it, at first and at each interval.
 */
public final class NumberedTables {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Further commits are dropped while a route is unknown, and the search finds their rows. */
    private static final int WAITING_COMMITS_MAX = 1_000;

    private final NextvalCluster cluster;
    private final EntitySessions sessions;
    private final Workers workers;
    private final Duration interval;
    private final Map<String, MappedTable> byEntity = new HashMap<>();
    private final Map<MappedAttribute, Numberer.Listener> listeners = new HashMap<>();
    private final Map<List<Object>, Route> routes = new ConcurrentHashMap<>();

    /** The routes that have a numberer of their own, by mapped table and place. */
    private final Map<List<Object>, Route> leaders = new ConcurrentHashMap<>();

    public NumberedTables(
            NextvalCluster cluster,
            EntitySessions sessions,
            Workers workers,
            Metadata metadata,
            List<MappedAttribute> attributes,
            Duration interval) {
        this.cluster = cluster;
        this.sessions = sessions;
        this.workers = workers;
        this.interval = interval;
        SessionFactoryImplementor factory = sessions.factory();
        for (MappedAttribute each : attributes) {
            Map<Table, MappedTable> tables = new HashMap<>();
            for (String name : each.entityNames()) {
                PersistentClass entity = metadata.getEntityBinding(name);
                Table table =
                        entity instanceof UnionSubclass
                                ? entity.getTable()
                                : requireNonNull(each.property()).getValue().getTable();
                if (table.isPhysicalTable()) {
                    byEntity.put(
                            name,
                            tables.computeIfAbsent(
                                    table,
                                    first -> new MappedTable(each, table, metadata, factory)));
                }
            }
            if (each.definition().hasListener()) {
                listeners.put(each, listener(each, factory));
            }
        }
    }

    private static Numberer.Listener listener(
            MappedAttribute attribute, SessionFactoryImplementor factory) {
        // A CDI container may create the instance only after the factory.
        ManagedBean<? extends DocumentNumberer.Listener> bean =
                factory.getServiceRegistry()
                        .requireService(ManagedBeanRegistry.class)
                        .getBean(attribute.definition().listener());
        return row ->
                bean.getBeanInstance()
                        .numbered(
                                new DocumentNumberer.Numbered(
                                        row.id(),
                                        requireNonNull(row.number()),
                                        row.series(),
                                        row.date(),
                                        row.tenant()));
    }

    boolean isEmpty() {
        return byEntity.isEmpty();
    }

    /** Null unless the entity has an attribute with afterCommit. */
    public @Nullable MappedTable of(String entityName) {
        return byEntity.get(entityName);
    }

    /**
     * Has a tenant's tables numbered from now on. It needs no connection on the caller's thread.
     *
     * @param tenant null if all tenants have the same connections
     */
    public void addTenant(@Nullable Object tenant) {
        byEntity.values().forEach(table -> route(table, tenant));
    }

    void committed(MappedTable table, @Nullable Object tenant, List<Object> ids) {
        CompletableFuture<Numberer> numberer = route(table, tenant).numberer;
        if (numberer.getNumberOfDependents() < WAITING_COMMITS_MAX) {
            var unused = numberer.thenAccept(known -> known.committed(ids));
        }
    }

    /** See {@link Numberer#await}. */
    public @Nullable Document await(
            MappedTable table, @Nullable Object tenant, Object id, Duration timeout)
            throws SQLException {
        long begin = System.nanoTime();
        Numberer numberer = Numberer.result(route(table, tenant).numberer, timeout);
        return numberer == null
                ? null
                : numberer.await(id, timeout.minusNanos(System.nanoTime() - begin));
    }

    private Route route(MappedTable table, @Nullable Object tenant) {
        return routes.computeIfAbsent(
                List.of(table, Optional.ofNullable(tenant)),
                first -> new Route(table, tenant).started());
    }

    /** Leads from one tenant's view of a mapped table to the numberer of the physical one. */
    private final class Route {
        private final MappedTable mapped;
        private final @Nullable Object tenant;
        private final EntityOwner owner;
        private final SqlTable table;
        private volatile CompletableFuture<Numberer> numberer = new CompletableFuture<>();

        /** Empty while it is unknown. */
        private volatile String place = "";

        /** The route whose numberer this one uses. Confined to its task. */
        private @Nullable Route leader;

        Route(MappedTable mapped, @Nullable Object tenant) {
            this.mapped = mapped;
            this.tenant = tenant;
            this.owner = new EntityOwner(cluster, sessions, mapped, tenant);
            this.table = new SqlTable(sessions.connections(tenant), mapped.describe(tenant), owner);
            if (mapped.attribute()
                    .hasTimestamp()) { // the owner refuses a sequence with another zone
                table.useZone(ZoneId.of(mapped.attribute().definition().options().timeZone()));
            }
        }

        Route started() {
            if (tenant == null) {
                lead();
            } else {
                workers.task(this::locate).runWithin(0);
            }
            return this;
        }

        private long locate() {
            String action = "find the table of " + table.name();
            try {
                TablePlaces.Place found = new TablePlaces(table).place();
                leaders.remove(List.of(mapped, place), this);
                // Behind a policy, a tenant's connection may see only that tenant's rows.
                place = found.text() + (found.mayHideRows() ? "\0" + tenant : "");
                if (leader == this) {
                    leaders.putIfAbsent(List.of(mapped, place), this);
                } else if (leader == null || !leader.isAt(place)) {
                    follow(
                            requireNonNullElse(
                                    leaders.putIfAbsent(List.of(mapped, place), this), this));
                }
                cluster.log().succeeded(action);
                return interval.toNanos();
            } catch (SQLException | RuntimeException e) {
                leaders.remove(List.of(mapped, place), this);
                place = "";
                cluster.log().failed(action, e);
                if (leader == null && SqlStates.isOfSetup(e)) {
                    CompletableFuture<Numberer> failed = numberer;
                    numberer = new CompletableFuture<>();
                    failed.completeExceptionally(e);
                }
                return leader == null ? RETRY_NANOS : interval.toNanos();
            }
        }

        /** A restart of the server changes the places of all routes. */
        private boolean isAt(String other) {
            try {
                return place.equals(other)
                        || (!place.isEmpty()
                                && new TablePlaces(table).place().text().equals(other));
            } catch (SQLException | RuntimeException e) {
                return false;
            }
        }

        private void follow(Route other) {
            if (leader != null) {
                leader.owner.unshare(requireNonNull(tenant));
            }
            if (other == this) {
                lead();
            } else {
                leader = other;
                other.owner.share(requireNonNull(tenant));
                var unused = other.numberer.thenAccept(this::use);
            }
        }

        private void lead() {
            leader = this;
            use(workers.number(table, listeners.get(mapped.attribute()), interval));
        }

        private void use(Numberer next) {
            if (!numberer.complete(next)) {
                numberer = CompletableFuture.completedFuture(next);
            }
        }
    }
}

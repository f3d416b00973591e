package io.nextval.hibernate.documents;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.aftercommit.CommitListeners;
import io.nextval.hibernate.aftercommit.NumberedTables;
import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.EntitySessions;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.WeakIdentityMap;
import io.nextval.numbering.Document;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.workers.Claim;
import io.nextval.numbering.workers.Settler;
import io.nextval.numbering.workers.Workers;

import org.hibernate.HibernateException;
import org.hibernate.Session;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.resource.jdbc.spi.LogicalConnectionImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;

/**
 * The workers of one session factory: a {@link Settler} for each attribute with settle in each
 * database, and the {@link NumberedTables}. Thread-safe.
 */
public final class FactoryDocuments implements CommitListeners.Tenants {
    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);

    private final NextvalCluster cluster;
    private final List<MappedAttribute> attributes;
    private final EntitySessions sessions;
    private final Workers workers;
    private final NumberedTables tables;
    private final CommitListeners commits;
    private final WeakIdentityMap<Object> awaited;
    private final Map<SequenceName, Set<String>> entities = new HashMap<>();

    /** By tenant; one entry without a tenant if all share a database. */
    private final Map<Optional<Object>, Database> databases = new ConcurrentHashMap<>();

    private record Settling(SettledRows rows, Settler settler) {}

    private record Database(Map<MappedAttribute, Settling> settling) {}

    /** A row that has a number. */
    public record Holder(String entity, @Nullable Object id) {
        public static Holder of(SharedSessionContractImplementor session, Object entity) {
            EntityPersister persister = session.getEntityPersister(null, entity);
            return new Holder(
                    persister.getRootEntityName(), persister.getIdentifier(entity, session));
        }

        @Override
        public String toString() {
            return entity + " " + id;
        }
    }

    /**
     * @param awaited gets the numbers that objects are given after their commit
     */
    public FactoryDocuments(
            NextvalCluster cluster,
            SessionFactoryImplementor factory,
            Metadata metadata,
            List<MappedAttribute> attributes,
            WeakIdentityMap<Object> awaited) {
        this.cluster = cluster;
        this.attributes = attributes;
        this.awaited = awaited;
        this.sessions = new EntitySessions(factory);
        this.workers = new Workers(cluster::open, cluster.log());
        try {
            this.tables =
                    new NumberedTables(
                            cluster,
                            sessions,
                            workers,
                            metadata,
                            attributes.stream()
                                    .filter(each -> each.definition().afterCommit())
                                    .toList(),
                            numberingInterval());
        } catch (RuntimeException e) {
            workers.close();
            throw e;
        }
        this.commits = new CommitListeners(this, tables);
        for (MappedAttribute each : attributes) {
            entities.computeIfAbsent(each.definition().sequence(), first -> new HashSet<>())
                    .addAll(each.entityNames());
        }
    }

    public void start() {
        commits.addTo(sessions.factory().getEventEngine().getListenerRegistry());
        if (sessions.hasDatabasePerTenant()) {
            workers.task(this::findTenants).runWithin(0);
        } else {
            addTenant(null);
        }
    }

    public void stop() {
        workers.close();
    }

    public NumberedTables tables() {
        return tables;
    }

    public CommitListeners commits() {
        return commits;
    }

    public WeakIdentityMap<Object> awaited() {
        return awaited;
    }

    Set<String> entitiesOf(SequenceName sequence) {
        return entities.getOrDefault(sequence, Set.of());
    }

    @Override
    public void addTenant(@Nullable Object tenant) {
        if (tenant != null) {
            sessions.see(tenant);
        }
        Database unused = database(tenant);
    }

    /** Hibernate cannot list its tenants, but the names of sequences and series may show them. */
    private long findTenants() {
        for (MappedAttribute each : attributes) {
            SequenceName sequence = each.definition().sequence();
            String action = "list the tenants of the Nextval sequence " + sequence;
            try {
                Collection<String> names =
                        sequence.hasTenant()
                                ? cluster.accounts().ofTenants(sequence).keySet()
                                : each.definition().series().equals(each.tenantAttribute())
                                        ? cluster.accounts().openSeries(sequence)
                                        : List.of();
                names.stream()
                        .map(sessions::tenant)
                        .filter(Objects::nonNull)
                        .forEach(this::database);
                cluster.log().succeeded(action);
            } catch (SQLException | RuntimeException e) {
                cluster.log().failed(action, e);
            }
        }
        return numberingInterval().toNanos();
    }

    @Override
    public @Nullable Object ofConnections(@Nullable Object tenant) {
        if (tenant == null && sessions.hasDatabasePerTenant()) {
            throw new HibernateException(
                    "the document's tenant is unknown; pass an object that a session has read or written");
        }
        return sessions.hasDatabasePerTenant() ? tenant : null;
    }

    private Database database(@Nullable Object tenant) {
        return databases.computeIfAbsent(
                Optional.ofNullable(ofConnections(tenant)), first -> open(first.orElse(null)));
    }

    private Database open(@Nullable Object tenant) {
        Database database = new Database(new HashMap<>());
        tables.addTenant(tenant);
        for (MappedAttribute each : attributes) {
            if (each.definition().settle()) {
                EntityRows rows = new EntityRows(sessions, each, tenant);
                SettledRows settled =
                        new SettledRows(
                                cluster, rows, claims -> reportDuplicates(each, tenant, claims));
                database.settling.put(
                        each,
                        new Settling(
                                settled,
                                workers.settle(
                                        settled,
                                        Duration.ofSeconds(cluster.settings().settleSeconds()))));
            }
        }
        return database;
    }

    /**
     * The search cannot be turned off for afterCommit, because documents would stay without a
     * number.
     */
    private Duration numberingInterval() {
        int seconds = cluster.settings().settleSeconds();
        return seconds == 0 ? DEFAULT_INTERVAL : Duration.ofSeconds(seconds);
    }

    /** Call it when the session's transaction has just committed. Never throws. */
    void settle(
            SharedSessionContractImplementor session,
            MappedAttribute attribute,
            List<Claim> claims) {
        Settling settling =
                requireNonNull(
                        database(session.getTenantIdentifierValue()).settling.get(attribute));
        LogicalConnectionImplementor held = session.getJdbcCoordinator().getLogicalConnection();
        if (cluster.settings().settlesInBackground()) {
            settling.settler.settleSoon(claims);
        } else if (sessions.isJta() || !held.isPhysicallyConnected()) {
            settling.settler.settleAndWait(claims);
        } else {
            settling.settler.settle(
                    claims,
                    ids -> readCommitted(settling.rows.rows(), held.getPhysicalConnection(), ids));
        }
    }

    private Map<Object, Document> readCommitted(
            EntityRows rows, Connection connection, List<Object> ids) throws SQLException {
        try {
            return sessions.read(rows.tenant, connection, session -> rows.read(session, ids));
        } finally {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
        }
    }

    /** The rows of all entities that have a number, as the session's transaction sees them. */
    public Set<Holder> holders(
            SharedSessionContractImplementor session, Definition definition, Account account) {
        Object tenant = session.getTenantIdentifierValue();
        session.getJdbcCoordinator().executeBatch();
        return sessions.read(
                        tenant,
                        session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection(),
                        reading -> holders(reading, tenant, definition, List.of(account)))
                .getOrDefault(account, new HashSet<>());
    }

    private Map<Account, Set<Holder>> holders(
            Session session,
            @Nullable Object tenant,
            Definition definition,
            List<Account> accounts) {
        Map<Account, Set<Holder>> holders = new HashMap<>();
        database(tenant)
                .settling
                .forEach(
                        (attribute, settling) -> {
                            if (attribute.definition().sequence().equals(definition.sequence())) {
                                String entity = settling.rows.rows().persister.getRootEntityName();
                                for (SettledRows.Match match :
                                        settling.rows.holders(session, accounts)) {
                                    holders.computeIfAbsent(
                                                    match.account(), first -> new HashSet<>())
                                            .add(new Holder(entity, match.id()));
                                }
                            }
                        });
        return holders;
    }

    /**
     * Only a unique constraint stops two concurrent transactions with one key. The second to settle
     * reports them.
     */
    private void reportDuplicates(
            MappedAttribute attribute, @Nullable Object tenant, List<Claim> claims) {
        List<Account> keyed =
                claims.stream()
                        .filter(claim -> claim.number().by() == NumberRef.By.KEY)
                        .map(claim -> Account.assumed(claim.number(), claim.value()))
                        .distinct()
                        .toList();
        try {
            Map<Account, Set<Holder>> found =
                    keyed.isEmpty()
                            ? Map.of()
                            : sessions.read(
                                    tenant,
                                    session ->
                                            holders(
                                                    session,
                                                    tenant,
                                                    attribute.definition(),
                                                    keyed));
            found.forEach(
                    (account, holders) -> {
                        if (holders.size() > 1) {
                            cluster.log()
                                    .write(
                                            Level.SEVERE,
                                            "%s have committed with the same number %s, because they have the key \"%s\"; correct one, and add a unique constraint or use afterCommit = true"
                                                    .formatted(
                                                            holders,
                                                            account.code(),
                                                            account.key()));
                        }
                    });
        } catch (RuntimeException e) {
            cluster.log().failed("look for duplicates of " + attribute.definition().where(), e);
        }
    }
}

package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import org.hibernate.HibernateException;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.service.ServiceRegistry;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The numbers of one attribute of an entity, in blocks for each tenant. Any thread. */
final class AttributeNumbers {
    /** Tenants whose blocks are kept; beyond it all are dropped, and what they had is lost. */
    private static final int TENANTS_MAX = 10_000;

    private static final String NO_TENANT = "";

    private final NextvalCluster cluster;
    private final Definition definition;
    private final IdType type;
    private final @Nullable EntityKey key;
    private final Map<String, Block> blocks = new ConcurrentHashMap<>();

    private AttributeNumbers(
            NextvalCluster cluster, Definition definition, IdType type, @Nullable EntityKey key) {
        this.cluster = cluster;
        this.definition = definition;
        this.type = type;
        this.key = key;
    }

    /** When the SessionFactory is built, so that its settings must be right. */
    static AttributeNumbers of(ServiceRegistry registry, MappedAttribute attribute) {
        NextvalCluster cluster = NextvalCluster.of(registry);
        cluster.add(attribute);
        Definition definition = attribute.definition();
        EntityKey key = EntityKey.of(definition);
        return new AttributeNumbers(cluster, definition, attribute.type(), key);
    }

    Object next(SharedSessionContractImplementor session, Object entity) {
        Block block = block(session.getTenantIdentifierValue());
        SequenceName sequence = block.sequence();
        return type.id(
                key == null ? block.next() : numberFor(sequence, key.of(session, entity)),
                sequence);
    }

    private long numberFor(SequenceName sequence, String of) {
        try {
            return cluster.numberFor(definition, sequence, of);
        } catch (SQLException e) {
            throw ClusterErrors.of("could not get a number of sequence " + sequence, e);
        }
    }

    private Block block(@Nullable Object tenant) {
        String key = tenant == null ? NO_TENANT : tenant.toString();
        Block known = blocks.get(key);
        if (known != null) {
            return known;
        }
        SequenceName sequence = definition.sequence();
        if (sequence.hasTenant()) {
            sequence = ofTenant(key);
        }
        if (blocks.size() >= TENANTS_MAX) {
            blocks.clear();
        }
        Block fresh = new Block(cluster, definition, sequence);
        return requireNonNull(blocks.merge(key, fresh, (first, second) -> first));
    }

    private SequenceName ofTenant(String tenant) {
        if (tenant.isEmpty()) {
            throw new HibernateException(
                    definition.where()
                            + ": the sequence name "
                            + definition.sequence()
                            + " contains {tenant}, but the session has no tenant");
        }
        SequenceName sequence = definition.sequence().withTenant(tenant);
        if (cluster.schemaAction() == SchemaAction.CREATE) {
            try {
                cluster.create(sequence, definition.startWith(), definition.incrementBy());
            } catch (SQLException e) {
                throw ClusterErrors.of("could not create sequence " + sequence, e);
            }
        }
        return sequence;
    }
}

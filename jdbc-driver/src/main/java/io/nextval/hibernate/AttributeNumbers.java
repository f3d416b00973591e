package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.ArgumentAttribute.Role;

import org.hibernate.HibernateException;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.service.ServiceRegistry;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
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
    private final List<ArgumentAttribute> arguments;
    private final boolean onDemand;
    private final Map<String, Block> blocks = new ConcurrentHashMap<>();

    private AttributeNumbers(NextvalCluster cluster, Definition definition, IdType type) {
        this.cluster = cluster;
        this.definition = definition;
        this.type = type;
        this.arguments = ArgumentAttribute.of(definition);
        this.onDemand = definition.drawsOnDemand();
    }

    /** When the SessionFactory is built, so that its settings must be right. */
    static AttributeNumbers of(ServiceRegistry registry, MappedAttribute attribute) {
        NextvalCluster cluster = NextvalCluster.of(registry);
        cluster.add(attribute);
        return new AttributeNumbers(cluster, attribute.definition(), attribute.type());
    }

    /** Draws a number. The entity is null for a row of an HQL INSERT. */
    Object next(SharedSessionContractImplementor session, @Nullable Object entity) {
        Block block = block(session.getTenantIdentifierValue());
        SequenceName sequence = block.sequence();
        try {
            if (type == IdType.STRING && block.isFormatted()) {
                return cluster.code(definition, sequence, arguments(session, entity));
            }
            return type.id(
                    onDemand
                            ? cluster.number(definition, sequence, arguments(session, entity))
                            : block.next(),
                    sequence);
        } catch (SQLException e) {
            throw ClusterErrors.of("could not get a number of sequence " + sequence, e);
        }
    }

    private Map<Role, String> arguments(
            SharedSessionContractImplementor session, @Nullable Object entity) {
        Map<Role, String> values = new EnumMap<>(Role.class);
        for (ArgumentAttribute each : arguments) {
            if (entity == null) {
                throw new HibernateException(
                        definition.where()
                                + ": an HQL INSERT cannot generate this id, because there is no"
                                + " entity to read its "
                                + each.role().element()
                                + " from; persist an entity, or give the id in the statement");
            }
            values.put(each.role(), each.text(session, entity));
        }
        return values;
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
                cluster.create(sequence, definition.startWith(), definition);
            } catch (SQLException e) {
                throw ClusterErrors.of("could not create sequence " + sequence, e);
            }
        }
        return sequence;
    }
}

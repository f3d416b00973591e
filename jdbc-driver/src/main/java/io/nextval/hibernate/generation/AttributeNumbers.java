package io.nextval.hibernate.generation;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.cluster.ClusterErrors;
import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.cluster.SchemaAction;
import io.nextval.hibernate.documents.ClusterService;
import io.nextval.hibernate.mapping.ArgumentAttribute;
import io.nextval.hibernate.mapping.ArgumentAttribute.Role;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.numbering.SequenceName;

import org.hibernate.HibernateException;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What all {@link NumberMode}s of an attribute need: its sequences, arguments and draws.
 * Thread-safe.
 */
final class AttributeNumbers {
    /** Tenants whose sequences are kept; beyond it all are dropped, and their reserves are lost. */
    private static final int TENANTS_MAX = 10_000;

    private static final String NO_TENANT = "";

    private final ClusterService service;
    private final NextvalCluster cluster;
    private final MappedAttribute attribute;
    private final Definition definition;
    private final IdType type;
    private final boolean perTenant;
    private final List<ArgumentAttribute> arguments;
    private final Map<String, UsedSequence> sequences = new ConcurrentHashMap<>();

    AttributeNumbers(ClusterService service, MappedAttribute attribute) {
        this.service = service;
        this.cluster = service.cluster();
        this.attribute = attribute;
        this.definition = attribute.definition();
        this.type = attribute.type();
        this.arguments = ArgumentAttribute.of(definition);
        this.perTenant = definition.sequence().hasTenant();
    }

    private void leave() {
        sequences.values().forEach(UsedSequence::leave);
        sequences.clear();
    }

    ClusterService service() {
        return service;
    }

    MappedAttribute attribute() {
        return attribute;
    }

    Definition definition() {
        return definition;
    }

    /** Whether the attribute gets the formatted text. */
    boolean isCode(UsedSequence used) throws SQLException {
        return type == IdType.STRING && used.isFormatted();
    }

    /** Draws one number on demand. */
    Object draw(UsedSequence used, boolean isCode, Map<Role, String> given) throws SQLException {
        SequenceName sequence = used.sequence();
        return isCode
                ? cluster.code(definition, sequence, given)
                : type.id(cluster.number(definition, sequence, given), sequence);
    }

    static RuntimeException drawFailed(UsedSequence used, SQLException cause) {
        return ClusterErrors.of("could not get a number of sequence " + used.sequence(), cause);
    }

    Map<Role, String> arguments(SharedSessionContractImplementor session, @Nullable Object entity) {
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

    /** The sequence of the session's tenant. Tenants that share a sequence share this object. */
    UsedSequence sequenceOf(SharedSessionContractImplementor session) {
        Object tenant = perTenant ? session.getTenantIdentifierValue() : null;
        String key = tenant == null ? NO_TENANT : tenant.toString();
        UsedSequence known = sequences.get(key);
        if (known != null) {
            return known;
        }
        SequenceName sequence = definition.sequence();
        if (perTenant) {
            sequence = ofTenant(key);
        }
        if (sequences.size() >= TENANTS_MAX) {
            leave();
        }

        cluster.atStop(this, this::leave);
        UsedSequence fresh = new UsedSequence(cluster, definition, sequence);
        return requireNonNull(sequences.merge(key, fresh, (first, second) -> first));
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

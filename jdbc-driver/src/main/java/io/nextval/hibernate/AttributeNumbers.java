package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.ArgumentAttribute.Role;
import io.nextval.numbering.Account;
import io.nextval.numbering.KeyedDraws;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;

import org.hibernate.HibernateException;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.integrator.spi.IntegratorService;
import org.hibernate.service.ServiceRegistry;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;

/** The numbers of one attribute of an entity, in blocks for each tenant. Thread-safe. */
final class AttributeNumbers {
    /** Tenants whose blocks are kept; beyond it all are dropped, and what they had is lost. */
    private static final int TENANTS_MAX = 10_000;

    private static final String NO_TENANT = "";

    private final NextvalCluster cluster;
    private final MappedAttribute attribute;
    private final Definition definition;
    private final IdType type;
    private final List<ArgumentAttribute> arguments;
    private final boolean onDemand;
    private final DocumentChecks checks;
    private final FlushDraws flushes;
    private final Map<String, Block> blocks = new ConcurrentHashMap<>();

    private AttributeNumbers(NextvalCluster cluster, MappedAttribute attribute) {
        this.cluster = cluster;
        this.attribute = attribute;
        this.definition = attribute.definition();
        this.type = attribute.type();
        this.arguments = ArgumentAttribute.of(definition);
        this.onDemand = definition.drawsOnDemand();
        this.checks = new DocumentChecks(cluster, definition);
        this.flushes =
                new FlushDraws(
                        cluster, attribute, (session, entity) -> call(arguments(session, entity)));
    }

    /** When the SessionFactory is built, so that its settings must be right. */
    static AttributeNumbers of(ServiceRegistry registry, MappedAttribute attribute) {
        NextvalCluster cluster = NextvalCluster.of(registry);
        if (StreamSupport.stream(
                        registry.requireService(IntegratorService.class)
                                .getIntegrators()
                                .spliterator(),
                        false)
                .noneMatch(NextvalMappings.class::isInstance)) {
            throw ClusterErrors.lostServiceFile(Integrator.class, NextvalMappings.class);
        }
        cluster.add(attribute);
        return new AttributeNumbers(cluster, attribute);
    }

    /** Draws a number. The entity is null for a row of an HQL INSERT. */
    Object next(SharedSessionContractImplementor session, @Nullable Object entity) {
        Block block = block(session.getTenantIdentifierValue());
        SequenceName sequence = block.sequence();
        try {
            boolean isCode = type == IdType.STRING && block.isFormatted();
            if (!isCode && !onDemand) {
                return type.id(block.next(), sequence);
            }
            Map<Role, String> given = arguments(session, entity);
            if (definition.settle() && given.containsKey(Role.KEY)) {
                return nextByKey(session, requireNonNull(entity), block, isCode, given);
            } else if (definition.settle() && !isCode) {
                requireDate(block, given);
            }
            Object value =
                    isCode
                            ? cluster.code(definition, sequence, given)
                            : type.id(cluster.number(definition, sequence, given), sequence);
            if (definition.settle() && entity != null) {
                follow(
                        session,
                        entity,
                        byValue(sequence, value, isCode, given),
                        value,
                        true,
                        given);
            }
            return value;
        } catch (SQLException e) {
            throw ClusterErrors.of("could not get a number of sequence " + sequence, e);
        }
    }

    /** A key whose number is void continues with the key of its next attempt. */
    private Object nextByKey(
            SharedSessionContractImplementor session,
            Object entity,
            Block block,
            boolean isCode,
            Map<Role, String> given)
            throws SQLException {
        SequenceName sequence = block.sequence();
        for (int attempt = 1; ; attempt++) {
            KeyedDraws.Call call = call(given).attempt(attempt);
            KeyedDraws.Drawn drawn =
                    attempt == 1
                            ? flushes.draw(session, entity, sequence, isCode, call)
                            : cluster.draws()
                                    .draw(sequence, isCode, List.of(call), false, 0)
                                    .get(0);
            if (drawn.refusal() != null) {
                throw drawn.refusal();
            }
            Object codeOrNumber = isCode ? drawn.value() : Long.valueOf(drawn.value());
            if (drawn.isNew() || checks.mayReuse(session, entity, block, call, codeOrNumber)) {
                Object value =
                        codeOrNumber instanceof Long number
                                ? type.id(number, sequence)
                                : codeOrNumber;
                follow(
                        session,
                        entity,
                        NumberRef.ofKey(sequence, call.seriesOrEmpty(), call.key()),
                        value,
                        true,
                        given);
                return value;
            }
        }
    }

    private static KeyedDraws.Call call(Map<Role, String> given) {
        return new KeyedDraws.Call(
                requireNonNull(given.get(Role.KEY)), given.get(Role.SERIES), given.get(Role.DATE));
    }

    /** Notes the session of an entity that gets its number after the commit. */
    void defer(SharedSessionContractImplementor session, Object entity) {
        cluster.documents(session).commits().see(session, entity);
    }

    /**
     * Takes a number that the application has set before the insert: refuses one that is void or in
     * use, and settles an open one with its row.
     */
    void adopt(SharedSessionContractImplementor session, Object entity, Object value) {
        if (cluster.settlements().has(entity, value)) {
            return;
        }
        Block block = block(session.getTenantIdentifierValue());
        try {
            boolean isCode = type == IdType.STRING && block.isFormatted();
            Map<Role, String> given = new EnumMap<>(Role.class);
            arguments.stream()
                    .filter(
                            each ->
                                    each.role() == Role.SERIES
                                            || (each.role() == Role.DATE
                                                    && (!isCode || !each.isNull(session, entity))))
                    .forEach(each -> given.put(each.role(), each.text(session, entity)));
            Account account = account(block, isCode ? value : IdType.number(value), given);
            if (account != null && account.isVoid()) {
                throw new HibernateException(
                        definition.where()
                                + " is "
                                + value
                                + ", which is void in the sequence "
                                + block.sequence()
                                + "; clear the attribute to draw a new number");
            } else if (account != null) {
                checks.checkAssigned(session, entity, block, account, isCode, given.get(Role.DATE));
                if (account.isOpen()) {
                    follow(
                            session,
                            entity,
                            byValue(block.sequence(), value, isCode, given),
                            value,
                            false,
                            given);
                }
            }
        } catch (SQLException e) {
            throw ClusterErrors.of("could not check a number of sequence " + block.sequence(), e);
        }
    }

    private @Nullable Account account(
            Block block, @Nullable Object codeOrNumber, Map<Role, String> given)
            throws SQLException {
        SequenceName sequence = block.withSchema();
        if (sequence == null || codeOrNumber == null) {
            return null;
        }
        String period = "";
        if (codeOrNumber instanceof Long && block.options().per() != NextvalSequence.Period.NONE) {
            requireDate(block, given);
            period = block.options().periodStart(LocalDate.parse(given.get(Role.DATE))).toString();
        }
        for (Account each :
                cluster.accounts()
                        .find(sequence, given.getOrDefault(Role.SERIES, ""), codeOrNumber)) {
            if (period.isEmpty() || period.equals(each.periodStart())) {
                return each;
            }
        }
        return null;
    }

    /** After midnight, today's date would select the same number of another period. */
    private void requireDate(Block block, Map<Role, String> given) throws SQLException {
        if (!given.containsKey(Role.DATE) && block.options().per() != NextvalSequence.Period.NONE) {
            throw new HibernateException(
                    definition.where()
                            + ": settle cannot tell the period of a bare number of the sequence "
                            + block.sequence()
                            + "; set date, or store the formatted text in a String");
        }
    }

    private static NumberRef byValue(
            SequenceName sequence, Object value, boolean isCode, Map<Role, String> given) {
        return new NumberRef(
                sequence,
                isCode ? NumberRef.By.CODE : NumberRef.By.NUMBER,
                String.valueOf(isCode ? value : IdType.number(value)),
                given.getOrDefault(Role.SERIES, ""),
                isCode ? "" : given.getOrDefault(Role.DATE, ""));
    }

    private void follow(
            SharedSessionContractImplementor session,
            Object entity,
            NumberRef ref,
            Object value,
            boolean drawn,
            Map<Role, String> given) {
        cluster.settlements()
                .add(
                        cluster.documents(session),
                        session,
                        entity,
                        new Settlements.Pending(
                                ref,
                                attribute,
                                value,
                                drawn,
                                given.get(Role.DATE),
                                session.getEntityPersister(null, entity),
                                entity));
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

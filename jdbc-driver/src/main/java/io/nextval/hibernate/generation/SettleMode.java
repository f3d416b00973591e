package io.nextval.hibernate.generation;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.cluster.ClusterErrors;
import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.documents.ClusterService;
import io.nextval.hibernate.documents.Settlements;
import io.nextval.hibernate.mapping.ArgumentAttribute;
import io.nextval.hibernate.mapping.ArgumentAttribute.Role;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;

import org.hibernate.HibernateException;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.Map;

/** Draws in the transaction, and has the number follow its outcome. Thread-safe. */
abstract sealed class SettleMode implements NumberMode permits SettleByValueMode, SettleByKeyMode {
    final AttributeNumbers numbers;
    final ClusterService service;
    final NextvalCluster cluster;
    final DocumentChecks checks;
    private final Definition definition;

    SettleMode(AttributeNumbers numbers) {
        this.numbers = numbers;
        this.service = numbers.service();
        this.cluster = service.cluster();
        this.definition = numbers.definition();
        this.checks = new DocumentChecks(service, definition);
    }

    @Override
    public Object next(SharedSessionContractImplementor session, @Nullable Object entity) {
        UsedSequence used = numbers.sequenceOf(session);
        return cluster.afterStart(
                definition, used.sequence(), session, () -> next(session, entity, used));
    }

    private Object next(
            SharedSessionContractImplementor session, @Nullable Object entity, UsedSequence used) {
        try {
            return draw(session, entity, used, numbers.arguments(session, entity));
        } catch (SQLException e) {
            throw AttributeNumbers.drawFailed(used, e);
        }
    }

    abstract Object draw(
            SharedSessionContractImplementor session,
            @Nullable Object entity,
            UsedSequence used,
            Map<Role, String> given)
            throws SQLException;

    /** Refuses a number that is void or in use, and settles an open one with its row. */
    @Override
    public void adopt(SharedSessionContractImplementor session, Object entity, Object value) {
        if (service.settlements().has(entity, value)) {
            return;
        }
        UsedSequence used = numbers.sequenceOf(session);
        try {
            boolean isCode = numbers.isCode(used);
            Map<Role, String> given = new EnumMap<>(Role.class);
            ArgumentAttribute.of(definition).stream()
                    .filter(
                            each ->
                                    each.role() == Role.SERIES
                                            || (each.role() == Role.DATE
                                                    && (!isCode || !each.isNull(session, entity))))
                    .forEach(each -> given.put(each.role(), each.text(session, entity)));
            Account account = account(used, isCode ? value : IdType.number(value), given);
            if (account != null && account.isVoid()) {
                throw new HibernateException(
                        definition.where()
                                + " is "
                                + value
                                + ", which is void in the sequence "
                                + used.sequence()
                                + "; clear the attribute to draw a new number");
            } else if (account != null) {
                checks.checkAssigned(session, entity, used, account, isCode, given.get(Role.DATE));
                if (account.isOpen()) {
                    follow(
                            session,
                            entity,
                            byValue(used.sequence(), value, isCode, given),
                            value,
                            false,
                            given);
                }
            }
        } catch (SQLException e) {
            throw ClusterErrors.of("could not check a number of sequence " + used.sequence(), e);
        }
    }

    private @Nullable Account account(
            UsedSequence used, @Nullable Object codeOrNumber, Map<Role, String> given)
            throws SQLException {
        SequenceName sequence = used.withSchema();
        if (sequence == null || codeOrNumber == null) {
            return null;
        }
        String period = "";
        if (codeOrNumber instanceof Long && used.options().per() != NextvalSequence.Period.NONE) {
            requireDate(used, given);
            period = used.options().periodStart(LocalDate.parse(given.get(Role.DATE))).toString();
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
    void requireDate(UsedSequence used, Map<Role, String> given) throws SQLException {
        if (!given.containsKey(Role.DATE) && used.options().per() != NextvalSequence.Period.NONE) {
            throw new HibernateException(
                    definition.where()
                            + ": settle cannot tell the period of a bare number of the sequence "
                            + used.sequence()
                            + "; set date, or store the formatted text in a String");
        }
    }

    static NumberRef byValue(
            SequenceName sequence, Object value, boolean isCode, Map<Role, String> given) {
        return new NumberRef(
                sequence,
                isCode ? NumberRef.By.CODE : NumberRef.By.NUMBER,
                String.valueOf(isCode ? value : IdType.number(value)),
                given.getOrDefault(Role.SERIES, ""),
                isCode ? "" : given.getOrDefault(Role.DATE, ""));
    }

    void follow(
            SharedSessionContractImplementor session,
            Object entity,
            NumberRef ref,
            Object value,
            boolean drawn,
            Map<Role, String> given) {
        service.settlements()
                .add(
                        service.documents(session),
                        session,
                        entity,
                        new Settlements.Pending(
                                ref,
                                numbers.attribute(),
                                value,
                                drawn,
                                given.get(Role.DATE),
                                session.getEntityPersister(null, entity),
                                entity));
    }
}

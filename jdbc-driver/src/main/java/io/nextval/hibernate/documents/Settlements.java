package io.nextval.hibernate.documents;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.WeakIdentityMap;
import io.nextval.numbering.Document;
import io.nextval.numbering.Log;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.workers.Claim;
import io.nextval.numbering.workers.Settler;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import java.lang.ref.WeakReference;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.stream.Stream;

/**
 * Settles or voids the numbers of a transaction when it ends. Thread-safe; each transaction is used
 * by its session's thread.
 *
 * <p>Both are final, so each needs proof. A commit only gives the {@link Settler} a claim, for
 * which it reads the row. A number is voided only if this transaction drew it without a key, and
 * ended before it tried to commit. Hibernate reports a rollback and a failed commit with the same
 * status, and a failed commit may have succeeded; only {@link Synchronization#beforeCompletion}
 * tells them apart. Every other number stays open, for the periodic search or a person.
 */
public final class Settlements {
    private static final String ROLLED_BACK = "transaction rolled back";

    private final AccountCalls accounts;
    private final Log log;

    /** By transaction coordinator, which keeps the transaction alive until it ends. */
    private final WeakIdentityMap<WeakReference<Transaction>> transactions =
            new WeakIdentityMap<>();

    /** By entity, in its current transaction. */
    private final WeakIdentityMap<List<Pending>> byEntity = new WeakIdentityMap<>();

    /** A number of an entity, until its transaction ends. */
    public static final class Pending {
        private final NumberRef ref;
        private final MappedAttribute attribute;
        private final Object value;
        private final boolean drawn;
        private final EntityPersister persister;
        private final WeakReference<Object> entity;
        private final @Nullable String date;

        /** Null until the row is written. */
        private @Nullable Object id;

        /**
         * @param drawn false if the application has set the value itself
         */
        public Pending(
                NumberRef ref,
                MappedAttribute attribute,
                Object value,
                boolean drawn,
                @Nullable String date,
                EntityPersister persister,
                Object entity) {
            this.ref = ref;
            this.attribute = attribute;
            this.value = value;
            this.drawn = drawn;
            this.date = date;
            this.persister = persister;
            this.entity = new WeakReference<>(entity);
        }

        /**
         * Makes a retry with the same object draw again. Hibernate does not accept an old id
         * anyway.
         */
        private void takeBack(Object owner) {
            if (!attribute.isId()
                    && value.equals(persister.getPropertyValue(owner, attribute.name()))) {
                persister.setValue(
                        owner,
                        List.of(persister.getPropertyNames()).indexOf(attribute.name()),
                        attribute.definition().unset(value));
            }
        }
    }

    Settlements(AccountCalls accounts, Log log) {
        this.accounts = accounts;
        this.log = log;
    }

    /** Does nothing outside a transaction, where the outcome is unknown. */
    public void add(
            FactoryDocuments documents,
            SharedSessionContractImplementor session,
            Object entity,
            Pending number) {
        documents.addTenant(session.getTenantIdentifierValue());
        if (session.isTransactionInProgress()) {
            transaction(documents, session).numbers.add(number);
            byEntity.put(entity, Stream.concat(of(entity).stream(), Stream.of(number)).toList());
        }
    }

    /**
     * The numbers that were drawn ahead for an attribute, by entity. They last until the
     * transaction ends.
     */
    Map<Object, FlushDraws.Early> early(
            FactoryDocuments documents,
            SharedSessionContractImplementor session,
            MappedAttribute attribute) {
        return session.isTransactionInProgress()
                ? transaction(documents, session)
                        .early
                        .computeIfAbsent(attribute, first -> new IdentityHashMap<>())
                : new IdentityHashMap<>();
    }

    private Transaction transaction(
            FactoryDocuments documents, SharedSessionContractImplementor session) {
        WeakReference<Transaction> known = transactions.get(session.getTransactionCoordinator());
        Transaction transaction = known == null ? null : known.get();
        if (transaction == null || transaction.ended) {
            transaction = new Transaction(documents, session);
            session.getTransactionCoordinator()
                    .getLocalSynchronizations()
                    .registerSynchronization(transaction);
            transactions.put(session.getTransactionCoordinator(), new WeakReference<>(transaction));
        }
        return transaction;
    }

    private List<Pending> of(Object entity) {
        return Objects.requireNonNullElse(byEntity.get(entity), List.of());
    }

    /** Whether the entity has got this value in its current transaction. */
    public boolean has(Object entity, Object value) {
        return of(entity).stream().anyMatch(number -> number.value.equals(value));
    }

    /** Whether another entity of the session has drawn this number, and is about to be written. */
    public boolean isTaken(
            SharedSessionContractImplementor session, Object entity, NumberRef number) {
        WeakReference<Transaction> known = transactions.get(session.getTransactionCoordinator());
        Transaction transaction = known == null ? null : known.get();
        return transaction != null
                && transaction.numbers.stream()
                        .filter(each -> each.id == null && each.ref.equals(number))
                        .map(each -> each.entity.get())
                        .anyMatch(
                                other ->
                                        other != null
                                                && other != entity
                                                && session.getPersistenceContextInternal()
                                                        .isEntryFor(other));
    }

    /** The date for which the entity has drawn in its current transaction; null if it has not. */
    @Nullable String dateOf(Object entity, MappedAttribute attribute) {
        return of(entity).stream()
                .filter(number -> number.attribute.equals(attribute))
                .findFirst()
                .map(number -> number.date)
                .orElse(null);
    }

    /** Notes that Hibernate has inserted or updated the row of an entity. */
    void written(Object entity, Object id) {
        for (Pending number : of(entity)) {
            number.id = id;
        }
    }

    private final class Transaction implements Synchronization {
        final List<Pending> numbers = new ArrayList<>();
        boolean ended;
        final Map<MappedAttribute, Map<Object, FlushDraws.Early>> early = new HashMap<>();
        private final FactoryDocuments documents;
        private final SharedSessionContractImplementor session;
        private int commits;

        Transaction(FactoryDocuments documents, SharedSessionContractImplementor session) {
            this.documents = documents;
            this.session = session;
        }

        @Override
        public void beforeCompletion() {
            commits++;
        }

        @Override
        public void afterCompletion(int status) {
            ended = true;
            // After a failed commit, Hibernate may report only the end of the session's next
            // transaction.
            boolean committed = status == Status.STATUS_COMMITTED && commits <= 1;
            boolean rolledBack = status != Status.STATUS_COMMITTED && commits == 0;
            for (Pending number : numbers) {
                Object entity = number.entity.get();
                if (entity != null) {
                    byEntity.remove(entity);
                    if (rolledBack && number.drawn) {
                        number.takeBack(entity);
                    }
                }
            }
            if (committed) {
                settle();
            } else if (rolledBack) {
                voidUnkeyed();
            }
            numbers.clear();
            early.clear();
        }

        private void settle() {
            Map<MappedAttribute, List<Claim>> claims = new HashMap<>();
            for (Pending number : numbers) {
                if (number.id != null) {
                    claims.computeIfAbsent(number.attribute, first -> new ArrayList<>())
                            .add(
                                    new Claim(
                                            number.id,
                                            requireNonNull(Document.text(number.value)),
                                            number.ref));
                }
            }
            claims.forEach((attribute, some) -> documents.settle(session, attribute, some));
        }

        private void voidUnkeyed() {
            List<NumberRef> unkeyed =
                    numbers.stream()
                            .filter(number -> number.drawn && number.ref.by() != NumberRef.By.KEY)
                            .map(number -> number.ref)
                            .toList();
            try {
                long unused = accounts.end(unkeyed, ROLLED_BACK);
            } catch (SQLException | RuntimeException e) {
                log.write(
                        Level.WARNING,
                        "could not void numbers of the Nextval sequence "
                                + unkeyed.get(0).sequence()
                                + ": "
                                + e.getMessage());
            }
        }
    }
}

package io.nextval.hibernate;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Settles or voids the numbers of a transaction when it ends. Thread-safe; each transaction is used
 * by its session's thread.
 *
 * <p>Both are final, so each needs proof. A number is settled only if its row was written with it,
 * and the transaction has committed. It is voided only if this transaction drew it without a key,
 * and ended before it tried to commit. Hibernate reports a rollback and a failed commit with the
 * same status, and a failed commit may have succeeded; only {@link
 * Synchronization#beforeCompletion} tells them apart. Every other number stays open, for {@link
 * OpenNumberSweeper} or a person.
 */
final class Settlements {
    private static final String ROLLED_BACK = "transaction rolled back";

    private final AccountCalls accounts;

    /** By transaction coordinator, which keeps the transaction alive until it ends. */
    private final WeakIdentityMap<WeakReference<Transaction>> transactions =
            new WeakIdentityMap<>();

    /** By entity, in its current transaction. */
    private final WeakIdentityMap<List<Pending>> byEntity = new WeakIdentityMap<>();

    /** The tenants that have drawn such numbers in this JVM. */
    private final Set<Object> tenants = ConcurrentHashMap.newKeySet();

    /** A number of an entity, until its transaction ends. */
    static final class Pending {
        private final NumberRef ref;
        private final MappedAttribute attribute;
        private final Object value;
        private final boolean drawn;
        private final EntityPersister persister;
        private final WeakReference<Object> entity;
        private boolean stored;

        /**
         * @param drawn false if the application has set the value itself
         */
        Pending(
                NumberRef ref,
                MappedAttribute attribute,
                Object value,
                boolean drawn,
                EntityPersister persister,
                Object entity) {
            this.ref = ref;
            this.attribute = attribute;
            this.value = value;
            this.drawn = drawn;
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

    Settlements(AccountCalls accounts) {
        this.accounts = accounts;
    }

    void noteTenant(Object tenant) {
        tenants.add(tenant);
    }

    List<Object> tenants() {
        return List.copyOf(tenants);
    }

    /** Does nothing outside a transaction, where the outcome is unknown. */
    void add(SharedSessionContractImplementor session, Object entity, Pending number) {
        if (!session.isTransactionInProgress()) {
            return;
        }
        WeakReference<Transaction> known = transactions.get(session.getTransactionCoordinator());
        Transaction transaction = known == null ? null : known.get();
        if (transaction == null || transaction.ended) {
            transaction = new Transaction();
            session.getTransactionCoordinator()
                    .getLocalSynchronizations()
                    .registerSynchronization(transaction);
            transactions.put(session.getTransactionCoordinator(), new WeakReference<>(transaction));
        }
        transaction.numbers.add(number);
        byEntity.put(entity, Stream.concat(of(entity).stream(), Stream.of(number)).toList());
    }

    private List<Pending> of(Object entity) {
        return Objects.requireNonNullElse(byEntity.get(entity), List.of());
    }

    /** Whether the entity has got this value in its current transaction. */
    boolean has(Object entity, Object value) {
        return of(entity).stream().anyMatch(number -> number.value.equals(value));
    }

    /** Notes that Hibernate has inserted or updated the row of an entity. */
    void written(Object entity, Object id) {
        for (Pending number : of(entity)) {
            number.stored =
                    number.value.equals(
                            number.attribute.isId()
                                    ? id
                                    : number.persister.getPropertyValue(
                                            entity, number.attribute.name()));
        }
    }

    void deleted(Object entity) {
        of(entity).forEach(number -> number.stored = false);
    }

    private final class Transaction implements Synchronization {
        final List<Pending> numbers = new ArrayList<>();
        boolean ended;
        private int commits;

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
            accounts.end(
                    numbers.stream()
                            .filter(
                                    number ->
                                            committed
                                                    ? number.stored
                                                    : rolledBack
                                                            && number.drawn
                                                            && number.ref.by() != NumberRef.By.KEY)
                            .map(number -> number.ref)
                            .toList(),
                    committed ? null : ROLLED_BACK);
            numbers.clear();
        }
    }
}

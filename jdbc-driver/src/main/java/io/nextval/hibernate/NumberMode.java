package io.nextval.hibernate;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.service.ServiceRegistry;
import org.jspecify.annotations.Nullable;

/** How an attribute gets its numbers. The annotation selects one mode. Thread-safe. */
sealed interface NumberMode permits PlainMode, SettleMode, AfterCommitMode {
    /** Call it when the SessionFactory is built, so that its settings must be right. */
    static NumberMode of(ServiceRegistry registry, MappedAttribute attribute) {
        AttributeNumbers numbers = AttributeNumbers.of(registry, attribute);
        Definition definition = attribute.definition();
        if (definition.afterCommit()) {
            return new AfterCommitMode(numbers.cluster(), attribute);
        } else if (!definition.settle()) {
            return new PlainMode(numbers);
        }
        return definition.key().isEmpty()
                ? new SettleByValueMode(numbers)
                : new SettleByKeyMode(numbers);
    }

    /**
     * Returns the value for an attribute that has none; null or the placeholder if it gets its
     * number later.
     *
     * @param entity null for a row of an HQL INSERT
     */
    @Nullable Object next(SharedSessionContractImplementor session, @Nullable Object entity);

    /** Takes a number that the application has set before the insert. */
    default void adopt(SharedSessionContractImplementor session, Object entity, Object value) {}
}

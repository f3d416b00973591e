package io.nextval.hibernate.generation;

import io.nextval.hibernate.documents.ClusterService;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.MappedAttribute;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/** How an attribute gets its numbers. The annotation selects one mode. Thread-safe. */
public sealed interface NumberMode permits PlainMode, SettleMode, AfterCommitMode {
    static NumberMode of(ClusterService service, MappedAttribute attribute) {
        AttributeNumbers numbers = new AttributeNumbers(service, attribute);
        Definition definition = attribute.definition();
        if (definition.afterCommit()) {
            return new AfterCommitMode(service, attribute);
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

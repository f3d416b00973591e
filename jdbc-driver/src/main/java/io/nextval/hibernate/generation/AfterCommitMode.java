package io.nextval.hibernate.generation;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.documents.ClusterService;
import io.nextval.hibernate.mapping.MappedAttribute;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/** Draws nothing in the transaction. It notes the session, whose commit starts the numbering. */
record AfterCommitMode(ClusterService service, MappedAttribute attribute) implements NumberMode {
    @Override
    public @Nullable Object next(
            SharedSessionContractImplementor session, @Nullable Object entity) {
        service.documents(session).commits().see(session, requireNonNull(entity));
        return attribute.placeholder();
    }

    @Override
    public void adopt(SharedSessionContractImplementor session, Object entity, Object value) {
        service.documents(session).commits().see(session, entity);
    }
}

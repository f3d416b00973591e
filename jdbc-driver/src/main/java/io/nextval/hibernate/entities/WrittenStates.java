package io.nextval.hibernate.entities;

import io.nextval.hibernate.mapping.WeakIdentityMap;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * The numbers with which entities were written, which Hibernate does not keep in a stateless
 * session or for a read-only entity. An entry lasts until its entity is garbage collected.
 * Thread-safe.
 */
final class WrittenStates {

    private static final class Written {
        final @Nullable Object id;
        final @Nullable Object[] state;

        Written(@Nullable Object id, @Nullable Object[] state) {
            this.id = id;
            this.state = state;
        }
    }

    private final WeakIdentityMap<Written> entries = new WeakIdentityMap<>();

    /** Records a state. Neither it nor the id may refer to the entity, which would then stay. */
    void put(Object entity, @Nullable Object id, @Nullable Object[] state) {
        entries.put(entity, new Written(id, state));
    }

    void remove(Object entity) {
        entries.remove(entity);
    }

    /** Returns null if this object was not written with this id. */
    @Nullable Object @Nullable [] get(Object entity, @Nullable Object id) {
        Written written = entries.get(entity);
        return written != null && Objects.equals(written.id, id) ? written.state : null;
    }
}

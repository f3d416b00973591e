package io.nextval.hibernate;

import org.jspecify.annotations.Nullable;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The numbers with which entities were written, which Hibernate does not keep in a stateless
 * session or for a read-only entity. An entry lasts until its entity is garbage collected.
 * Thread-safe.
 */
final class WrittenStates {
    /** Compares by identity, because an entity's hash code may depend on its id or its number. */
    private static final class Key extends WeakReference<Object> {
        private final int hash;

        Key(Object entity, @Nullable ReferenceQueue<Object> queue) {
            super(entity, queue);
            this.hash = System.identityHashCode(entity);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object entity = get();
            return this == other
                    || (entity != null && other instanceof Key key && key.refersTo(entity));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private static final class Written {
        final @Nullable Object id;
        final @Nullable Object[] state;

        Written(@Nullable Object id, @Nullable Object[] state) {
            this.id = id;
            this.state = state;
        }
    }

    private final Map<Key, Written> entries = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    /** Records a state. Neither it nor the id may refer to the entity, which would then stay. */
    void put(Object entity, @Nullable Object id, @Nullable Object[] state) {
        for (Reference<?> each = collected.poll(); each != null; each = collected.poll()) {
            entries.remove((Key) each);
        }
        entries.put(new Key(entity, collected), new Written(id, state));
    }

    void remove(Object entity) {
        entries.remove(new Key(entity, null));
    }

    /** Returns null if this object was not written with this id. */
    @Nullable Object @Nullable [] get(Object entity, @Nullable Object id) {
        Written written = entries.get(new Key(entity, null));
        return written != null && Objects.equals(written.id, id) ? written.state : null;
    }
}

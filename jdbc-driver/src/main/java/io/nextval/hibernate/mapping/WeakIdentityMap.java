package io.nextval.hibernate.mapping;

import org.jspecify.annotations.Nullable;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A map whose entries last until their keys are garbage collected. A value must not refer to its
 * key. Thread-safe.
 */
public final class WeakIdentityMap<V> {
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

    private final Map<Key, V> entries = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    public void put(Object key, V value) {
        for (Reference<?> each = collected.poll(); each != null; each = collected.poll()) {
            entries.remove((Key) each);
        }
        entries.put(new Key(key, collected), value);
    }

    public @Nullable V get(Object key) {
        return entries.get(new Key(key, null));
    }

    public void remove(Object key) {
        entries.remove(new Key(key, null));
    }
}

package io.nextval.client.cluster;

import org.jspecify.annotations.Nullable;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/** A map whose values are weakly referenced. Not thread-safe. */
public final class WeakValues<K, V> {
    private static final class Entry<K, V> extends WeakReference<V> {
        private final K key;

        private Entry(K key, V value, ReferenceQueue<V> gone) {
            super(value, gone);
            this.key = key;
        }
    }

    private final Map<K, Entry<K, V>> entries = new HashMap<>();
    private final ReferenceQueue<V> gone = new ReferenceQueue<>();

    public @Nullable V get(K key) {
        Entry<K, V> entry = entries.get(key);
        return entry == null ? null : entry.get();
    }

    public void put(K key, V value) {
        for (Reference<?> next = gone.poll(); next != null; next = gone.poll()) {
            if (next instanceof Entry<?, ?> entry) {
                entries.remove(entry.key, entry);
            }
        }
        entries.put(key, new Entry<>(key, value, gone));
    }
}

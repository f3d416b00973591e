package io.nextval.server.config;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * An LRU cache of values derived from SQL texts, limited in number and by {@link
 * HeapPlan#cachedSqlChars}. Thread-safe.
 */
public final class SqlCache<K, V> {
    private final Map<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final int entriesMax;
    private final long charsMax;
    private final ToIntFunction<K> charsOf;
    private long chars;

    /**
     * @param charsOf the length of a key's text
     */
    public SqlCache(int entriesMax, HeapPlan heap, ToIntFunction<K> charsOf) {
        this.entriesMax = entriesMax;
        this.charsMax = heap.cachedSqlChars();
        this.charsOf = charsOf;
    }

    public synchronized @Nullable V get(K key) {
        return entries.get(key);
    }

    public synchronized int size() {
        return entries.size();
    }

    /** Adds an entry, and evicts the least recently used ones if necessary. */
    public synchronized void put(K key, V value) {
        if (entries.put(key, value) == null) {
            chars += charsOf.applyAsInt(key);
        }
        Iterator<K> oldest = entries.keySet().iterator();
        while (entries.size() > entriesMax || chars > charsMax) {
            chars -= charsOf.applyAsInt(oldest.next());
            oldest.remove();
        }
    }
}

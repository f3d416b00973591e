package io.nextval.server.cli.documents;

import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;

import java.util.HashSet;
import java.util.Set;

/** The series of a sequence and a sample of its keys, for {@link Spelling}. One thread. */
public final class KnownNames {

    private static final int KEYS_MAX = 50_000;

    private final Set<String> series = new HashSet<>();
    private final Set<KeyId> keys = new HashSet<>();

    /** Adds a series with one of its keys, which may be empty. */
    public void add(String ofSeries, String key) {
        series.add(ofSeries);
        if (!key.isEmpty() && keys.size() < KEYS_MAX) {
            keys.add(CounterKeys.keyId(ofSeries, key));
        }
    }

    void add(KeyId key) {
        if (keys.size() < KEYS_MAX) {
            keys.add(key);
        }
    }

    boolean hasSeries(String name) {
        return series.contains(name);
    }

    boolean hasKey(String ofSeries, String key) {
        return keys.contains(CounterKeys.keyId(ofSeries, key));
    }
}

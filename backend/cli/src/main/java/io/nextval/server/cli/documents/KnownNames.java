package io.nextval.server.cli.documents;

import io.nextval.numbering.RowKey;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** The series of a sequence and a sample of its keys, for {@link Spelling}. One thread. */
public final class KnownNames {

    private static final int KEYS_MAX = 50_000;

    private final Set<String> series = new HashSet<>();
    private final Set<KeyId> keys = new HashSet<>();

    /** A sample of the ids in the keys of the driver's numbering. */
    private final Set<String> rowIds = new HashSet<>();

    private boolean hasOtherKeys;

    /** Adds a series with one of its keys, which may be empty. */
    public void add(String ofSeries, String key) {
        series.add(ofSeries);
        if (!key.isEmpty() && keys.size() < KEYS_MAX) {
            keys.add(CounterKeys.keyId(ofSeries, key));
        }
        addText(key);
    }

    /** Notes the form of a key, and returns its parts; null unless the numbering made it. */
    @Nullable RowKey addText(String key) {
        RowKey ofRow = key.isEmpty() ? null : RowKey.parse(key);
        hasOtherKeys |= ofRow == null && !key.isEmpty();
        if (ofRow != null && rowIds.size() < KEYS_MAX) {
            rowIds.add(folded(ofRow.id()));
        }
        return ofRow;
    }

    /** Whether the driver's numbering has drawn numbers. */
    boolean hasRowKeys() {
        return !rowIds.isEmpty();
    }

    /** Whether an application has drawn numbers with keys of its own. */
    boolean hasOtherKeys() {
        return hasOtherKeys;
    }

    boolean isRowId(String text) {
        return rowIds.contains(folded(text));
    }

    /** An export may spell a UUID in capitals, or pad an id. */
    public static boolean isSameId(String one, String other) {
        return one.equals(other) || folded(one).equals(folded(other));
    }

    private static String folded(String id) {
        String text = id.stripTrailing();
        return RowKey.isUuid(text) ? text.toLowerCase(Locale.ROOT) : text;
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

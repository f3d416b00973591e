package io.nextval.server.cli.documents;

import io.nextval.numbering.RowKey;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The series of a sequence and a sample of its keys, for {@code Spelling} and {@code RangeKeys}.
 * One thread.
 */
public final class KnownNames {

    private static final int KEYS_MAX = 50_000;
    private static final int NAMES_MAX = 8;

    private final Set<String> series = new HashSet<>();
    private final Set<KeyId> keys = new HashSet<>();

    /** A sample of the ids in the keys of the driver's numbering. */
    private final Set<String> rowIds = new HashSet<>();

    /** A sample of the names in those keys, for each series and for the whole sequence. */
    private final Map<String, Set<String>> namesBySeries = new HashMap<>();

    private final Set<String> names = new LinkedHashSet<>();
    private final Set<List<Object>> countersWithRowKeys = new HashSet<>();
    private final Set<String> sourcesWithUuids = new HashSet<>();
    private boolean hasTableName;
    private boolean hasOtherKeys;

    /** Adds the series of an account, and its key or the last key of its range. */
    public void add(ReportedAccount account) {
        Summary range = account.summary();
        String key = range == null ? account.key() : range.lastKey();
        add(account.series(), key);
        addText(account.series(), account.period(), key);
    }

    /** Adds a series with one of its keys, which may be empty. */
    public void add(String ofSeries, String key) {
        series.add(ofSeries);
        if (!key.isEmpty() && keys.size() < KEYS_MAX) {
            keys.add(CounterKeys.keyId(ofSeries, key));
        }
    }

    /** Notes the form of a key, and returns its parts; null unless the numbering made it. */
    public @Nullable RowKey addText(String ofSeries, int period, String key) {
        RowKey ofRow = key.isEmpty() ? null : RowKey.parse(key);
        hasOtherKeys |= ofRow == null && !key.isEmpty();
        if (ofRow != null && rowIds.size() < KEYS_MAX) {
            rowIds.add(folded(ofRow.id()));
        }
        if (ofRow != null) {
            countersWithRowKeys.add(List.of(ofSeries, period));
            hasTableName |= !ofRow.name().equals(RowKey.KEYED);
            sample(names, ofRow.name());
            sample(
                    namesBySeries.computeIfAbsent(ofSeries, first -> new LinkedHashSet<>()),
                    ofRow.name());
        }
        return ofRow;
    }

    private static void sample(Set<String> sample, String name) {
        if (sample.size() < NAMES_MAX) {
            sample.add(name);
        }
    }

    /** Adds a name that the keys of a table's rows may have, although no account shows it. */
    public void addPossibleName(String name) {
        names.add(name);
    }

    /** Whether an account shows the name of a table without a key column. */
    public boolean hasTableName() {
        return hasTableName;
    }

    /** Takes each document of an export, before {@link #hasIdForUuid}. */
    public void addGiven(NumberedDocument document) {
        if (document.table() == NumberedDocument.EXPORT
                && !sourcesWithUuids.contains(document.source())
                && RowKey.isUuid(document.keyOrId().strip())) {
            sourcesWithUuids.add(document.source());
        }
    }

    /** Whether a document is of an export that has serial ids, and not a key column's UUIDs. */
    public boolean hasIdForUuid(NumberedDocument document) {
        return document.hasSerialIdAsKey() && !sourcesWithUuids.contains(document.source());
    }

    /** The names under which the numbering may have drawn the numbers of a series. */
    public Set<String> rowKeyNames(String ofSeries) {
        Set<String> all = new LinkedHashSet<>(namesBySeries.getOrDefault(ofSeries, Set.of()));
        all.addAll(names);
        return all;
    }

    /** Whether the driver's numbering has drawn numbers in the counter of an account. */
    public boolean hasRowKeys(ReportedAccount account) {
        return countersWithRowKeys.contains(List.of(account.series(), account.period()));
    }

    /** Whether the driver's numbering has drawn numbers. */
    public boolean hasRowKeys() {
        return !rowIds.isEmpty();
    }

    /** Whether an application has drawn numbers with keys of its own. */
    public boolean hasOtherKeys() {
        return hasOtherKeys;
    }

    public boolean isRowId(String text) {
        return rowIds.contains(folded(text));
    }

    /** An export may spell a UUID in capitals, or pad an id. */
    public static boolean isSameId(String one, String other) {
        return one.equals(other) || folded(one).equals(folded(other));
    }

    public static String folded(String id) {
        String text = id.stripTrailing();
        return RowKey.isUuid(text) ? text.toLowerCase(Locale.ROOT) : text;
    }

    public void add(KeyId key) {
        if (keys.size() < KEYS_MAX) {
            keys.add(key);
        }
    }

    public boolean hasSeries(String name) {
        return series.contains(name);
    }

    public boolean hasKey(String ofSeries, String key) {
        return keys.contains(CounterKeys.keyId(ofSeries, key));
    }
}

package io.nextval.numbering.inferred;

import io.nextval.numbering.Document;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger.Sequence;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the keys that already have a number for some rows of one sequence, and that are not their
 * first keys under the table's current name. Used by one thread.
 */
final class EarlierKeys {
    private static final int LATEST_ACCOUNTS = 1_000;

    /** No index serves a lookup by key, and the time of the scan grows with the keys. */
    private static final int SCANNED_ROWS_MAX = 16;

    private final Sources sources;
    private final KnownKeys knownKeys;
    private final Sequence sequence;
    private final Names names;

    EarlierKeys(Sources sources, KnownKeys knownKeys, Sequence sequence, Names names) {
        this.sources = sources;
        this.knownKeys = knownKeys;
        this.sequence = sequence;
        this.names = names;
    }

    /**
     * Returns, by a row's id, the key because of which it was held, or else its key under an
     * earlier name.
     *
     * @param listed the ids of the rows that a search has found
     */
    Map<Object, RowKey> of(List<Document> rows, Set<Object> listed) throws SQLException {
        Map<Object, RowKey> found = new HashMap<>();
        Map<String, List<Document>> othersBySeries = new LinkedHashMap<>();
        for (Document row : rows) {
            Account held = knownKeys.heldBy(row);
            RowKey key = held == null ? null : RowKey.parse(held.key());
            if (key != null && names.isProven()) {
                found.put(row.id(), key);
            } else if (!names.earlier().isEmpty()) {
                othersBySeries
                        .computeIfAbsent(row.seriesOrEmpty(), first -> new ArrayList<>())
                        .add(row);
            }
        }
        for (Account account : candidates(othersBySeries, listed)) {
            RowKey key = account.isVoid() ? null : RowKey.parse(account.key());
            if (key != null && names.earlier().contains(key.name())) {
                othersBySeries.getOrDefault(account.series(), List.of()).stream()
                        .filter(row -> row.id().toString().equals(key.id()))
                        .forEach(row -> found.putIfAbsent(row.id(), key));
            }
        }
        return found;
    }

    /**
     * The accounts of a few listed rows, and the latest ones if an earlier name was recently used.
     */
    private List<Account> candidates(Map<String, List<Document>> bySeries, Set<Object> listed)
            throws SQLException {
        List<Document> scanned =
                bySeries.values().stream()
                        .flatMap(List::stream)
                        .filter(row -> listed.contains(row.id()))
                        .toList();
        List<Account> accounts = new ArrayList<>();
        if (!scanned.isEmpty() && scanned.size() <= SCANNED_ROWS_MAX) {
            accounts.addAll(accountsUnderEarlierNames(scanned));
        }
        if (names.earlierAreRecent()) {
            for (String series : bySeries.keySet()) {
                accounts.addAll(
                        sources.accounts().latest(sequence.name(), series, LATEST_ACCOUNTS));
            }
        }
        return accounts;
    }

    private List<Account> accountsUnderEarlierNames(List<Document> rows) throws SQLException {
        List<String> keys = new ArrayList<>();
        for (String name : names.earlier()) {
            rows.forEach(row -> keys.add(new RowKey(name, row.id().toString(), 1).text()));
        }
        Set<String> series = rows.stream().map(Document::seriesOrEmpty).collect(Collectors.toSet());
        return sources.ledger().ofKeys(sequence.name(), series, keys, /* openOnly= */ false);
    }
}

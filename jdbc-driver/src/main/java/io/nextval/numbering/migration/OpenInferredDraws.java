package io.nextval.numbering.migration;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The open numbers that have inferred keys, in the sequences of one table. A row that has drawn
 * such a number would get a second one with its own key, so the numbering asks here first.
 * Thread-safe.
 *
 * <p>It reads the open numbers before the first draw from a sequence. It reads them again only if
 * one may belong to a due row, or if a search has seen one.
 */
public final class OpenInferredDraws {
    private final DocumentTable table;
    private final Ledger ledger;

    /** For each sequence, its accounts by the id in their keys. */
    private final Map<SequenceName, Map<String, List<Account>>> known = new ConcurrentHashMap<>();

    public OpenInferredDraws(DocumentTable table, Ledger ledger) {
        this.table = table;
        this.ledger = ledger;
    }

    /** Returns the draws that these due rows may have made, by the row's id. */
    public Map<Object, InferredDraw> of(SequenceName sequence, List<Document> due)
            throws SQLException {
        Map<String, List<Account>> cached = known.get(sequence);
        if (cached != null
                && due.stream().noneMatch(row -> cached.containsKey(row.id().toString()))) {
            return Map.of();
        }
        Map<String, List<Account>> byId = read(sequence);
        Map<Object, InferredDraw> draws = new HashMap<>();
        for (Document row : due) {
            for (Account account : byId.getOrDefault(row.id().toString(), List.of())) {
                if (account.isOfCounterOf(row, table)) {
                    draws.put(row.id(), new InferredDraw(table, account, row));
                }
            }
        }
        return draws;
    }

    private Map<String, List<Account>> read(SequenceName sequence) throws SQLException {
        Map<String, List<Account>> byId = new HashMap<>();
        ledger.openInferred(
                sequence,
                page -> {
                    for (Account account : page) {
                        RowKey key = RowKey.inferred(account.key());
                        if (key != null) {
                            byId.computeIfAbsent(key.id(), first -> new ArrayList<>()).add(account);
                        }
                    }
                });
        known.put(sequence, byId);
        return byId;
    }

    /** Takes the open numbers that a search has found, and returns those that are on their rows. */
    public List<InferredDraw> stored(SequenceName sequence, List<Account> open)
            throws SQLException {
        List<InferredDraw> draws = InferredDraw.of(table, open);
        if (!draws.isEmpty()) {
            known.remove(sequence);
        }
        return draws.stream().filter(InferredDraw::isOnRow).toList();
    }
}

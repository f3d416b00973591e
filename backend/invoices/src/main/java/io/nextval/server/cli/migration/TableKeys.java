package io.nextval.server.cli.migration;

import io.nextval.numbering.RowKey;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the keys that releases up to 0.8.0 have inferred for rows without a key of their own. It
 * visits the accounts and the documents once, and {@link #resolve} then names each table. One
 * thread.
 *
 * <p>A name is a table's own if an account with that name has its number on the row with the key's
 * id. An id alone proves nothing, because tables with serial ids have the same ones. A table
 * without such an account gets a name that no other table has. "After a disaster" in {@code
 * docs/internals/numbering.md} has the argument.
 */
public final class TableKeys implements DocumentJoin.Visitor {
    /** Archived documents can leave millions. Beyond this, a key that is taken is a conflict. */
    private static final int SETTLED_KEYS_MAX = 100_000;

    private final List<Table> tables;

    /** The names that some table has had numbers with, or that {@link #resolve} has given out. */
    private final Set<String> takenNames = new HashSet<>();

    /** The keys whose numbers are not on their rows. */
    private final Set<InSeries> spentKeys = new HashSet<>();

    /** The keys of the open numbers that are on no document, by the ids in them. */
    private final Map<InSeries, List<RowKey>> unstored = new HashMap<>();

    private final Set<InSeries> awaitedKeys = new HashSet<>();

    /** Whether the next account has its number on its own row. */
    private boolean isOnOwnRow;

    /** A key or an id, which is unique only within its series. */
    private record InSeries(String series, String text) {}

    private static final class Table {
        final UnnumberedRows rows;

        /** Its own names, each with the time of its last draw. */
        final Map<String, Long> names = new HashMap<>();

        boolean hasOtherKeys;
        String current = "";

        Table(UnnumberedRows rows) {
            this.rows = rows;
        }

        InvoiceTable description() {
            return rows.source().table();
        }

        /** A table with a key column has inferred keys only if an account shows one. */
        boolean infersKeys() {
            return !rows.source().hasKeyColumn() || !names.isEmpty();
        }

        /** A configured name sets a copy apart from its original, whose numbers it has. */
        boolean admits(String name) {
            String database = description().databaseName();
            return database == null || database.equals(TableNames.database(name));
        }
    }

    public TableKeys(List<UnnumberedRows> tables) {
        this.tables = tables.stream().map(Table::new).toList();
    }

    /** Returns the inferred key of an account, or of the last number of a summarized range. */
    private static @Nullable RowKey keyOf(ReportedAccount account) {
        Summary summary = account.summary();
        return RowKey.inferred(summary == null ? account.key() : summary.lastKey());
    }

    @Override
    public void document(NumberedDocument document, @Nullable ReportedAccount account) {
        if (account == null
                || document.table() == NumberedDocument.EXPORT
                || document.number() != account.last()
                || account.state() == Account.State.VOID) {
            return;
        }
        Table table = tables.get(document.table() - 1);
        RowKey key = keyOf(account);
        table.hasOtherKeys |=
                key == null && !account.key().isEmpty() && RowKey.uuidOf(account.key()) == null;
        if (key != null && key.id().equals(document.id())) {
            isOnOwnRow = true;
            if (table.admits(key.name())) {
                table.names.merge(key.name(), account.drawnMillis(), Math::max);
            }
        }
    }

    @Override
    public void duplicate(NumberedDocument document, NumberedDocument first) {
        // The merge reports it.
    }

    @Override
    public void account(ReportedAccount account, boolean hasDocument) {
        RowKey key = keyOf(account);
        if (key != null) {
            if (account.isSettled() || hasDocument) {
                takenNames.add(key.name());
            }
            if (!isOnOwnRow && (!account.isSettled() || spentKeys.size() < SETTLED_KEYS_MAX)) {
                spentKeys.add(new InSeries(account.series(), key.text()));
            }
            if (account.state() == Account.State.OPEN && !hasDocument) {
                unstored.computeIfAbsent(
                                new InSeries(account.series(), key.id()), id -> new ArrayList<>())
                        .add(key);
            }
        }
        isOnOwnRow = false;
    }

    /** Names the tables, and finds the open numbers that their rows wait for. */
    public void resolve() throws IOException {
        for (Table table : tables) {
            if (!table.infersKeys()) {
                continue;
            } else if (table.names.isEmpty()) {
                table.current = nameWithoutProof(table);
                takenNames.add(table.current);
            } else {
                table.current =
                        Collections.max(
                                        table.names.entrySet(),
                                        Map.Entry.<String, Long>comparingByValue()
                                                .thenComparing(Map.Entry.comparingByKey()))
                                .getKey();
            }
            for (UnnumberedRows.Row row : table.rows.waiting()) {
                for (RowKey key : unstoredKeys(row)) {
                    if (key.name().equals(table.current) || table.names.containsKey(key.name())) {
                        awaitedKeys.add(new InSeries(row.series(), key.text()));
                    }
                }
            }
        }
    }

    private List<RowKey> unstoredKeys(UnnumberedRows.Row row) {
        return row.rowKey().isEmpty()
                ? unstored.getOrDefault(new InSeries(row.series(), row.id()), List.of())
                : List.of();
    }

    private String nameWithoutProof(Table table) throws IOException {
        String derived = TableNames.derived(table.description());
        for (UnnumberedRows.Row row : table.rows.waiting()) {
            for (RowKey key : unstoredKeys(row)) {
                if (!takenNames.contains(key.name())
                        && table.admits(key.name())
                        && (RowKey.isUuid(row.id())
                                || (derived != null && isAt(table, derived, key.name())))) {
                    return key.name();
                }
            }
        }
        String fresh = derived != null ? derived : TableNames.madeUp(table.description());
        int generation = 0;
        while (takenNames.contains(TableNames.withGeneration(fresh, generation))) {
            generation++;
        }
        return TableNames.withGeneration(fresh, generation);
    }

    /** The digest in a name identifies the table, however a mapping spells the rest. */
    private static boolean isAt(Table table, String derived, String name) {
        return TableNames.withoutGeneration(name).equals(derived)
                || (table.description().databaseName() == null
                        && TableNames.database(name).equals(TableNames.database(derived)));
    }

    /** Whether an open number was drawn for a row that still waits for it. */
    public boolean isAwaited(ReportedAccount account) {
        return awaitedKeys.contains(new InSeries(account.series(), account.key()));
    }

    /** Whether {@link #newKey} has a key for a table's row. */
    public boolean hasKeyFor(NumberedDocument document) {
        return !document.id().isEmpty() && tables.get(document.table() - 1).infersKeys();
    }

    /** Returns the first key of a table's row that has no other number. */
    public String newKey(NumberedDocument document) {
        String name = tables.get(document.table() - 1).current;
        for (int attempt = 1; ; attempt++) {
            String key = new RowKey(name, document.id(), attempt).text();
            if (!spentKeys.contains(new InSeries(document.series(), key))) {
                return key;
            }
        }
    }

    /** Returns a warning for each table whose numbers were drawn with the application's keys. */
    public List<String> cautions() {
        return tables.stream()
                .filter(table -> table.hasOtherKeys && table.names.isEmpty() && table.infersKeys())
                .map(
                        table ->
                                "the numbers of "
                                        + table.description()
                                        + " have the application's own keys. Unless it is now numbered after the commit, give it with --documents and those keys instead, or a retry gets a second number")
                .toList();
    }
}

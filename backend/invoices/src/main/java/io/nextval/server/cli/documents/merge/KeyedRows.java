package io.nextval.server.cli.documents.merge;

import io.nextval.numbering.RowKey;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Matches the rows that have a key with the accounts of {@code row@key:UUID}. It visits the
 * accounts and the documents once, and {@link #resolve} then reads the rows without a number. A key
 * names its document, so no table needs a name. One thread.
 */
final class KeyedRows implements DocumentJoin.Visitor {
    /** Beyond this, a settled number without a document is a doubt, even if its row waits. */
    private static final int HOLES_MAX = 100_000;

    private final List<UnnumberedRows> tables;

    /** The keys whose numbers are void, or are open and not on their rows. */
    private final Set<InSeries> spentKeys = new HashSet<>();

    /** The rows whose numbers are on no document, and those of them that wait. */
    private final Set<InSeries> unstoredRows = new HashSet<>();

    private final Set<InSeries> waitingRows = new HashSet<>();
    private final Set<Integer> withoutKeyColumn = new TreeSet<>();

    /** The latest account that has a document. */
    private @Nullable ReportedAccount stored;

    private boolean isOnOwnRow;
    private long otherKeys;
    private String firstOtherKey = "";

    /** A key, which the cluster compares only within its series. */
    private record InSeries(String series, String key) {}

    KeyedRows(List<UnnumberedRows> tables) {
        this.tables = tables;
    }

    @Override
    public void document(NumberedDocument document, @Nullable ReportedAccount account) {
        if (account == null
                || document.table() == NumberedDocument.EXPORT
                || NumberedDocument.rowKeyOf(account.key()).isEmpty()) {
            return;
        }
        isOnOwnRow = document.rowKey().equals(NumberedDocument.rowKeyOf(account.key()));
        if (!tables.get(document.table() - 1).source().hasKeyColumn()) {
            withoutKeyColumn.add(document.table());
        } else if (!isOnOwnRow && otherKeys++ == 0) {
            firstOtherKey = document.where();
        }
    }

    @Override
    public void duplicate(NumberedDocument document, NumberedDocument first) {
        // The merge reports it.
    }

    @Override
    public void account(ReportedAccount account, boolean hasDocument) {
        String rowKey = NumberedDocument.rowKeyOf(account.key());
        if (!rowKey.isEmpty()) {
            boolean isOpen = account.state() == Account.State.OPEN;
            if (account.state() == Account.State.VOID || (isOpen && !isOnOwnRow)) {
                spentKeys.add(new InSeries(account.series(), account.key()));
            }
            if (!hasDocument && (isOpen || isHole(account))) {
                unstoredRows.add(new InSeries(account.series(), rowKey));
            }
        }
        stored = hasDocument ? account : stored;
        isOnOwnRow = false;
    }

    /** The numbers before a counter's first document may be archived, and there may be millions. */
    private boolean isHole(ReportedAccount account) {
        return account.isSettled()
                && stored != null
                && stored.isOfCounter(account)
                && unstoredRows.size() < HOLES_MAX;
    }

    /** Finds the rows that wait for numbers which their keys already have. */
    void resolve() {
        for (UnnumberedRows table : tables) {
            for (Iterable<UnnumberedRows.Row> rows : List.of(table.waiting(), table.blank())) {
                for (UnnumberedRows.Row row : rows) {
                    InSeries key = new InSeries(row.series(), row.rowKey());
                    if (unstoredRows.contains(key)) {
                        waitingRows.add(key);
                    }
                }
            }
        }
    }

    /** Whether a final row without a number has the key of an account without a document. */
    boolean isAwaited(ReportedAccount account) {
        return waitingRows.contains(
                new InSeries(account.series(), NumberedDocument.rowKeyOf(account.key())));
    }

    /** Whether a waiting row without a series will get the number that the records have for it. */
    boolean hasAccount(String rowKey) {
        return waitingRows.contains(new InSeries("", rowKey));
    }

    /** Returns the first attempt of a row's key that has no other number. */
    String newKey(NumberedDocument document) {
        RowKey key = Objects.requireNonNull(RowKey.parse(document.rowKey()));
        while (spentKeys.contains(new InSeries(document.series(), key.text()))) {
            key = key.next();
        }
        return key.text();
    }

    /** Returns a warning for each way in which the rows do not fit the keys of their accounts. */
    List<String> cautions() {
        List<String> lines = new ArrayList<>();
        for (int table : withoutKeyColumn) {
            lines.add(
                    "add key-column to the description of "
                            + tables.get(table - 1).source().name()
                            + ", unless that column was dropped. Its numbers were drawn with keys from its rows, and without these a newer row that loses its number gets a second one");
        }
        if (otherKeys > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "check that this is the right database, and run nextval audit. Documents whose numbers were drawn with another key: %,d, such as %s",
                            otherKeys,
                            firstOtherKey));
        }
        return lines;
    }
}

package io.nextval.server.cli.audit;

import io.nextval.numbering.RowKey;
import io.nextval.server.cli.documents.DescribedTable;
import io.nextval.server.cli.documents.Document;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.cli.documents.UnnumberedRows;
import io.nextval.server.command.Summary;
import io.nextval.server.monitoring.report.AuditReport;
import io.nextval.server.monitoring.report.AuditReport.Finding;
import io.nextval.server.monitoring.report.Counts;
import io.nextval.server.monitoring.report.ReportScope;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.state.view.Account;
import io.nextval.sql.Days;
import io.nextval.sql.SequenceDefinition;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rules for the rows of described tables. No query selects them, so they include rows that were
 * numbered before the sequence kept accounts. And each has an id, and perhaps a key of its own. One
 * thread.
 */
final class TableRows {
    private final FirstAccounts first;
    private final List<UnnumberedRows> tables;
    private final boolean readsAllAccounts;
    private final Examples ofOtherIds = new Examples();
    private final Set<String> withoutKeyColumn = new TreeSet<>();

    TableRows(SequenceDefinition definition, ReportScope scope, List<UnnumberedRows> tables) {
        this.first = new FirstAccounts(definition);
        this.tables = tables;
        this.readsAllAccounts =
                scope.series().isEmpty() && scope.from() == Days.NONE && scope.to() == Days.NONE;
    }

    boolean hasTables() {
        return !tables.isEmpty();
    }

    /** Takes every account, before any row. */
    void add(ReportedAccount account) {
        Summary range = account.summary();
        first.add(
                account.series(),
                account.period(),
                account.number(),
                range == null ? account.day() : range.firstDay(),
                account.state() == Account.State.SKIPPED ? 0 : account.drawnMillis(),
                RowKey.parse(range == null ? account.key() : range.lastKey()));
        if (Takeover.isRecordedIn(account)) {
            first.addTakeover(Math.max(account.drawnMillis(), account.endedMillis()));
        }
    }

    /** Whether a document without an account is a row that is older than the accounts. */
    boolean isOld(Document row) {
        return row.table() != Document.EXPORT
                && (first.hasAccounts(row)
                        ? first.precedesAccounts(row)
                        : first.precedesStart(row) || first.seemsOld(row));
    }

    /** As the other, after all calls of {@link #comparesKey}. */
    boolean isOld(ForeignRow row) {
        return first.isOldRow(row, readsAllAccounts);
    }

    private DescribedTable table(Document row) {
        return tables.get(row.table() - 1).source();
    }

    /** Whether a row's key column differs from an account whose key came from a key column. */
    boolean hasOtherKey(Document row, ReportedAccount account) {
        if (row.table() == Document.EXPORT || !table(row).hasKeyColumn()) {
            return false;
        }
        String rowKey = Document.rowKeyOf(account.key());
        return !rowKey.isEmpty() && !rowKey.equals(row.rowKey());
    }

    /** Whether a row has lost the date for which its number was drawn. */
    boolean lacksDate(Document row, ReportedAccount account) {
        return row.table() != Document.EXPORT
                && row.statedDay() == Days.NONE
                && account.day() != Days.NONE
                && account.drawnMillis() != 0
                && table(row).table().columns().date() != null;
    }

    /**
     * Returns whether a row's key or id can be compared with its account's key. Another id is no
     * discrepancy, because a lost document may have to be entered again with a new one.
     */
    boolean comparesKey(Document row, ReportedAccount account) {
        RowKey key = row.table() == Document.EXPORT ? null : RowKey.parse(account.key());
        if (key == null) {
            return false;
        }
        boolean isOfId = KnownNames.isSameId(key.id(), row.id());
        if (!key.name().equals(RowKey.KEYED)) {
            if (!isOfId) {
                ofOtherIds.add(row.where() + " has the number of id " + key.id());
            }
        } else if (table(row).hasKeyColumn()) {
            first.addKeyedId(row.id());
        } else if (!isOfId) {
            withoutKeyColumn.add(table(row).name());
            return false;
        }
        return true;
    }

    /** Adds the numbered rows that no comparison sees. */
    void addUnreadable(AuditReport report) {
        for (UnnumberedRows table : tables) {
            for (UnnumberedRows.Row row : table.unreadable()) {
                report.addUnchecked(
                        new Finding(
                                "unreadable row",
                                row.series(),
                                Days.NONE,
                                null,
                                "",
                                row.rowKey(),
                                table.where(row) + ": " + row.problem()));
            }
        }
    }

    void describe(AuditReport report) {
        if (ofOtherIds.count() > 0) {
            report.qualify(
                    "Check that each document whose number was drawn for a row with another id was entered again on purpose: "
                            + Counts.of(ofOtherIds.count(), "document")
                            + ".");
        }
        ofOtherIds.note(report, "Rows with the number of another id");
        for (String table : withoutKeyColumn) {
            report.note("To compare the keys of " + table + ", add key-column to its description.");
        }
    }
}

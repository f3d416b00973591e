package io.nextval.server.cli.audit;

import io.nextval.numbering.RowKey;
import io.nextval.server.cli.documents.Document;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.command.Summary;
import io.nextval.server.monitoring.report.AuditReport;
import io.nextval.server.monitoring.report.Counts;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.state.view.Account;
import io.nextval.sql.SequenceDefinition;

import java.util.StringJoiner;

/**
 * The rules for the rows of described tables. No query selects them, so they include rows that were
 * numbered before the sequence kept accounts. And each has an id in place of a key. One thread.
 */
final class TableRows {
    private static final int SHOWN_MAX = 20;

    private final FirstAccounts first;
    private final Examples old = new Examples();
    private final Examples ofOtherIds = new Examples();

    private static final class Examples {
        final StringJoiner shown = new StringJoiner("; ");
        long count;

        void add(String row) {
            if (count++ <= SHOWN_MAX) {
                shown.add(count > SHOWN_MAX ? "..." : row);
            }
        }
    }

    TableRows(SequenceDefinition definition) {
        first = new FirstAccounts(definition);
    }

    /** Takes every account, before any row. */
    void add(ReportedAccount account) {
        Summary range = account.summary();
        RowKey key = RowKey.parse(range == null ? account.key() : range.lastKey());
        first.add(
                account.series(),
                account.period(),
                account.number(),
                range == null ? account.day() : range.firstDay(),
                account.state() == Account.State.SKIPPED ? 0 : account.drawnMillis(),
                key == null ? "" : key.id());
    }

    /** Counts a row if it is older than the accounts, and returns whether it is. */
    boolean leavesOut(Document row) {
        boolean isOld =
                row.table() != Document.EXPORT
                        && (first.hasAccounts(row)
                                ? first.precedesAccounts(row)
                                : first.precedesStart(row) || first.seemsOld(row));
        if (isOld) {
            old.add(row.where());
        }
        return isOld;
    }

    /** As {@link #leavesOut(Document)}, for a row whose text fits no format of the sequence. */
    boolean leavesOut(String where, String series, int day, String id) {
        boolean isOld = first.isOldRow(series, day, id);
        if (isOld) {
            old.add(where);
        }
        return isOld;
    }

    /**
     * Returns whether a row's id could be compared with its account's key. Another id is no
     * discrepancy, because a lost document may have to be entered again with a new one.
     */
    boolean comparesId(Document row, ReportedAccount account) {
        RowKey key = row.table() == Document.EXPORT ? null : RowKey.parse(account.key());
        if (key != null && !KnownNames.isSameId(key.id(), row.id())) {
            ofOtherIds.add(row.where() + " has the number of id " + key.id());
        }
        return key != null;
    }

    void describe(AuditReport report) {
        if (old.count > 0) {
            report.notCompared(Counts.of(old.count, "row") + " from before the first account");
            report.note("Rows from before their counter's first account: " + old.shown + ".");
        }
        if (ofOtherIds.count > 0) {
            report.qualify(
                    "Check that each document whose number was drawn for a row with another id was entered again on purpose: "
                            + Counts.of(ofOtherIds.count, "document")
                            + ".");
            report.note("Rows with the number of another id: " + ofOtherIds.shown + ".");
        }
    }
}

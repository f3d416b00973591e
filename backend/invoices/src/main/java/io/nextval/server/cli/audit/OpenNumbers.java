package io.nextval.server.cli.audit;

import io.nextval.numbering.RowKey;
import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.Counts;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

/**
 * Decides which open numbers are discrepancies. One thread.
 *
 * <p>A restore leaves the number of a stored row open, so that the numbering announces the row. Its
 * account has no time. It has certainly been open too long only if the counter has drawn a later
 * number that is older than the limit, because that draw came after the restore.
 */
final class OpenNumbers {
    private static final String PROBLEM = "old open number";
    private static final String UNANNOUNCED =
            "if your rows are numbered after the commit, start or check the numbering, because this row waits to be announced, as after a restore; otherwise settle the number";

    private final AuditReport report;
    private final long oldBeforeMillis;
    private final boolean allAreOld;

    /** The first restored open number of this counter that has a stored row, and their count. */
    private @Nullable ReportedAccount firstRestored;

    private long restoredInCounter;
    private long restored;

    /** What an open number's document is like. */
    enum Row {
        NONE,
        STORED,
        VOID
    }

    OpenNumbers(AuditReport report, long beganMillis, long limitMillis) {
        this.report = report;
        this.oldBeforeMillis = beganMillis - limitMillis;
        this.allAreOld = limitMillis == 0;
    }

    /** Takes each account in order, whether it is in the scope or not. */
    void pass(ReportedAccount account) {
        ReportedAccount first = firstRestored;
        if (first != null && !first.isOfCounter(account)) {
            firstRestored = null;
        } else if (first != null
                && account.drawnMillis() != 0
                && account.drawnMillis() <= oldBeforeMillis
                && account.state() != Account.State.SKIPPED) {
            add(
                    first,
                    "it is the first of "
                            + Counts.of(restoredInCounter, "stored document")
                            + " whose numbers have been open since before "
                            + report.time(account.drawnMillis())
                            + "; "
                            + UNANNOUNCED);
            restored -= restoredInCounter;
            firstRestored = null;
        }
    }

    /** Takes an open account in the scope, after {@link #pass}. */
    void check(ReportedAccount account, Row row) {
        if (row == Row.STORED && account.isRestored() && !allAreOld) {
            if (firstRestored == null) {
                firstRestored = account;
                restoredInCounter = 0;
            }
            restoredInCounter++;
            restored++;
        } else if (account.drawnMillis() <= oldBeforeMillis) {
            String advice =
                    switch (row) {
                        case NONE ->
                                RowKey.parse(account.key()) == null
                                        ? "it has no document, so repeat the request or void it"
                                        : "no row has it; start or check the numbering, which stores it if its row still waits, and otherwise see docs/incidents/held-documents.md";
                        case STORED -> "its document exists; " + UNANNOUNCED;
                        case VOID -> "its document is void, so void it";
                    };
            add(
                    account,
                    "drawn" + report.at(account.drawnMillis(), account.drawnBy()) + "; " + advice);
        }
    }

    /** As {@link #check}, for a number whose key is on a row that has no number. */
    void checkAwaited(ReportedAccount account, String row) {
        if (account.drawnMillis() <= oldBeforeMillis) {
            add(
                    account,
                    "drawn"
                            + report.at(account.drawnMillis(), account.drawnBy())
                            + "; "
                            + row
                            + " has its key, and waits for it; start the numbering, or read in its log why it holds the row");
        }
    }

    private void add(ReportedAccount account, String detail) {
        report.addDiscrepancy(Finding.of(PROBLEM, account, detail));
    }

    /** Explains the restored ones in the verdict, after the last account. */
    void describe() {
        if (restored > 0) {
            report.explain(
                    "A restore has left "
                            + Counts.of(restored, "number")
                            + " of stored documents open, so that the numbering announces and settles them; nothing is to be done if it is running.");
        }
    }
}

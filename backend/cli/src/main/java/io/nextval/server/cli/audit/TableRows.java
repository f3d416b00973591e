package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.DescribedTable;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.sql.model.Days;

import java.util.List;

/** The described tables of an audit. One thread. */
final class TableRows {
    private final List<UnnumberedRows> tables;

    TableRows(List<UnnumberedRows> tables) {
        this.tables = tables;
    }

    DescribedTable table(NumberedDocument row) {
        return tables.get(row.table() - 1).source();
    }

    /** Whether a row has lost the date for which its number was drawn. */
    boolean lacksDate(NumberedDocument row, ReportedAccount account) {
        return row.table() != NumberedDocument.EXPORT
                && row.statedDay() == Days.NONE
                && (account.day() != Days.NONE || !account.dates().isEmpty())
                && account.drawnMillis() != 0
                && table(row).table().columns().date() != null;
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
}

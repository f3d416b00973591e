package io.nextval.server.cli.audit;

import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.attach.CounterComparison;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.DescribedTable;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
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

    /**
     * Adds the issued numbers that a row outside {@code where} has too, such as a soft-deleted one.
     */
    void addRepeatedOutside(
            Connection cluster,
            SequenceDefinition definition,
            ReportScope scope,
            AuditReport report)
            throws IOException, SQLException {
        List<InvoiceTable> described = tables.stream().map(rows -> rows.source().table()).toList();
        if (described.stream()
                .allMatch(table -> table.columns().where().equals(TableDescription.ALL))) {
            return;
        }
        CounterComparison.findRepeats(
                cluster,
                definition,
                described,
                repeat -> {
                    if (scope.includesCounter(repeat.series(), repeat.period())) {
                        report.addDiscrepancy(
                                new Finding(
                                        "number also outside where",
                                        repeat.series(),
                                        repeat.period(),
                                        repeat.number(),
                                        repeat.text(),
                                        "",
                                        "id %s has this number, and so has id %s, which where leaves out. Correct one of the rows. If the rows outside where have numbers of their own, add --accept-outside-numbers"
                                                .formatted(repeat.id(), repeat.outsideId())));
                    }
                });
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

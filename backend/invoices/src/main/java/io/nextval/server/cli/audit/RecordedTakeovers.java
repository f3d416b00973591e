package io.nextval.server.cli.audit;

import io.nextval.numbering.sql.catalog.TakeoverRecord;
import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.UnnumberedRows;
import io.nextval.sql.model.Days;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Compares the rows that the cluster has not numbered with what {@code nextval attach} has recorded
 * in their tables. Old rows may be deleted, or move between these tables, but their number never
 * grows. One thread.
 */
final class RecordedTakeovers {
    static final String NOT_DRAWN = "number given after the takeover";
    static final String REMEDY =
            "Stop the code that gives such numbers. Then give the row a new number, or accept it with nextval attach --apply --take-over-again; see docs/reference/attach.md#after-the-takeover";

    /** See {@link NumberedDocument#table}. */
    private final Set<Integer> tables = new HashSet<>();

    private final Examples withKey = new Examples();
    private long rows;
    private long recordedRows;
    private long recordedWithKey;

    RecordedTakeovers(List<UnnumberedRows> described) {
        for (int i = 0; i < described.size(); i++) {
            TakeoverRecord record = described.get(i).source().takeover();
            if (record != null) {
                tables.add(i + 1);
                recordedRows += record.oldRows();
                recordedWithKey += record.withKey();
            }
        }
    }

    boolean has(int table) {
        return tables.contains(table);
    }

    /** Whether the record rules out that a row is old. */
    boolean rulesOut(int table, String rowKey) {
        return has(table) && (rowKey.isEmpty() ? recordedRows : recordedWithKey) == 0;
    }

    /** Counts a row that passes for an old one. */
    void count(int table, String rowKey, String where) {
        if (has(table)) {
            rows++;
            if (!rowKey.isEmpty()) {
                withKey.add(where);
            }
        }
    }

    /** Reports the rows that are too many, after the last one. */
    void check(AuditReport report) {
        String detail;
        if (withKey.count() > recordedWithKey) {
            detail =
                    "%s rows have a key and a number that Nextval has not drawn, but the takeover has recorded %s: %s"
                            .formatted(withKey.count(), recordedWithKey, withKey.shown());
        } else if (rows > recordedRows) {
            detail =
                    "%s rows have a number that Nextval has not drawn, but the takeover has recorded %s"
                            .formatted(rows, recordedRows);
        } else {
            return;
        }
        report.addDiscrepancy(
                new Finding(NOT_DRAWN, "", Days.NONE, null, "", "", detail + ". " + REMEDY));
    }
}

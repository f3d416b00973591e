package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.AuditReport.Finding;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SortedSpill;
import io.nextval.server.instruments.LogText;
import io.nextval.sql.model.Days;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the keys that are on two numbered rows, in any of a sequence's tables and counters. Sorts
 * in temporary files. One thread.
 */
final class RepeatedKeys implements Closeable {
    private static final Codec<Row> CODEC =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, Row row) {
                    Codec.ROW.write(out, List.of(row.key, row.where, row.series, row.number));
                    out.putInt(row.day);
                }

                @Override
                public Row read(ByteBuffer in) {
                    List<String> texts = Codec.ROW.read(in);
                    return new Row(
                            texts.get(0), texts.get(1), texts.get(2), texts.get(3), in.getInt());
                }
            };

    private final SortedSpill<Row> rows = new SortedSpill<>(CODEC, Comparator.comparing(Row::key));

    private record Row(String key, String where, String series, String number, int day) {}

    /** Takes a numbered row, whether it is in the scope or not. */
    void add(String rowKey, String where, String series, String number, int day) {
        rows.add(new Row(rowKey, where, series, number, day));
    }

    /** Adds a discrepancy for each further row of a key, if one of the two is in the scope. */
    void check(AuditReport report, ReportScope scope) {
        Row first = null;
        for (Row row : rows) {
            if (first == null || !first.key.equals(row.key)) {
                first = row;
            } else if (scope.includes(row.series, row.day)
                    || scope.includes(first.series, first.day)) {
                report.addDiscrepancy(
                        new Finding(
                                "duplicate key",
                                row.series,
                                row.day == Days.NONE
                                        ? Days.NONE
                                        : scope.numbering().periodStart(row.day),
                                null,
                                row.number,
                                row.key,
                                row.where
                                        + ": "
                                        + first.where
                                        + " has the same key, and the number "
                                        + LogText.quoted(first.number)));
            }
        }
    }

    @Override
    public void close() {
        rows.close();
    }
}

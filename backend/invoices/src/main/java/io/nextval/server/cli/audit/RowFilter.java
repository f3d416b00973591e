package io.nextval.server.cli.audit;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.Counts;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.Documents;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;

import java.io.Closeable;
import java.nio.ByteBuffer;

/**
 * Takes every document on its way to the {@link Comparison}. It collects the rows' keys, and holds
 * back the rows with foreign texts, because the other rows help to tell whether they are old. One
 * thread.
 */
final class RowFilter implements Documents.Sink, Closeable {
    private static final Codec<ForeignRow> CODEC =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, ForeignRow row) {
                    Codec.writeText(out, row.where());
                    Codec.writeText(out, row.series());
                    out.putInt(row.day());
                    Codec.writeText(out, row.code());
                    Codec.writeText(out, row.id());
                    Codec.writeText(out, row.rowKey());
                    out.put((byte) (row.lacksKey() ? 1 : 0));
                    out.putInt(row.table());
                }

                @Override
                public ForeignRow read(ByteBuffer in) {
                    return new ForeignRow(
                            Codec.readText(in),
                            Codec.readText(in),
                            in.getInt(),
                            Codec.readText(in),
                            Codec.readText(in),
                            Codec.readText(in),
                            in.get() != 0,
                            in.getInt());
                }
            };

    private final Comparison to;
    private final OldNumbers old;
    private final FirstAccounts first;
    private final KnownNames known;
    private final RepeatedKeys keys = new RepeatedKeys();
    private final SpillFile<ForeignRow> foreign = new SpillFile<>(CODEC);
    private long ofOtherSequences;

    RowFilter(Comparison to, OldNumbers old, FirstAccounts first, KnownNames known) {
        this.known = known;
        this.old = old;
        this.first = first;
        this.to = to;
    }

    @Override
    public void document(NumberedDocument row) {
        if (!row.rowKey().isEmpty()) {
            String number = row.code().isEmpty() ? Long.toString(row.number()) : row.code();
            keys.add(row.rowKey(), row.where(), row.series(), number, row.statedDay());
        }
        first.addRow(row);
        known.addGiven(row);
        to.document(row);
    }

    @Override
    public boolean foreignCode(String where, String series, int day, String code, String key) {
        return to.foreignCode(where, series, day, code, key);
    }

    @Override
    public boolean foreignRow(ForeignRow row) {
        if (!row.rowKey().isEmpty()) {
            keys.add(row.rowKey(), row.where(), row.series(), row.code(), row.day());
        }
        first.addRow(row);
        foreign.add(row);
        return true;
    }

    @Override
    public boolean leavesOutUnplaced(ForeignRow row) {
        return old.takesUnplaced(row);
    }

    @Override
    public boolean leavesOutOfOtherSequence(ForeignRow row) {
        ofOtherSequences++;
        return true;
    }

    /** Judges what it has collected, after the comparison has seen all accounts. */
    void finish(AuditReport report, ReportScope scope) {
        for (ForeignRow row : foreign) {
            if (!scope.includes(row.series(), row.day()) || !old.takes(row)) {
                boolean unused = to.foreignRow(row);
            }
        }
        keys.check(report, scope);
        if (ofOtherSequences > 0) {
            report.notCompared(
                    Counts.of(ofOtherSequences, "row")
                            + (ofOtherSequences == 1 ? " that fits" : " that fit")
                            + " neither when nor the format");
        }
    }

    @Override
    public void close() {
        keys.close();
        foreign.close();
    }
}

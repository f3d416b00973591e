package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.text.PlainText;
import io.nextval.sql.model.Days;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The rows of a {@link DescribedTable} that give no document. One thread. */
public final class UnnumberedRows implements Closeable {
    private static final Codec<Row> CODEC =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, Row row) {
                    Codec.writeText(out, row.id());
                    Codec.writeText(out, row.rowKey());
                    Codec.writeText(out, row.series());
                    out.putInt(row.day());
                    Codec.writeText(out, row.problem());
                }

                @Override
                public Row read(ByteBuffer in) {
                    return new Row(
                            Codec.readText(in),
                            Codec.readText(in),
                            Codec.readText(in),
                            in.getInt(),
                            Codec.readText(in));
                }
            };

    private final DescribedTable source;
    private final SpillFile<Row> waiting = new SpillFile<>(CODEC);
    private final SpillFile<Row> blank = new SpillFile<>(CODEC);
    private final SpillFile<Row> unreadable = new SpillFile<>(CODEC);
    private final SpillFile<Row> unplaced = new SpillFile<>(CODEC);
    private final SpillFile<Row> ofOtherSequences = new SpillFile<>(CODEC);
    private long drafts;

    /**
     * A row that is no draft. An absent text is empty.
     *
     * @param rowKey see {@link NumberedDocument#rowKey}
     * @param day its date, see {@code Days}; {@code Days.NONE} if it has none
     * @param problem what is wrong with it
     */
    public record Row(String id, String rowKey, String series, int day, String problem) {}

    UnnumberedRows(DescribedTable source) {
        this.source = source;
    }

    void addWaiting(Row row) {
        waiting.add(row);
    }

    void addBlank(Row row) {
        blank.add(row);
    }

    void addUnreadable(Row row) {
        unreadable.add(row);
    }

    /** Takes a numbered row that lacks the date or the series which selects its counter. */
    void addUnplaced(Row row) {
        unplaced.add(row);
    }

    /** Takes a numbered row that fits neither the table's condition nor the sequence's format. */
    void addOfOtherSequence(Row row) {
        ofOtherSequences.add(row);
    }

    /** Offers the rows of the two methods above to a sink, and passes on those that it refuses. */
    void offerTo(Documents.Sink sink, int table, Consumer<Row> refused) {
        for (Row row : unplaced) {
            if (!sink.leavesOutUnplaced(foreign(row, Days.NONE, table))) {
                refused.accept(row);
            }
        }
        for (Row row : ofOtherSequences) {
            if (!sink.leavesOutOfOtherSequence(foreign(row, row.day(), table))) {
                refused.accept(row);
            }
        }
    }

    private ForeignRow foreign(Row row, int day, int table) {
        boolean lacksKey = source.hasKeyColumn() && row.rowKey().isEmpty();
        return new ForeignRow(
                where(row), row.series(), day, "", row.id(), row.rowKey(), lacksKey, table);
    }

    void addDraft() {
        drafts++;
    }

    public DescribedTable source() {
        return source;
    }

    /** Returns the final rows that wait for their numbers. They can be read more than once. */
    public Iterable<Row> waiting() {
        return waiting;
    }

    /**
     * Returns the final rows that get no number, because they have a blank that is no placeholder.
     */
    public Iterable<Row> blank() {
        return blank;
    }

    /** Returns the rows that have a number, and cannot be read. */
    public Iterable<Row> unreadable() {
        return unreadable;
    }

    public long waitingCount() {
        return waiting.size();
    }

    /** Names a row for a message. */
    public String where(Row row) {
        return NumberedDocument.where(source.name(), 0, "id=" + PlainText.oneLine(row.id()));
    }

    List<String> remarks() {
        List<String> lines = new ArrayList<>();
        if (waiting.size() > 0) {
            lines.add(remark("final rows that wait for their numbers", waiting.size()));
        }
        if (ofOtherSequences.size() > 0) {
            lines.add(
                    remark(
                            "rows that fit neither when nor the format, left out",
                            ofOtherSequences.size()));
        }
        if (drafts > 0) {
            lines.add(remark("drafts, left out", drafts));
        }
        return lines;
    }

    Stream<String> cautions() {
        if (blank.size() == 0) {
            return Stream.empty();
        }
        Row first = blank.iterator().next();
        return Stream.of(
                remark("final rows with a blank number", blank.size())
                        + ". The first is "
                        + where(first)
                        + ": "
                        + first.problem());
    }

    private String remark(String what, long count) {
        return String.format(Locale.ROOT, "%s: %s: %,d", source.name(), what, count);
    }

    @Override
    public void close() {
        waiting.close();
        blank.close();
        unreadable.close();
        unplaced.close();
        ofOtherSequences.close();
    }
}

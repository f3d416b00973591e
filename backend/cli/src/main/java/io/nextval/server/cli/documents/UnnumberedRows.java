package io.nextval.server.cli.documents;

import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.text.PlainText;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The rows of a {@link DescribedTable} that have no number. One thread. */
public final class UnnumberedRows implements Closeable {
    private static final Codec<Waiting> CODEC =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, Waiting row) {
                    Codec.writeText(out, row.id());
                    Codec.writeText(out, row.series());
                    out.putInt(row.day());
                }

                @Override
                public Waiting read(ByteBuffer in) {
                    return new Waiting(Codec.readText(in), Codec.readText(in), in.getInt());
                }
            };

    private final DescribedTable source;
    private final SpillFile<Waiting> waiting = new SpillFile<>(CODEC);
    private long drafts;

    /**
     * A final row that waits for its number.
     *
     * @param series empty if it has none
     * @param day its date, see {@code Days}; {@code Days.NONE} if it has none
     */
    public record Waiting(String id, String series, int day) {}

    UnnumberedRows(DescribedTable source) {
        this.source = source;
    }

    void add(Waiting row) {
        waiting.add(row);
    }

    void addDraft() {
        drafts++;
    }

    public DescribedTable source() {
        return source;
    }

    /** Returns the final rows. They can be read more than once. */
    public Iterable<Waiting> waiting() {
        return waiting;
    }

    public long waitingCount() {
        return waiting.size();
    }

    /** Returns how many rows do not fulfil the table's condition for a final row. */
    public long drafts() {
        return drafts;
    }

    /** Names a row for a message. */
    public String where(Waiting row) {
        return Document.where(source.name(), 0, "id=" + PlainText.oneLine(row.id()));
    }

    List<String> remarks() {
        List<String> lines = new ArrayList<>();
        if (waiting.size() > 0) {
            lines.add(remark("final rows that wait for their numbers", waiting.size()));
        }
        if (drafts > 0) {
            lines.add(remark("drafts, left out", drafts));
        }
        return lines;
    }

    private String remark(String what, long count) {
        return String.format(Locale.ROOT, "%s: %s: %,d", source.name(), what, count);
    }

    @Override
    public void close() {
        waiting.close();
    }
}

package io.nextval.server.cli.attach;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.rules.Per;
import io.nextval.server.cli.attach.Counters.Position;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SortedSpill;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The numbers of a sequence's rows and its counters' positions, sorted by counter. One thread. */
final class TableNumbers implements Iterable<TableNumbers.Item>, AutoCloseable {
    private static final Comparator<Item> ORDER =
            Comparator.comparing(Item::series)
                    .thenComparingInt(Item::period)
                    .thenComparing(Item::isRow)
                    .thenComparingLong(Item::rank)
                    .thenComparing(Item::isOutside);

    static final Codec<Item> CODEC =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, Item item) {
                    Codec.writeText(out, item.series);
                    out.putInt(item.period).put((byte) (item.isRow ? 1 : 0));
                    out.putLong(item.rank).putLong(item.forgotten).putInt(item.day);
                    Codec.writeText(out, item.id);
                    Codec.writeText(out, item.text);
                    Codec.writeText(out, item.key);
                    out.putInt(item.table).put((byte) (item.isOutside ? 1 : 0));
                }

                @Override
                public Item read(ByteBuffer in) {
                    return new Item(
                            Codec.readText(in),
                            in.getInt(),
                            in.get() == 1,
                            in.getLong(),
                            in.getLong(),
                            in.getInt(),
                            Codec.readText(in),
                            Codec.readText(in),
                            Codec.readText(in),
                            in.getInt(),
                            in.get() == 1);
                }
            };

    private final Counters counters;
    private final Numbering numbering;
    private final SortedSpill<Item> items = new SortedSpill<>(CODEC, ORDER);
    private final Tally unfit = new Tally();
    private final int today = Days.of(LocalDate.now(ZoneOffset.UTC));
    private final List<RowCounts> tables = new ArrayList<>();
    private long greatest;

    /**
     * A numbered row, or else the {@link Position} of a counter.
     *
     * @param day a date in the row's period
     * @param key the row's UUID; empty if it has none
     * @param table the index of its table
     * @param isOutside whether {@code where} leaves the row out
     */
    record Item(
            String series,
            int period,
            boolean isRow,
            long rank,
            long forgotten,
            int day,
            String id,
            String text,
            String key,
            int table,
            boolean isOutside) {
        Position position() {
            return new Position(series, period, rank, forgotten);
        }
    }

    TableNumbers(Counters counters) {
        this.counters = counters;
        this.numbering = counters.definition().numbering();
        this.greatest = counters.origin();
    }

    /** Adds the next table. */
    void read(SqlTable table, RowCounts counts) throws SQLException {
        read(table, counts, true);
    }

    /** Adds the next table, or only its newest rows. */
    void read(SqlTable table, RowCounts counts, boolean readsAll) throws SQLException {
        tables.add(counts);
        table.useZone(numbering.zone().isEmpty() ? null : ZoneId.of(numbering.zone()));
        boolean isText = table.shape().storesText();
        Consumer<Document> sink =
                row -> {
                    String text = requireNonNullElse(row.number(), "");
                    Item item = item(row, text, isText, false);
                    if (item != null) {
                        counts.fitting++;
                        greatest = Math.max(greatest, item.rank);
                        counts.misdated +=
                                table.description().date() != null && !isDatedIn(row, item) ? 1 : 0;
                        items.add(item);
                    } else if (Document.BLANKS.contains(text)) {
                        counts.blank = row;
                    } else {
                        counts.unfit++;
                        counts.addOld(row.key() != null);
                        String problem = row.problem() == null ? "" : ", and " + row.problem();
                        unfit.add(() -> "id " + row.id() + counts.place + " has " + text + problem);
                    }
                };
        if (readsAll) {
            NumberedRows.forEach(table, table.description().scope(), sink);
        } else {
            NumberedRows.forEachNewest(table, sink);
        }
    }

    /** Adds the rows of the last table that are outside its description, and fit the format. */
    void readOutside(SqlTable table) throws SQLException {
        NumberedRows.forEachOutside(
                table,
                row -> {
                    Item item =
                            item(
                                    row,
                                    requireNonNullElse(row.number(), ""),
                                    table.shape().storesText(),
                                    true);
                    if (item != null) {
                        items.add(item);
                    }
                });
    }

    private boolean isDatedIn(Document row, Item item) {
        LocalDate date = row.date();
        return date == null
                ? row.problem() == null
                : Days.isValid(Days.of(date))
                        && numbering.periodStart(Days.of(date)) == item.period;
    }

    /** The period in a text counts, even if the row has another date. */
    private @Nullable Item item(Document row, String text, boolean isText, boolean isOutside) {
        int stated =
                row.date() != null && Days.isValid(Days.of(row.date()))
                        ? Days.of(row.date())
                        : Days.NONE;
        CodeReading reading =
                CodeReading.nearest(
                        isText ? numbering : Numbering.NONE,
                        numbering.series() ? row.seriesOrEmpty() : "",
                        text,
                        stated == Days.NONE ? today : stated);
        SequenceDefinition definition = counters.definition();
        if (reading == null
                || reading.number() < definition.minValue()
                || reading.number() > definition.maxValue()
                || (numbering.series()
                        && (reading.series().isEmpty()
                                || Numbering.problemOfSeries(reading.series()) != null))) {
            return null;
        }
        boolean fitsDate =
                reading.day() == Days.NONE
                        || (stated != Days.NONE
                                && numbering.periodStart(stated)
                                        == numbering.periodStart(reading.day()));
        int day = fitsDate ? stated : reading.day();
        if (day == Days.NONE && numbering.per() != Per.NONE) {
            return null;
        }
        return new Item(
                reading.series(),
                numbering.periodStart(day),
                true,
                counters.rank(reading.number()),
                0,
                day == Days.NONE ? today : day,
                row.id().toString(),
                text,
                Objects.toString(row.key(), ""),
                tables.size() - 1,
                isOutside);
    }

    void add(Position counter) {

        items.add(
                new Item(
                        counter.series(),
                        counter.period(),
                        false,
                        counter.last(),
                        counter.forgotten(),
                        Days.NONE,
                        "",
                        "",
                        "",
                        0,
                        false));
    }

    RowCounts counts(int table) {
        return tables.get(table);
    }

    /** The greatest rank on any row. */
    long greatest() {
        return greatest;
    }

    Tally unfit() {
        return unfit;
    }

    @Override
    public Iterator<Item> iterator() {
        return items.iterator();
    }

    @Override
    public void close() {
        items.close();
    }
}

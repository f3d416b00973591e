package io.nextval.server.cli.attach;

import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.TableCatalog;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.server.auditreport.Periods;
import io.nextval.server.cli.attach.Counters.Advance;
import io.nextval.server.cli.attach.Counters.Position;
import io.nextval.server.cli.attach.TableNumbers.Item;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Compares the counters of a sequence with the numbers in its tables. It sorts both on the disk, so
 * its memory depends on neither. One thread.
 *
 * <p>The tables are read before the counters. A number that the cluster gives in between therefore
 * never makes a counter look behind, and has an account that explains why it is ahead.
 */
public final class CounterComparison implements AutoCloseable {
    private static final String MOVE_FORWARD =
            "If its number, series or date is wrong, correct the row. Otherwise stop any code that still gives numbers. Run nextval attach --apply with all tables of the sequence to move the counters forward, and add --take-over-again if they are attached already";

    private static final Codec<Advance> ADVANCES =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, Advance advance) {
                    TableNumbers.CODEC.write(out, advance.row());
                    out.put((byte) (advance.exists() ? 1 : 0));
                }

                @Override
                public Advance read(ByteBuffer in) {
                    return new Advance(TableNumbers.CODEC.read(in), in.get() == 1);
                }
            };

    private final Counters counters;
    private final TableNumbers numbers;
    private final boolean readsHistory;
    private final SpillFile<Advance> advances = new SpillFile<>(ADVANCES);
    private final Tally behind = new Tally();
    private final Tally ahead = new Tally();
    private final Tally gaps = new Tally();
    private final Tally duplicates = new Tally();
    private final Tally firstGaps = new Tally();
    private final Tally ofOtherTables = new Tally();
    private final Tally leftAhead = new Tally();
    private final Tally beyondRows = new Tally();
    private final Tally outside = new Tally();
    private Consumer<Repeat> repeats = repeat -> {};
    private Consumer<String> seriesBehind = series -> {};

    /**
     * A number that the cluster has drawn for one row, and that a row outside {@code where} has
     * too.
     */
    public record Repeat(
            String series, int period, long number, String text, String id, String outsideId) {}

    private CounterComparison(
            Connection cluster, SequenceName sequence, SequenceDefinition definition) {
        this(new Counters(new Session(cluster), sequence, definition), false);
    }

    private CounterComparison(Counters counters, boolean readsHistory) {
        this.counters = counters;
        this.numbers = new TableNumbers(counters);
        this.readsHistory = readsHistory;
    }

    /** Returns a warning with its remedy for the counters that are behind, and those too high. */
    public static List<String> warnings(
            Connection cluster,
            SequenceName sequence,
            SequenceDefinition definition,
            List<SqlTable> tables)
            throws SQLException {
        try (CounterComparison comparison = new CounterComparison(cluster, sequence, definition)) {
            comparison.compare(tables, true);
            List<String> warnings = new ArrayList<>(comparison.behind(MOVE_FORWARD));
            // Without the secret, no scrambled text shows its number.
            if (!definition.numbering().lacksSecret()) {
                warnings.addAll(comparison.ahead());
            }
            return warnings;
        }
    }

    /**
     * As {@link #warnings}, but only for the counters that are behind one table.
     *
     * @param readsAll false to read only the numbered rows with the greatest ids
     * @param series takes the series of each such counter, which is empty if the sequence has none
     */
    public static List<String> behind(
            Connection cluster,
            SequenceName sequence,
            SequenceDefinition definition,
            SqlTable table,
            boolean readsAll,
            Consumer<String> series)
            throws SQLException {
        try (CounterComparison comparison = new CounterComparison(cluster, sequence, definition)) {
            RowCounts counts = new RowCounts("");
            comparison.seriesBehind = series;
            comparison.numbers.read(table, counts, readsAll);
            if (counts.fitting > 0) {
                comparison.compare(List.of(), true);
            }
            return comparison.behind(MOVE_FORWARD);
        }
    }

    /** Reports each {@link Repeat} in the tables of a sequence. */
    public static void findRepeats(
            Connection cluster,
            SequenceDefinition definition,
            List<InvoiceTable> tables,
            Consumer<Repeat> sink)
            throws IOException, SQLException {
        SequenceName sequence = tables.get(0).sequenceName();
        try (CounterComparison comparison = new CounterComparison(cluster, sequence, definition)) {
            comparison.repeats = sink;
            for (InvoiceTable table : tables) {
                try (Session session = new Session(table.database().connect())) {
                    SqlTable rows = TargetTable.rows(session, table);
                    comparison.numbers.read(rows, new RowCounts(" of " + table));
                    // Only guards show whether the other rows belong to another sequence.
                    if (isGuarded(session, table, rows)) {
                        comparison.numbers.readOutside(rows);
                    }
                }
            }
            comparison.walkWithoutPositions();
        }
    }

    /** MySQL shows a guard only with the TRIGGER privilege, but the indexes beside it to all. */
    private static boolean isGuarded(Session session, InvoiceTable table, SqlTable rows)
            throws SQLException {
        if (new Triggers(rows.database(), rows.description()).read().guard() != null) {
            return true;
        }
        TableCatalog catalog =
                table.columns().key() != null && rows.database().product().matches("MySQL|MariaDB")
                        ? TableCatalog.read(session.connection(), table.name())
                        : null;
        return catalog != null
                && catalog.relation().indexes().stream()
                        .anyMatch(index -> index.name().startsWith("nextval_"));
    }

    /**
     * Also finds the gaps, and whether the numbering has inferred the keys of the table's rows.
     *
     * @param exists false if the sequence has yet to be created
     */
    static CounterComparison withHistory(
            Counters counters, boolean exists, List<TargetTable> targets) throws SQLException {
        CounterComparison comparison = new CounterComparison(counters, true);
        try {
            for (TargetTable target : targets) {
                SqlTable rows = target.keyedRows();
                comparison.numbers.read(
                        rows,
                        new RowCounts(targets.size() == 1 ? "" : " of " + target.described()));
                comparison.numbers.readOutside(rows);
            }
            comparison.compare(List.of(), exists);
        } catch (SQLException | RuntimeException e) {
            comparison.close();
            throw e;
        }
        return comparison;
    }

    private void compare(List<SqlTable> unread, boolean exists) throws SQLException {
        for (SqlTable table : unread) {
            numbers.read(table, new RowCounts(""));
        }
        if (exists) {
            counters.forEach(numbers::add);
        }
        Walk walk = null;
        for (Item item : numbers) {
            if (walk == null || !walk.isOf(item)) {
                if (walk != null) {
                    walk.end();
                }
                // A counter's position sorts before its rows.
                walk = new Walk(item.isRow() ? position(item, counters.origin()) : item.position());
            }
            walk.take(item);
        }
        if (walk != null) {
            walk.end();
        }
    }

    /** Asks only for accounts. A position would need SELECT, and an auditor may have only USAGE. */
    private void walkWithoutPositions() throws SQLException {
        Walk walk = null;
        for (Item row : numbers) {
            if (walk == null || !walk.isOf(row)) {
                walk = new Walk(position(row, Long.MAX_VALUE));
            }
            walk.take(row);
        }
    }

    private static Position position(Item row, long last) {
        return new Position(row.series(), row.period(), last, Long.MIN_VALUE);
    }

    /** Passes the rows of one counter in the order of their numbers. */
    private final class Walk {
        private final Position position;
        private final Counters.Accounts accounts;
        private @Nullable Item last;
        private @Nullable Item lastOutside;

        /** The last row of each table that is beyond the counter. */
        private final Map<Integer, Item> beyond = new HashMap<>();

        Walk(Position position) {
            this.position = position;
            this.accounts = counters.new Accounts(position);
        }

        boolean isOf(Item item) {
            return item.series().equals(position.series()) && item.period() == position.period();
        }

        void take(Item item) throws SQLException {
            if (item.isOutside()) {
                addOutside(item);
            } else if (item.isRow()) {
                add(item);
            }
        }

        private void add(Item row) throws SQLException {
            Item before = last;
            last = row;
            if (row.rank() - position.last() >= counters.step()) {
                beyond.put(row.table(), row);
            }
            if (!readsHistory) {
                return;
            }
            long previous =
                    Math.max(
                            before != null ? before.rank() : counters.origin(),
                            position.forgotten());
            if (before != null && before.rank() == row.rank()) {
                String texts =
                        before.text().equals(row.text())
                                ? row.text()
                                : before.text() + " and " + row.text();
                duplicates.add(() -> name() + texts + " on ids " + id(before) + " and " + id(row));
            } else if (row.rank() > previous && row.rank() - previous > counters.step()) {
                String missing =
                        unexplained(previous + counters.step(), row.rank() - counters.step());
                if (missing != null && before != null) {
                    gaps.add(() -> name() + missing + ", after " + before.text());
                } else if (missing != null) {
                    firstGaps.add(() -> name() + missing + ", before " + row.text());
                }
            }
            count(row);
        }

        /** Takes a row outside {@code where}. It arrives after the other rows with its number. */
        private void addOutside(Item row) throws SQLException {
            lastOutside = row;
            if (last != null && last.rank() == row.rank() && drawn(row) != null) {
                long number = counters.rank(row.rank());
                repeats.accept(
                        new Repeat(
                                row.series(), row.period(), number, row.text(), id(last), id(row)));
            }
        }

        /** Returns the account of a row's number; null unless the cluster has drawn that. */
        private Counters.@Nullable Entry drawn(Item row) throws SQLException {
            Counters.Entry account =
                    hasMoved() && row.rank() > counters.origin() ? accounts.from(row.rank()) : null;
            return account == null || account.first() > row.rank() || account.isOld()
                    ? null
                    : account;
        }

        /** Decides whether the cluster has drawn a row's number for that row. */
        private void count(Item row) throws SQLException {
            RowCounts counts = numbers.counts(row.table());
            Counters.Entry account = drawn(row);
            if (account == null) {
                if (row.rank() > position.forgotten()) {
                    counts.addOld(!row.key().isEmpty());
                }
                return;
            }
            counts.summarized += account.isSummarized() ? 1 : 0;
            counts.hasInferredKeys |= account.hasInferredKey();
            UUID key = RowKey.uuidOf(account.key());
            // A summarized range shows only its last key.
            if (key != null
                    && (account.first() == account.last()
                            ? !key.toString().equals(row.key())
                            : row.key().isEmpty())) {
                counts.issuedElsewhere.add(() -> name() + "id " + row.id() + " has " + row.text());
                counts.addOld(!row.key().isEmpty());
            } else {
                counts.hasDrawn |= key != null;
            }
        }

        private String id(Item row) {
            return row.id() + numbers.counts(row.table()).place;
        }

        private boolean hasMoved() {
            return position.last() != counters.origin();
        }

        void end() throws SQLException {
            Item row = last;
            Item other = lastOutside;
            if (other != null
                    && other.rank() > position.last()
                    && (row == null || other.rank() > row.rank())) {
                outside.add(() -> name() + "id " + id(other) + " has " + other.text());
            }
            if (row != null && row.rank() - position.last() >= counters.step()) {
                String example = name() + "id " + id(row) + " has " + row.text();
                behind.add(() -> example + ", but the next number is " + next());
                seriesBehind.accept(position.series());
                beyond.values().stream()
                        .sorted(Comparator.comparingLong(Item::rank).reversed())
                        .forEach(each -> advances.add(new Advance(each, hasMoved())));
                return;
            }
            long greatest =
                    Math.max(position.forgotten(), row == null ? counters.origin() : row.rank());
            String missing =
                    greatest < position.last()
                            ? unexplained(greatest + counters.step(), position.last())
                            : null;
            String ofRows = row == null ? "no row has a number" : "the last row has " + row.text();
            String example = "%sthe next number is %s, but %s".formatted(name(), next(), ofRows);
            if (missing != null) {
                ahead.add(() -> example + (row == null ? "" : ", and none has " + missing));
            } else if ((row == null ? counters.origin() : row.rank()) < position.last()) {
                beyondRows.add(() -> example);
                if (greatest < position.last() && endsWithTakeover()) {
                    leftAhead.add(() -> example);
                }
            }
        }

        private boolean endsWithTakeover() throws SQLException {
            Counters.Entry entry = accounts.from(position.last());
            return entry != null && entry.isSkipped() && entry.reason().equals(Takeover.REASON);
        }

        private long next() {
            return counters.rank(position.last() + counters.step());
        }

        /**
         * Returns the first numbers of a range that have no account; null if all have one. A
         * skipped range that begins within it is deliberate, and the takeover that ends within it
         * was that of another table.
         */
        private @Nullable String unexplained(long from, long to) throws SQLException {
            for (long rank = from; rank <= to; ) {
                Counters.Entry entry = hasMoved() ? accounts.from(rank) : null;
                if (entry == null || entry.first() > rank) {
                    return range(
                            rank,
                            entry == null ? to : Math.min(to, entry.first() - counters.step()));
                }
                boolean isTakeover = entry.reason().equals(Takeover.REASON);
                if (entry.isSkipped() && (isTakeover ? entry.last() > to : entry.first() < from)) {
                    return range(rank, Math.min(to, entry.last()));
                } else if (entry.isSkipped() && isTakeover && entry.last() < position.last()) {
                    String taken = name() + range(rank, entry.last());
                    ofOtherTables.add(() -> taken);
                }
                if (entry.last() >= to) {
                    break;
                }
                rank = entry.last() + counters.step();
            }
            return null;
        }

        private String range(long from, long to) {
            return counters.rank(from) + (to <= from ? "" : " to " + counters.rank(to));
        }

        private String name() {
            List<String> parts = new ArrayList<>();
            if (!position.series().isEmpty()) {
                parts.add("series " + position.series());
            }
            if (position.period() != Days.NONE) {
                parts.add(Periods.name(counters.definition().numbering(), position.period()));
            }
            return parts.isEmpty() ? "" : String.join(", ", parts) + ": ";
        }
    }

    /** The moves of one counter follow each other, and the greatest is the first. */
    Iterable<Advance> advances() {
        return advances;
    }

    /** Whether the cluster has given this row its number under an inferred key, in any counter. */
    boolean isDrawn(Advance advance) throws SQLException {
        return counters.inferredKeysOf(advance.row().rank()).stream()
                .map(RowKey::id)
                .anyMatch(advance.row().id()::equalsIgnoreCase);
    }

    long countersBehind() {
        return behind.count();
    }

    List<String> ofOtherTables() {
        return ofOtherTables.report(
                "numbers that an earlier takeover has recorded, and that no row here has",
                "The audit checks them when it gets all tables of the sequence");
    }

    List<String> firstGaps() {
        return firstGaps.report(
                "gaps before the first old number of a counter",
                "Check the date and the series of that row, and the sequence's START. If another table has the numbers, give its table file too");
    }

    TableNumbers numbers() {
        return numbers;
    }

    List<String> behind(String remedy) {
        return behind.report(
                countersThat("are behind the table, and would give a number again"), remedy);
    }

    List<String> ahead() {
        return ahead.report(
                countersThat("are ahead of the table, without accounts that explain it"),
                "Unless another table has these numbers, they are a gap. Move a counter that has no accounts back with setval, and otherwise record each number with void. If they are the margin of a restore, run nextval reconcile instead; see docs/reference/attach.md#existing-numbers");
    }

    /**
     * Reports the counters that are ahead of their last row, even if accounts explain the gap.
     *
     * @param isFirst whether a table is new to the sequence; if not, only the counters that an
     *     earlier takeover has moved are reported
     */
    List<String> leftAhead(boolean isFirst) throws SQLException {
        String name = counters.sequence().readable();
        Tally tally = isFirst ? beyondRows : leftAhead;
        return tally.report(
                countersThat(
                        isFirst
                                ? "are ahead of all given tables"
                                : "an earlier takeover has left ahead of the table"),
                "If another table has the numbers between, give its table file too. Otherwise they would be a gap, as after a trial on a copy of the database"
                        + (tally.count() == 0 || counters.hasDrawn()
                                ? ""
                                : ". The sequence has issued no number, so to start again, run ALTER SEQUENCE %1$s NO PROTECTED; DROP SEQUENCE %1$s, and repeat this command with all its tables and --sequence-options"
                                        .formatted(name)));
    }

    private String countersThat(String what) {
        return "counters of " + counters.sequence().readable() + " that " + what;
    }

    List<String> outside() {
        return outside.report(
                "counters that would issue a number which a row outside where has",
                "If these are documents of this sequence, such as soft-deleted ones, widen where, and leave them out with when");
    }

    /** The faults of the old numbers, which no run of the command can remove. */
    List<String> oldFaults() {
        List<String> lines =
                new ArrayList<>(
                        gaps.report(
                                "gaps in the old numbers",
                                "Find out what became of them. If another table has them, give its table file too"));
        lines.addAll(
                duplicates.report(
                        "old duplicates",
                        "Correct one row of each pair if you may. If the texts differ, check the sequence's PER and SERIES"));
        lines.addAll(unfit());
        return lines;
    }

    List<String> unfit() {
        return numbers.unfit()
                .report(
                        "old numbers that the sequence cannot give, and that move no counter",
                        "Check the sequence's FORMAT, the series and the date of these rows, and whether the text is a placeholder");
    }

    @Override
    public void close() {
        numbers.close();
        advances.close();
    }
}

package io.nextval.server.cli.attach;

import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.server.cli.attach.Counters.Position;
import io.nextval.server.cli.attach.TableNumbers.Item;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.monitoring.report.Periods;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;

/**
 * Compares the counters of a sequence with the numbers in its tables. It sorts both on the disk, so
 * its memory depends on neither. One thread.
 *
 * <p>The tables are read before the counters. A number that the cluster gives in between therefore
 * never makes a counter look behind, and has an account that explains why it is ahead.
 */
public final class CounterComparison implements AutoCloseable {
    private static final String MOVE_FORWARD =
            "Run nextval attach to move the counters forward before you start the numbering";

    private final Counters counters;
    private final TableNumbers numbers;
    private final boolean readsHistory;
    private final SpillFile<List<String>> advances = new SpillFile<>(Codec.ROW);
    private final Tally behind = new Tally();
    private final Tally ahead = new Tally();
    private final Tally gaps = new Tally();
    private final Tally duplicates = new Tally();
    private boolean hasOtherTables;
    private boolean hasInferredKeys;

    /**
     * The move of a counter to the greatest number in the table.
     *
     * @param exists whether the counter has moved before
     * @param id that of the row with this number
     */
    record Advance(String series, int day, boolean exists, long rank, String id) {}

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
        try (CounterComparison comparison =
                new CounterComparison(
                        new Counters(new Session(cluster), sequence, definition), false)) {
            comparison.compare(tables, true);
            List<String> warnings = new ArrayList<>(comparison.behind(MOVE_FORWARD));
            // Without the secret, no scrambled text shows its number.
            if (!definition.numbering().lacksSecret()) {
                warnings.addAll(comparison.ahead());
            }
            return warnings;
        }
    }

    /** As {@link #warnings}, but only for the counters that are behind one table. */
    public static List<String> behind(
            Connection cluster,
            SequenceName sequence,
            SequenceDefinition definition,
            SqlTable table)
            throws SQLException {
        try (CounterComparison comparison =
                new CounterComparison(
                        new Counters(new Session(cluster), sequence, definition), false)) {
            comparison.compare(List.of(table), true);
            return comparison.behind(MOVE_FORWARD);
        }
    }

    /**
     * Also finds the gaps, and whether the numbering has inferred the keys of the table's rows.
     *
     * @param exists false if the sequence has yet to be created
     */
    static CounterComparison withHistory(Counters counters, boolean exists, SqlTable table)
            throws SQLException {
        CounterComparison comparison = new CounterComparison(counters, true);
        try {
            comparison.compare(List.of(table), exists);
        } catch (SQLException | RuntimeException e) {
            comparison.close();
            throw e;
        }
        return comparison;
    }

    private void compare(List<SqlTable> tables, boolean exists) throws SQLException {
        for (SqlTable table : tables) {
            numbers.read(table);
            hasOtherTables |=
                    new Triggers(table.database(), table.description()).read().siblings().size()
                            >= tables.size();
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
                walk = new Walk(item);
            }
            if (item.isRow()) {
                walk.add(item);
            }
        }
        if (walk != null) {
            walk.end();
        }
    }

    /** Passes the rows of one counter in the order of their numbers. */
    private final class Walk {
        private final Position position;
        private final Counters.Accounts accounts;
        private @Nullable Item last;

        /** A counter's position sorts before its rows. */
        Walk(Item first) {
            this.position =
                    first.isRow()
                            ? new Position(
                                    first.series(),
                                    first.period(),
                                    counters.origin(),
                                    Long.MIN_VALUE)
                            : first.position();
            this.accounts = counters.new Accounts(position);
        }

        boolean isOf(Item item) {
            return item.series().equals(position.series()) && item.period() == position.period();
        }

        void add(Item row) throws SQLException {
            Item before = last;
            last = row;
            if (!readsHistory) {
                return;
            } else if (before != null && before.rank() == row.rank()) {
                duplicates.add(
                        () -> name() + row.text() + " on ids " + before.id() + " and " + row.id());
                return;
            } else if (before != null && row.rank() - before.rank() > counters.step()) {
                String missing =
                        unexplained(
                                before.rank() + counters.step(),
                                row.rank() - counters.step(),
                                false);
                if (missing != null) {
                    gaps.add(() -> name() + missing + ", after " + before.text());
                }
            }
            if (!hasInferredKeys && hasMoved() && row.rank() > counters.origin()) {
                Counters.Entry account = accounts.from(row.rank());
                hasInferredKeys =
                        account != null
                                && account.first() <= row.rank()
                                && account.hasInferredKey();
            }
        }

        private boolean hasMoved() {
            return position.last() != counters.origin();
        }

        void end() throws SQLException {
            Item row = last;
            if (row != null && row.rank() - position.last() >= counters.step()) {
                behind.add(
                        () ->
                                "%sid %s has %s, but the next number is %s"
                                        .formatted(name(), row.id(), row.text(), next()));
                advances.add(
                        List.of(
                                row.series(),
                                Integer.toString(row.day()),
                                Boolean.toString(hasMoved()),
                                Long.toString(row.rank()),
                                row.id()));
                return;
            }
            long greatest =
                    Math.max(position.forgotten(), row == null ? counters.origin() : row.rank());
            String missing =
                    greatest < position.last()
                            ? unexplained(greatest + counters.step(), position.last(), true)
                            : null;
            if (missing != null) {
                ahead.add(
                        () ->
                                "%sthe next number is %s, but %s"
                                        .formatted(
                                                name(),
                                                next(),
                                                row == null
                                                        ? "no row has a number"
                                                        : "the last row has "
                                                                + row.text()
                                                                + ", and none has "
                                                                + missing));
            }
        }

        private long next() {
            return counters.rank(position.last() + counters.step());
        }

        /**
         * Returns the first numbers of a range that have no account; null if all have one.
         *
         * @param isAtEnd whether the range follows the last row. A skipped range that begins there
         *     is deliberate. One that also covers the last row was meant to end with it
         */
        private @Nullable String unexplained(long from, long to, boolean isAtEnd)
                throws SQLException {
            for (long rank = from; rank <= to; ) {
                Counters.Entry entry = hasMoved() ? accounts.from(rank) : null;
                if (entry == null || entry.first() > rank) {
                    return range(
                            rank,
                            entry == null ? to : Math.min(to, entry.first() - counters.step()));
                }
                boolean isTakeover = entry.reason().equals(Takeover.REASON);
                if (entry.isSkipped()
                        && (isTakeover ? !(isAtEnd && hasOtherTables) : entry.first() < from)) {
                    return range(rank, Math.min(to, entry.last()));
                } else if (entry.last() >= to) {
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

    Iterable<Advance> advances() {
        return () ->
                StreamSupport.stream(advances.spliterator(), false)
                        .map(
                                row ->
                                        new Advance(
                                                row.get(0),
                                                Integer.parseInt(row.get(1)),
                                                Boolean.parseBoolean(row.get(2)),
                                                Long.parseLong(row.get(3)),
                                                row.get(4)))
                        .iterator();
    }

    /** Whether the cluster has given this row its number under an inferred key, in any counter. */
    boolean isDrawn(Advance advance) throws SQLException {
        return counters.inferredKeysOf(advance.rank).stream()
                .map(RowKey::id)
                .anyMatch(advance.id::equalsIgnoreCase);
    }

    long countersBehind() {
        return behind.count();
    }

    /** Whether a row has a number that was drawn under an inferred key. */
    boolean hasInferredKeys() {
        return hasInferredKeys;
    }

    TableNumbers numbers() {
        return numbers;
    }

    List<String> behind(String remedy) {
        return behind.report(
                "counters of "
                        + counters.sequence().readable()
                        + " that are behind the table, and would give a number again",
                remedy);
    }

    List<String> ahead() {
        return ahead.report(
                "counters of "
                        + counters.sequence().readable()
                        + " that are ahead of the table, without accounts that explain it",
                "Unless another table has these numbers, they are a gap. Move a counter that has no accounts back with setval, and otherwise record each number with void; see docs/reference/attach.md#existing-numbers");
    }

    /** The faults of the old numbers, which no run of the command can remove. */
    List<String> oldFaults() {
        List<String> lines =
                new ArrayList<>(
                        gaps.report(
                                "gaps in the old numbers",
                                hasOtherTables
                                        ? "Another table of the sequence may have them"
                                        : "Find out what became of them"));
        lines.addAll(
                duplicates.report("old duplicates", "Correct one row of each pair if you may"));
        lines.addAll(
                numbers.unfit()
                        .report(
                                "old numbers that the sequence cannot give, and that move no counter",
                                "Check the sequence's FORMAT, the series and the date of these rows, and whether the text is a placeholder"));
        return lines;
    }

    @Override
    public void close() {
        numbers.close();
        advances.close();
    }
}

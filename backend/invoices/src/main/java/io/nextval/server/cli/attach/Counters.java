package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Reads the counters of one sequence, and their accounts. A <i>rank</i> is a number times the sign
 * of the increment, so that ranks ascend in every sequence. One thread.
 */
record Counters(Session cluster, SequenceName sequence, SequenceDefinition definition) {
    /**
     * The move of a counter to the greatest number in one table.
     *
     * @param exists whether the counter has moved before
     */
    record Advance(TableNumbers.Item row, boolean exists) {}

    private static final int COUNTERS_PAGE = 50_000;
    private static final int ACCOUNTS_PAGE = 2_000;
    private static final String OF_SEQUENCE = " WHERE sequence_schema = ? AND sequence_name = ?";

    /**
     * Where a counter stands.
     *
     * @param last the rank before that of its next number
     * @param forgotten the rank up to which its accounts were deleted
     */
    record Position(String series, int period, long last, long forgotten) {}

    /** The account of one number, or a range. Its ends are ranks. */
    record Entry(
            long first,
            long last,
            boolean isSkipped,
            boolean isSummarized,
            String reason,
            String key) {
        /** Whether its numbers are those of an earlier system, or of nobody. */
        boolean isOld() {
            return isSkipped || reason.equals(NumberRef.TAKEN_REASON);
        }

        boolean hasInferredKey() {
            return RowKey.inferred(key) != null;
        }
    }

    /** Turns a number into its rank, and back. */
    long rank(long number) {
        return definition.increment() < 0 ? -number : number;
    }

    long step() {
        return Math.abs(definition.increment());
    }

    /** The position of a counter that has given no number. */
    long origin() {
        return Math.max(rank(definition.start()), Long.MIN_VALUE + step()) - step();
    }

    /** May report a counter twice. */
    void forEach(Consumer<Position> sink) throws SQLException {
        if (!definition.numbering().hasCounters()) {
            List<String> row = onlyPosition();
            sink.accept(new Position("", Days.NONE, last(row.get(0), row.get(1)), forgotten()));
            return;
        }
        String from = "";
        while (true) {
            String sql =
                    "SELECT series, period_start, last_value, is_called, forgotten_up_to FROM nextval.series";
            sql += OF_SEQUENCE + (from.isEmpty() ? "" : " AND series >= ?");
            List<?> values =
                    from.isEmpty() ? names() : List.of(sequence.schema(), sequence.name(), from);
            List<List<String>> page =
                    cluster.rows(sql + " ORDER BY series LIMIT " + COUNTERS_PAGE, values);
            for (List<String> row : page) {
                int period =
                        row.get(1).isEmpty() ? Days.NONE : Days.of(LocalDate.parse(row.get(1)));
                long forgotten =
                        row.get(4).isEmpty() ? Long.MIN_VALUE : rank(Long.parseLong(row.get(4)));
                sink.accept(
                        new Position(row.get(0), period, last(row.get(2), row.get(3)), forgotten));
            }
            if (page.size() < COUNTERS_PAGE || page.get(page.size() - 1).get(0).equals(from)) {
                return;
            }
            from = page.get(page.size() - 1).get(0);
        }
    }

    /** A user with only USAGE, as the numbering has, sees a position once it has been used. */
    private List<String> onlyPosition() throws SQLException {
        try {
            return cluster.rows("SELECT last_value, is_called FROM " + sequence.sql()).get(0);
        } catch (SQLException e) {
            if (!"42501".equals(e.getSQLState())) {
                throw e;
            }
            String used =
                    "SELECT last_value, 't' FROM pg_sequences WHERE schemaname = ? AND sequencename = ? AND last_value IS NOT NULL";
            return cluster.rows(used, names()).stream().findFirst().orElseThrow(() -> e);
        }
    }

    private long forgotten() throws SQLException {
        String sql =
                "SELECT forgotten_up_to FROM nextval.sequence_usage WHERE schema = ? AND name = ? AND forgotten_up_to IS NOT NULL";
        List<List<String>> rows = cluster.rows(sql, names());
        return rows.isEmpty() ? Long.MIN_VALUE : rank(Long.parseLong(rows.get(0).get(0)));
    }

    private long last(String value, String isCalled) {
        return rank(Long.parseLong(value)) - (isCalled.startsWith("t") ? 0 : step());
    }

    private List<Object> names() {
        return List.of(sequence.schema(), sequence.name());
    }

    /** The statement of a takeover, as the user would write it. */
    String statement(Advance advance) {
        return statement(
                Long.toString(rank(advance.row().rank())),
                PostgresDialect.escaped(
                        advance.row().series(), SqlQuotes.literal(advance.row().series())),
                "'" + Days.text(advance.row().day()) + "'");
    }

    /** Uses parameters, so that the cluster compiles one statement for all counters. */
    void run(Advance advance) throws SQLException {
        List<Object> values = new ArrayList<>();
        values.add(rank(advance.row().rank()));
        if (definition.numbering().series()) {
            values.add(advance.row().series());
        }
        if (definition.numbering().needsDate()) {
            values.add(Days.text(advance.row().day()));
        }
        List<List<String>> unused = cluster.rows(statement("?", "?", "?"), values);
    }

    private String statement(String number, String series, String date) {
        String sql = "SELECT advance(" + SqlQuotes.literal(sequence.readable()) + ", " + number;
        sql += ", " + SqlQuotes.literal(Takeover.REASON);
        sql += definition.numbering().series() ? ", series => " + series : "";
        return sql + (definition.numbering().needsDate() ? ", on_date => " + date : "") + ')';
    }

    /** Whether the sequence has issued a number. */
    boolean hasDrawn() throws SQLException {
        String sql =
                "SELECT 1 FROM nextval.numbers" + OF_SEQUENCE + " AND state <> 'skipped' LIMIT 1";
        return !cluster.rows(sql, names()).isEmpty();
    }

    /** Whether a number was drawn for the row with this key, and is not summarized. */
    boolean hasDrawnFor(UUID key) throws SQLException {
        List<Object> values = new ArrayList<>(names());
        values.add(RowKey.of(key, 1).text());
        return !cluster.rows(
                        "SELECT 1 FROM nextval.numbers" + OF_SEQUENCE + " AND key = ? LIMIT 1",
                        values)
                .isEmpty();
    }

    /** The text of a number for a row; null if it depends on a secret. */
    @Nullable String text(long rank, Document row) {
        Numbering numbering = definition.numbering();
        LocalDate date = row.date();
        int day =
                Days.of(
                        date != null && Days.isValid(Days.of(date))
                                ? date
                                : LocalDate.now(ZoneOffset.UTC));
        String series = row.seriesOrEmpty().isEmpty() ? "x" : row.seriesOrEmpty();
        return numbering.lacksSecret()
                ? null
                : numbering.codeIfKnown(
                        numbering.series() ? series : "",
                        numbering.periodStart(day),
                        day,
                        rank(rank));
    }

    /** The inferred keys of the open numbers. */
    List<RowKey> openInferredKeys() throws SQLException {
        return inferredKeys(" AND state = 'open'");
    }

    /** The inferred keys under which any counter has given this number. */
    List<RowKey> inferredKeysOf(long rank) throws SQLException {
        return inferredKeys(" AND number = " + rank(rank));
    }

    private List<RowKey> inferredKeys(String condition) throws SQLException {
        List<RowKey> keys = new ArrayList<>();
        String sql = "SELECT key FROM nextval.numbers" + OF_SEQUENCE + condition;
        for (List<String> row : cluster.rows(sql + " LIMIT " + COUNTERS_PAGE, names())) {
            RowKey key = RowKey.inferred(row.get(0));
            if (key != null) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** Reads the accounts of one counter in pages, and only where it is asked. */
    final class Accounts {
        private final Position counter;
        private final Deque<Entry> page = new ArrayDeque<>();
        private boolean isComplete;

        Accounts(Position counter) {
            this.counter = counter;
        }

        /** Returns the first entry that ends at this rank or later. The ranks must not descend. */
        @Nullable Entry from(long rank) throws SQLException {
            while (!page.isEmpty() && page.getFirst().last < rank) {
                page.removeFirst();
            }
            if (page.isEmpty() && !isComplete && rank <= counter.last) {
                read(rank);
            }
            return page.peekFirst();
        }

        private void read(long rank) throws SQLException {
            boolean ascends = definition.increment() > 0;
            List<Object> values = new ArrayList<>(names());
            if (!counter.series.isEmpty()) {
                values.add(counter.series);
            }
            values.add(rank(rank));
            String sql =
                    "SELECT number, last_number, state, reason, coalesce(key, last_key) FROM nextval.numbers";
            sql += OF_SEQUENCE + (counter.series.isEmpty() ? "" : " AND series = ?");
            if (counter.period != Days.NONE) {
                sql += " AND period_start = DATE '" + Days.text(counter.period) + "'";
            }
            sql +=
                    " AND last_number "
                            + (ascends ? ">= ? ORDER BY number" : "<= ? ORDER BY number DESC");
            sql += " LIMIT " + ACCOUNTS_PAGE;
            for (List<String> row : cluster.rows(sql, values)) {
                long first = rank(Long.parseLong(row.get(0)));
                long last = rank(Long.parseLong(row.get(1)));
                page.add(
                        new Entry(
                                first,
                                last,
                                row.get(2).equals("skipped"),
                                row.get(2).equals("summarized"),
                                row.get(3),
                                row.get(4)));
            }
            isComplete = page.size() < ACCOUNTS_PAGE;
        }
    }
}

package io.nextval.numbering.ledger;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Log;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.SqlStates;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.stream.Stream;

/** The statements about accounts. Thread-safe. */
public final class AccountCalls {
    /** A commit waits for its numbers, so this is far below the driver's retry timeout. */
    public static final int END_SECONDS = 5;

    static final int READ_SECONDS = 15;
    private static final int NUMBERS_MAX = 1_000;
    private static final int BYTES_MAX = 65_536;
    public static final int PAGE_ROWS = 10_000;
    private static final String STALE = "01NV2";
    static final String OF_SEQUENCE =
            " FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ?";
    private static final String SELECT =
            "SELECT series, period_start, number, code, key, on_date, state,"
                    + " extract(epoch FROM drawn_at), extract(epoch FROM now())";

    public static final String OPEN = " AND state = 'open'";

    private final Connector cluster;
    private final Log log;

    public AccountCalls(Connector cluster, Log log) {
        this.cluster = cluster;
        this.log = log;
    }

    /** Receives accounts, a page at a time. */
    public interface Pages {
        void accept(List<Account> accounts) throws SQLException;
    }

    /**
     * Settles numbers, or voids them if there is a reason, in one request for each sequence. Logs
     * each number that the cluster refuses.
     *
     * @return how many were open
     */
    public long end(List<NumberRef> numbers, @Nullable String reason) throws SQLException {
        Map<List<Object>, List<NumberRef>> statements = new LinkedHashMap<>();
        for (NumberRef number : new LinkedHashSet<>(numbers)) {
            statements.computeIfAbsent(number.form(), first -> new ArrayList<>()).add(number);
        }
        long ended = 0;
        for (List<NumberRef> alike : statements.values()) {
            ended += endAlike(alike, reason);
        }
        return ended;
    }

    private long endAlike(List<NumberRef> numbers, @Nullable String reason) throws SQLException {
        List<NumberRef> padded = Batches.padded(numbers);
        int bytes =
                padded.stream()
                        .mapToInt(
                                number ->
                                        (number.text() + number.series())
                                                .getBytes(StandardCharsets.UTF_8)
                                                .length)
                        .sum();
        if (padded.size() <= NUMBERS_MAX && bytes <= BYTES_MAX) {
            try {
                return execute(padded, reason);
            } catch (SQLException e) {
                if (SqlStates.isOfSequence(e) || (SqlStates.isRefusal(e) && numbers.size() == 1)) {
                    log.write(
                            Level.WARNING,
                            "could not %s %s of the Nextval sequence %s: %s"
                                    .formatted(
                                            reason == null ? "settle" : "void",
                                            numbers.size() == 1
                                                    ? "a number"
                                                    : numbers.size() + " numbers",
                                            numbers.get(0).sequence(),
                                            e.getMessage()));
                    return 0;
                } else if (!SqlStates.isRefusal(e)) {
                    throw e;
                }
                // A statement changes all or none, and one refusal must not hold back the others.
            }
        }
        int half = numbers.size() / 2;
        return endAlike(numbers.subList(0, half), reason)
                + endAlike(numbers.subList(half, numbers.size()), reason);
    }

    private long execute(List<NumberRef> numbers, @Nullable String reason) throws SQLException {
        NumberRef first = numbers.get(0);
        String marks = Batches.marks(numbers.size());
        List<String> values = new ArrayList<>(numbers.stream().map(NumberRef::text).toList());
        StringBuilder sql =
                new StringBuilder(
                        "SELECT "
                                + (reason == null ? "settle(" : "void(")
                                + first.sequence().literal()
                                + ", ");
        sql.append(
                switch (first.by()) {
                    case KEY -> "key => ARRAY[" + marks + "]";
                    case CODE -> "code => ARRAY[" + marks + "]";
                    case NUMBER -> marks;
                });
        if (!first.series().isEmpty()) {
            sql.append(", series => ARRAY[").append(marks).append(']');
            numbers.forEach(number -> values.add(number.series()));
        }
        if (!first.date().isEmpty()) {
            sql.append(", on_date => ARRAY[").append(marks).append(']');
            numbers.forEach(number -> values.add(number.date()));
        }
        if (reason != null) {
            sql.append(", reason => ?");
            values.add(reason);
        }
        return Long.parseLong(query(sql + ")", values, END_SECONDS).get(0).get(0));
    }

    /**
     * The sequence with its schema; null if it does not exist, keeps no accounts, or is not
     * readable.
     */
    public @Nullable SequenceName withAccounts(SequenceName sequence) throws SQLException {
        List<SequenceName> found = withAccounts(" AND name = ?", List.of(sequence.name()));
        return schemas(sequence).stream()
                .map(schema -> new SequenceName(schema, sequence.name()))
                .filter(found::contains)
                .findFirst()
                .orElse(null);
    }

    /** As {@link #withAccounts(SequenceName)}, with the error 42P01 in place of null. */
    public SequenceName required(SequenceName sequence) throws SQLException {
        SequenceName found = withAccounts(sequence);
        if (found == null) {
            throw new SQLException(
                    "the Nextval sequence "
                            + sequence
                            + " does not exist in the schema "
                            + String.join(" or ", schemas(sequence))
                            + ", keeps no accounts, or this user may not read them; create it WITH ACCOUNTS, and grant USAGE on it",
                    "42P01");
        }
        return found;
    }

    /** The sequences with accounts that a name with {tenant} stands for, by tenant. */
    public Map<String, SequenceName> ofTenants(SequenceName pattern) throws SQLException {
        List<String> path = schemas(pattern);
        Map<String, SequenceName> found = new LinkedHashMap<>();
        for (SequenceName each : withAccounts("", List.of())) {
            String tenant = pattern.tenantOf(each);
            if (tenant != null && (!pattern.schema().isEmpty() || path.contains(each.schema()))) {
                found.put(tenant, each);
            }
        }
        return found;
    }

    private List<SequenceName> withAccounts(String condition, List<String> values)
            throws SQLException {
        return query(
                        "SELECT \"schema\", name FROM nextval.sequence_usage WHERE accounts IS NOT NULL"
                                + condition,
                        values,
                        READ_SECONDS)
                .stream()
                .map(row -> new SequenceName(row.get(0), row.get(1)))
                .toList();
    }

    private List<String> schemas(SequenceName sequence) throws SQLException {
        try (Connection connection = cluster.open()) {
            return sequence.schemas(connection);
        }
    }

    /** The series that have open numbers. */
    public List<String> openSeries(SequenceName sequence) throws SQLException {
        return counters(required(sequence), OPEN).stream()
                .map(row -> row.get(0))
                .distinct()
                .toList();
    }

    private List<List<String>> counters(SequenceName sequence, String condition)
            throws SQLException {
        return query(
                "SELECT DISTINCT series, period_start" + OF_SEQUENCE + condition,
                List.of(sequence.schema(), sequence.name()),
                READ_SECONDS);
    }

    /** Reads all open numbers of a sequence, which must have its schema. */
    public void open(SequenceName sequence, Pages pages) throws SQLException {
        read(sequence, OPEN, pages);
    }

    /** Reads all accounts that fulfil a condition, which begins with AND. */
    public void read(SequenceName sequence, String condition, Pages pages) throws SQLException {
        List<Account> page = select(sequence, "", "", condition + " LIMIT " + PAGE_ROWS);
        if (page.size() < PAGE_ROWS) {
            pages.accept(page);
            return;
        }
        for (List<String> counter : counters(sequence, condition)) {
            long from = Long.MIN_VALUE;
            do {
                page =
                        select(
                                sequence,
                                counter.get(0),
                                counter.get(1),
                                condition + " AND number >= ? ORDER BY number LIMIT " + PAGE_ROWS,
                                from);
                pages.accept(page);
                from =
                        page.size() < PAGE_ROWS
                                ? Long.MIN_VALUE
                                : page.get(PAGE_ROWS - 1).number() + 1;
            } while (from != Long.MIN_VALUE);
        }
    }

    /**
     * The accounts of a formatted or a bare number in all periods of a series. A summarized number
     * has none.
     *
     * @param sequence with its schema
     */
    public List<Account> find(SequenceName sequence, String series, Object codeOrNumber)
            throws SQLException {
        return select(
                        sequence,
                        series,
                        "",
                        codeOrNumber instanceof String ? " AND code = ?" : " AND number = ?",
                        codeOrNumber)
                .stream()
                .filter(account -> !account.isSummarized())
                .toList();
    }

    /**
     * For each period in which a bare number is settled or summarized, a date of that period.
     *
     * @param sequence with its schema
     */
    public List<LocalDate> settledDates(SequenceName sequence, String series, long number)
            throws SQLException {
        List<LocalDate> dates = new ArrayList<>();
        for (Account account : find(sequence, series, number)) {
            if (account.isSettled() && !account.date().isEmpty()) {
                dates.add(LocalDate.parse(account.date()));
            }
        }
        for (Range range : new RangeCalls(this).ofSeries(sequence, series)) {
            if (range.indexOf(number) >= 0 && range.dates() != null) {
                dates.add(range.dates().last());
            }
        }
        return dates;
    }

    /** An empty series or period stands for any. The condition begins with AND or ORDER BY. */
    public List<Account> select(
            SequenceName sequence,
            String series,
            String periodStart,
            String condition,
            Object... more)
            throws SQLException {
        String sql =
                SELECT
                        + OF_SEQUENCE
                        + (series.isEmpty() ? "" : " AND series = ?")
                        + (periodStart.isEmpty() ? "" : " AND period_start = ?")
                        + condition;
        List<Object> values = new ArrayList<>(List.of(sequence.schema(), sequence.name()));
        Stream.of(series, periodStart).filter(text -> !text.isEmpty()).forEach(values::add);
        values.addAll(List.of(more));
        return accounts(sequence, sql, values);
    }

    private List<Account> accounts(SequenceName sequence, String sql, List<Object> values)
            throws SQLException {
        return query(sql, values, READ_SECONDS).stream()
                .map(
                        row ->
                                new Account(
                                        sequence,
                                        row.get(0),
                                        row.get(1),
                                        Long.parseLong(row.get(2)),
                                        row.get(3),
                                        row.get(4),
                                        row.get(5),
                                        row.get(6),
                                        millis(row.get(7)),
                                        millis(row.get(8)) - millis(row.get(7))))
                .toList();
    }

    static long millis(String seconds) {
        return seconds.isEmpty() ? 0 : Math.round(Double.parseDouble(seconds) * 1_000);
    }

    /** The sequence's SUMMARIZE AFTER; null if it has none. */
    public @Nullable SummaryAge summarizeAfter(SequenceName sequence) throws SQLException {
        return SummaryAge.parse(options(required(sequence)).getOrDefault(SummaryAge.COLUMN, ""));
    }

    /** The row of {@code nextval.sequences}, by column. */
    Map<String, String> options(SequenceName sequence) throws SQLException {
        Map<String, String> options = new LinkedHashMap<>();
        try (Connection connection = cluster.open();
                PreparedStatement statement =
                        connection.prepareStatement(
                                "SELECT * FROM nextval.sequences WHERE \"schema\" = ? AND name = ?")) {
            statement.setQueryTimeout(READ_SECONDS);
            statement.setString(1, sequence.schema());
            statement.setString(2, sequence.name());
            try (ResultSet row = statement.executeQuery()) {
                int columns = row.next() ? row.getMetaData().getColumnCount() : 0;
                for (int i = 1; i <= columns; i++) {
                    options.put(
                            row.getMetaData().getColumnLabel(i),
                            Objects.toString(row.getObject(i), ""));
                }
            }
        }
        return options;
    }

    /** Returns the rows as texts, with an empty one for NULL. A stale listing is an error. */
    List<List<String>> query(String sql, List<?> values, int timeoutSeconds) throws SQLException {
        try (Connection connection = cluster.open();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout(timeoutSeconds);
            Jdbc.bind(statement, values);
            List<List<String>> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                for (SQLWarning each = statement.getWarnings();
                        each != null;
                        each = each.getNextWarning()) {
                    if (STALE.equals(each.getSQLState())) {
                        throw new SQLException(each.getMessage(), "NV001");
                    }
                }
                int columns = result.getMetaData().getColumnCount();
                while (result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= columns; i++) {
                        row.add(Objects.requireNonNullElse(result.getString(i), ""));
                    }
                    rows.add(row);
                }
            }
            return rows;
        }
    }
}

package io.nextval.hibernate;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The statements about accounts. Thread-safe. */
final class AccountCalls {
    /** A commit waits for its numbers, so this is far below the driver's retry timeout. */
    private static final int END_SECONDS = 5;

    private static final int READ_SECONDS = 15;
    private static final int NUMBERS_MAX = 1_000;
    private static final int BYTES_MAX = 65_536;

    /** A page of open numbers becomes an IN list, which Oracle limits to 1,000. */
    private static final int PAGE_ROWS = 500;

    private static final String OF_SEQUENCE =
            " FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ?";

    private final NextvalCluster cluster;

    /** One counter. An absent text is empty. */
    record Counter(SequenceName sequence, String series, String periodStart) {}

    /** One account. An absent text is empty. */
    record Account(long number, String code, String key, String date, String state) {}

    AccountCalls(NextvalCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Settles numbers, or voids them if there is a reason, in one request for each sequence. Logs
     * failures, and never throws.
     */
    void end(List<NumberRef> numbers, @Nullable String reason) {
        Map<List<Object>, List<NumberRef>> statements = new LinkedHashMap<>();
        numbers.stream()
                .distinct()
                .forEach(
                        number ->
                                statements
                                        .computeIfAbsent(number.form(), first -> new ArrayList<>())
                                        .add(number));
        statements
                .values()
                .forEach(
                        alike -> {
                            boolean unused = endAlike(alike, reason);
                        });
    }

    /** Returns false if further requests would fail too. */
    private boolean endAlike(List<NumberRef> numbers, @Nullable String reason) {
        int bytes =
                numbers.stream()
                        .mapToInt(
                                number ->
                                        (number.text() + number.series())
                                                .getBytes(StandardCharsets.UTF_8)
                                                .length)
                        .sum();
        if (numbers.size() <= NUMBERS_MAX && bytes <= BYTES_MAX) {
            try {
                execute(numbers, reason);
                return true;
            } catch (SQLException | RuntimeException e) {
                // A statement changes all or none, so one number that is refused must not hold back
                // the others.
                boolean refused =
                        e instanceof SQLException sql
                                && ("55000".equals(sql.getSQLState())
                                        || "22023".equals(sql.getSQLState()));
                if (!refused || numbers.size() == 1) {
                    Advice.leftOpen(
                            (reason == null ? "settle " : "void ")
                                    + (numbers.size() == 1
                                            ? "a number"
                                            : numbers.size() + " numbers"),
                            numbers.get(0).sequence(),
                            e);
                    return refused;
                }
            }
        }
        int half = numbers.size() / 2;
        return endAlike(numbers.subList(0, half), reason)
                && endAlike(numbers.subList(half, numbers.size()), reason);
    }

    private void execute(List<NumberRef> numbers, @Nullable String reason) throws SQLException {
        NumberRef first = numbers.get(0);
        String marks = String.join(", ", Collections.nCopies(numbers.size(), "?"));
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
        var unused = query(sql + ")", values, END_SECONDS);
    }

    /**
     * The sequence with its schema; null if it does not exist, keeps no accounts, or is not
     * readable.
     */
    @Nullable SequenceName withAccounts(SequenceName sequence) throws SQLException {
        List<SequenceName> found = withAccounts(" AND name = ?", List.of(sequence.name()));
        return schemas(sequence).stream()
                .map(schema -> new SequenceName(schema, sequence.name()))
                .filter(found::contains)
                .findFirst()
                .orElse(null);
    }

    /** The sequences with accounts that a name with {tenant} stands for, by tenant. */
    Map<String, SequenceName> ofTenants(SequenceName pattern) throws SQLException {
        List<String> path = schemas(pattern);
        Map<String, SequenceName> found = new LinkedHashMap<>();
        for (SequenceName each : withAccounts(" AND accounts > 0", List.of())) {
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
            return SeriesCatalog.schemas(connection, sequence);
        }
    }

    /** The counters of a sequence, which must have its schema, that have open numbers. */
    List<Counter> withOpenNumbers(SequenceName sequence) throws SQLException {
        return query(
                        "SELECT DISTINCT series, period_start"
                                + OF_SEQUENCE
                                + " AND state = 'open'",
                        List.of(sequence.schema(), sequence.name()),
                        READ_SECONDS)
                .stream()
                .map(row -> new Counter(sequence, row.get(0), row.get(1)))
                .toList();
    }

    /** The next open numbers of a counter, in ascending order. */
    List<Account> open(Counter counter, long from) throws SQLException {
        return accounts(
                counter,
                " AND state = 'open' AND number >= ? ORDER BY number LIMIT " + PAGE_ROWS,
                from);
    }

    /**
     * The account of a formatted or a bare number; null if there is none.
     *
     * @param counter may lack the period if the number is formatted
     */
    @Nullable Account find(Counter counter, Object codeOrNumber) throws SQLException {
        return accounts(
                        counter,
                        codeOrNumber instanceof String ? " AND code = ?" : " AND number = ?",
                        codeOrNumber)
                .stream()
                .findFirst()
                .orElse(null);
    }

    private List<Account> accounts(Counter counter, String condition, Object value)
            throws SQLException {
        String sql =
                "SELECT number, code, key, on_date, state"
                        + OF_SEQUENCE
                        + (counter.series().isEmpty() ? "" : " AND series = ?")
                        + (counter.periodStart().isEmpty() ? "" : " AND period_start = ?")
                        + condition;
        List<Object> values =
                new ArrayList<>(List.of(counter.sequence().schema(), counter.sequence().name()));
        Stream.of(counter.series(), counter.periodStart())
                .filter(text -> !text.isEmpty())
                .forEach(values::add);
        values.add(value);
        return query(sql, values, READ_SECONDS).stream()
                .map(
                        row ->
                                new Account(
                                        Long.parseLong(row.get(0)),
                                        row.get(1),
                                        row.get(2),
                                        row.get(3),
                                        row.get(4)))
                .toList();
    }

    /** Returns the rows as texts, with an empty one for NULL. */
    private List<List<String>> query(String sql, List<?> values, int timeoutSeconds)
            throws SQLException {
        try (Connection connection = cluster.open();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout(timeoutSeconds);
            for (int i = 0; i < values.size(); i++) {
                statement.setObject(i + 1, values.get(i));
            }
            List<List<String>> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(Objects.requireNonNullElse(result.getString(i), ""));
                    }
                    rows.add(row);
                }
            }
            return rows;
        }
    }
}

package io.nextval.server.cli.number;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Connector;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.rules.FormatViolation;
import io.nextval.server.auditreport.Periods;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts on from the positions of the cluster's counters, without drawing. The tables of a dry run
 * share one, as they share their counters. For one thread.
 */
final class Forecast {
    private final Connector cluster;
    private final Map<SequenceName, SequenceDefinition> definitions = new HashMap<>();
    private final Set<List<String>> accepted = new HashSet<>();
    private final Map<Counter, Tally> tallies =
            new TreeMap<>(
                    Comparator.comparing((Counter counter) -> counter.sequence.sql())
                            .thenComparing(Counter::series)
                            .thenComparingInt(Counter::periodStart));

    private record Counter(SequenceName sequence, String series, int periodStart) {}

    private static final class Tally {
        final Numbering numbering;
        BigInteger next;
        long count;
        String first = "";
        String last = "";

        Tally(Numbering numbering, BigInteger next) {
            this.numbering = numbering;
            this.next = next;
        }
    }

    Forecast(Connector cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the account that a draw with a new key would open.
     *
     * @throws SQLException with the error of that draw, if it would be refused
     */
    Account next(SequenceName sequence, boolean asText, Call call) throws SQLException {
        peek(sequence, call);
        SequenceDefinition definition = definition(sequence);
        Numbering numbering = definition.numbering();
        int day = day(numbering, call.date());
        Counter counter = new Counter(sequence, call.seriesOrEmpty(), numbering.periodStart(day));
        Tally tally = tallies.get(counter);
        if (tally == null) {
            tally = new Tally(numbering, position(counter, definition));
            tallies.put(counter, tally);
        }
        if (tally.next.compareTo(BigInteger.valueOf(definition.maxValue())) > 0
                || tally.next.compareTo(BigInteger.valueOf(definition.minValue())) < 0) {
            throw new SQLException("its counter would have no number left", "2200H");
        }
        long number = tally.next.longValue();
        Account account =
                new Account(
                        sequence,
                        counter.series,
                        text(counter.periodStart),
                        number,
                        asText ? code(numbering, counter.series, day, number) : "",
                        call.key(),
                        text(day),
                        "open",
                        0,
                        0);
        tally.next = tally.next.add(BigInteger.valueOf(definition.increment()));
        tally.last = account.value(asText);
        tally.first = tally.count == 0 ? tally.last : tally.first;
        tally.count++;
        return account;
    }

    /** Returns a line for each counter that would give numbers. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        tallies.forEach(
                (counter, tally) -> {
                    if (tally.count > 0) {
                        lines.add(name(counter, tally.numbering) + ": " + numbers(tally));
                    }
                });
        return lines;
    }

    private static String name(Counter counter, Numbering numbering) {
        return "sequence "
                + counter.sequence.readable()
                + (counter.series.isEmpty() ? "" : ", series " + counter.series)
                + (counter.periodStart == Days.NONE
                        ? ""
                        : ", " + Periods.name(numbering, counter.periodStart));
    }

    private static String numbers(Tally tally) {
        return (tally.count == 1
                        ? "1 number, " + tally.first
                        : tally.count + " numbers, " + tally.first + " to " + tally.last)
                + (tally.numbering.lacksSecret()
                        ? " (only the sequence's owner can see the scrambled texts)"
                        : "");
    }

    private static String code(Numbering numbering, String series, int day, long number)
            throws SQLException {
        try {
            return numbering.lacksSecret() ? "" : numbering.code(series, day, number);
        } catch (FormatViolation e) {
            throw new SQLException(e.getMessage(), "22023", e);
        }
    }

    private static int day(Numbering numbering, @Nullable String date) {
        if (!numbering.needsDate()) {
            return Days.NONE;
        }
        return Days.of(
                date != null
                        ? LocalDate.parse(date)
                        : LocalDate.now(
                                ZoneId.of(numbering.zone().isEmpty() ? "UTC" : numbering.zone())));
    }

    private static String text(int day) {
        return day == Days.NONE ? "" : Days.text(day);
    }

    /** The cluster itself says whether it accepts the series and the date. */
    private void peek(SequenceName sequence, Call call) throws SQLException {
        List<String> arguments =
                List.of(sequence.sql(), call.seriesOrEmpty(), Objects.toString(call.date(), ""));
        if (!accepted.contains(arguments)) {
            List<String> unused =
                    row(
                            "SELECT peekcode("
                                    + sequence.literal()
                                    + (call.series() == null ? "" : ", series => ?")
                                    + (call.date() == null ? ")" : ", on_date => ?)"),
                            Stream.of(call.series(), call.date())
                                    .filter(Objects::nonNull)
                                    .toList());
            accepted.add(arguments);
        }
    }

    private SequenceDefinition definition(SequenceName sequence) throws SQLException {
        SequenceDefinition definition = definitions.get(sequence);
        if (definition == null) {
            try (Connection connection = cluster.open()) {
                definition =
                        Definitions.of(
                                connection, new QualifiedName(sequence.schema(), sequence.name()));
            }
            if (definition == null) {
                throw new SQLException("the sequence " + sequence + " has been dropped", "42P01");
            }
            definitions.put(sequence, definition);
        }
        return definition;
    }

    /** Returns the next number of a counter. One that does not exist yet may skip a margin. */
    private BigInteger position(Counter counter, SequenceDefinition definition)
            throws SQLException {
        BigInteger step = BigInteger.valueOf(definition.increment());
        SequenceName sequence = counter.sequence;
        List<String> row =
                definition.numbering().hasCounters()
                        ? counterRow(counter)
                        : row("SELECT last_value, is_called FROM " + sequence.sql(), List.of());
        if (!row.isEmpty()) {
            return new BigInteger(row.get(0))
                    .add(row.get(1).startsWith("t") ? step : BigInteger.ZERO);
        }
        List<String> skip =
                row(
                        "SELECT coalesce(new_counters_skip, 0) FROM nextval.sequences WHERE \"schema\" = ? AND name = ?",
                        List.of(sequence.schema(), sequence.name()));
        return BigInteger.valueOf(definition.start())
                .add(step.multiply(new BigInteger(skip.isEmpty() ? "0" : skip.get(0))));
    }

    private List<String> counterRow(Counter counter) throws SQLException {
        StringBuilder sql =
                new StringBuilder(
                        "SELECT last_value, is_called FROM nextval.series WHERE sequence_schema = ? AND sequence_name = ?");
        List<String> values =
                new ArrayList<>(List.of(counter.sequence.schema(), counter.sequence.name()));
        if (!counter.series.isEmpty()) {
            sql.append(" AND series = ?");
            values.add(counter.series);
        }
        if (counter.periodStart != Days.NONE) {
            sql.append(" AND period_start = DATE '" + Days.text(counter.periodStart) + "'");
        }
        return row(sql.toString(), values);
    }

    /** Returns the first row as texts; an empty list if there is none. */
    private List<String> row(String sql, List<String> values) throws SQLException {
        try (Connection connection = cluster.open();
                PreparedStatement query = connection.prepareStatement(sql)) {
            Jdbc.bind(query, values);
            try (ResultSet row = query.executeQuery()) {
                List<String> cells = new ArrayList<>();
                int columns = row.next() ? row.getMetaData().getColumnCount() : 0;
                for (int i = 1; i <= columns; i++) {
                    cells.add(String.valueOf(row.getObject(i)));
                }
                return cells;
            }
        }
    }
}

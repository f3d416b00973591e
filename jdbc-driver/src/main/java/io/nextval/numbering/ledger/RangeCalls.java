package io.nextval.numbering.ledger;

import io.nextval.numbering.SequenceName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** The statements about summarized ranges. Thread-safe. */
public final class RangeCalls {
    private static final String UNDEFINED_COLUMN = "42703";
    private static final String SELECT =
            "SELECT series, period_start, number, last_number, \"count\", code, first_date, last_date,"
                    + " date_digest, key_digest, last_key, extract(epoch FROM drawn_at)"
                    + AccountCalls.OF_SEQUENCE
                    + " AND state = 'summarized'";

    private final AccountCalls calls;

    public RangeCalls(AccountCalls calls) {
        this.calls = calls;
    }

    /**
     * The ranges of a series in the order of their periods and draws, without those that end before
     * a date.
     */
    public List<Range> ofSeries(SequenceName sequence, String series, @Nullable LocalDate from)
            throws SQLException {
        StringBuilder condition = new StringBuilder();
        List<Object> values = new ArrayList<>();
        if (!series.isEmpty()) {
            condition.append(" AND series = ?");
            values.add(series);
        }
        if (from != null) {
            condition.append(" AND (last_date IS NULL OR last_date >= ?)");
            values.add(from.toString());
        }
        condition.append(
                " ORDER BY period_start, drawn_at, number LIMIT " + AccountCalls.PAGE_ROWS);
        List<Range> ranges = new ArrayList<>();
        List<Range> page;
        do {
            String offset = ranges.isEmpty() ? "" : " OFFSET " + ranges.size();
            page = select(sequence, condition + offset, values);
            ranges.addAll(page);
        } while (page.size() == AccountCalls.PAGE_ROWS);
        return ranges;
    }

    /** A node before 0.5.0 lacks the columns, and while a cluster has one, it has no summaries. */
    public List<Range> select(SequenceName sequence, String condition, List<Object> more)
            throws SQLException {
        List<Object> values = new ArrayList<>(List.of(sequence.schema(), sequence.name()));
        values.addAll(more);
        try {
            return calls.query(SELECT + condition, values, AccountCalls.READ_SECONDS).stream()
                    .map(row -> range(sequence, row))
                    .toList();
        } catch (SQLException e) {
            if (!UNDEFINED_COLUMN.equals(e.getSQLState())) {
                throw e;
            }
            return List.of();
        }
    }

    private static Range range(SequenceName sequence, List<String> row) {
        return new Range(
                sequence,
                row.get(0),
                row.get(1),
                Long.parseLong(row.get(2)),
                Long.parseLong(row.get(3)),
                Integer.parseInt(row.get(4)),
                row.get(5),
                row.get(6).isEmpty()
                        ? null
                        : new Range.Dates(
                                LocalDate.parse(row.get(6)),
                                LocalDate.parse(row.get(7)),
                                digest(row.get(8))),
                digest(row.get(9)),
                row.get(10),
                AccountCalls.millis(row.get(11)));
    }

    private static long digest(String hex) {
        return hex.isEmpty() ? 0 : Long.parseUnsignedLong(hex, 16);
    }

    /** The number of a text; null if it has none. It requires SELECT on the sequence. */
    public @Nullable Long numberOf(SequenceName sequence, String series, String text)
            throws SQLException {
        String number =
                calls.query(
                                "SELECT number_of(%s, ?%s)"
                                        .formatted(
                                                sequence.literal(),
                                                series.isEmpty() ? "" : ", series => ?"),
                                series.isEmpty() ? List.of(text) : List.of(text, series),
                                AccountCalls.READ_SECONDS)
                        .get(0)
                        .get(0);
        return number.isEmpty() ? null : Long.valueOf(number);
    }
}

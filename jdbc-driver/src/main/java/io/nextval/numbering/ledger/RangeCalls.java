package io.nextval.numbering.ledger;

import io.nextval.numbering.SequenceName;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** The statements about summarized ranges. Thread-safe. */
public final class RangeCalls {
    private static final String SELECT =
            "SELECT number, last_number, \"count\", first_date, last_date"
                    + AccountCalls.OF_SEQUENCE
                    + " AND state = 'summarized'";

    private final AccountCalls calls;

    public RangeCalls(AccountCalls calls) {
        this.calls = calls;
    }

    /** The ranges of a series in the order of their periods and draws. */
    public List<Range> ofSeries(SequenceName sequence, String series) throws SQLException {
        StringBuilder condition = new StringBuilder();
        List<Object> values = new ArrayList<>();
        if (!series.isEmpty()) {
            condition.append(" AND series = ?");
            values.add(series);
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

    private List<Range> select(SequenceName sequence, String condition, List<Object> more)
            throws SQLException {
        List<Object> values = new ArrayList<>(List.of(sequence.schema(), sequence.name()));
        values.addAll(more);
        return calls.query(SELECT + condition, values, AccountCalls.READ_SECONDS).stream()
                .map(RangeCalls::range)
                .toList();
    }

    private static Range range(List<String> row) {
        return new Range(
                Long.parseLong(row.get(0)),
                Long.parseLong(row.get(1)),
                Integer.parseInt(row.get(2)),
                row.get(3).isEmpty()
                        ? null
                        : new Range.Dates(
                                LocalDate.parse(row.get(3)), LocalDate.parse(row.get(4))));
    }
}

package io.nextval.client.sequences;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a sequence continues, as the catalog shows it to a user who may draw from it.
 *
 * @param next the next value; null if it is unknown, or if the sequence cycles or has counters
 * @param end the limit towards which the sequence moves
 * @param untouched whether the sequence is known to be at its start, and to have issued nothing
 * @param exact false if the next value may lie less than an increment before {@code next}
 */
public record SequencePosition(
        @Nullable BigInteger next,
        long start,
        long increment,
        long end,
        boolean untouched,
        boolean exact) {
    /** Stands for the answer to a query that has failed. */
    public static final SequencePosition UNKNOWN = new SequencePosition(null, 0, 0, 0, false);

    /** Stands for a row that may be out of date, because a group has no quorum. */
    public static final SequencePosition STALE = new SequencePosition(null, 1, 0, 0, false);

    /** Its parameters are the schema and the name. Without a quorum, it answers with a warning. */
    public static final String QUERY =
            "SELECT increment, start_value, min_value, max_value, last_value, numbers_left, cycle,"
                    + " counters, new_counters_skip, status FROM nextval.sequences WHERE \"schema\" = ? AND name = ?";

    public SequencePosition(
            @Nullable BigInteger next, long start, long increment, long end, boolean untouched) {
        this(next, start, increment, end, untouched, true);
    }

    /** Runs a statement of {@link #QUERY}; returns null if the sequence is missing. */
    public static @Nullable SequencePosition read(
            PreparedStatement query, String schema, String name) throws SQLException {
        query.setString(1, schema);
        query.setString(2, name);
        try (ResultSet row = query.executeQuery()) {
            if (!row.next()) {
                return query.getWarnings() == null ? null : STALE;
            }
            List<@Nullable Object> values = new ArrayList<>();
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                values.add(row.getObject(i));
            }
            return query.getWarnings() == null ? of(values) : STALE;
        }
    }

    /**
     * Returns a query that waits for a quorum of the sequence's own group, as a draw does. It then
     * fails with 42501 unless the user has the privilege SELECT.
     */
    public static String awaitingQuorum(String quotedName) {
        return "SELECT is_called FROM " + quotedName;
    }

    /** Reads a row of {@link #QUERY} that came without a warning. */
    public static SequencePosition of(List<? extends @Nullable Object> row) {
        long increment = number(row, 0).longValue();
        BigInteger step = number(row, 0);
        BigInteger start = number(row, 1);
        BigInteger end = number(row, increment > 0 ? 3 : 2);
        if (row.get(5) == null || "loading".equals(row.get(9))) {
            return new SequencePosition(null, start.longValue(), increment, end.longValue(), false);
        } else if (row.get(7) != null) {
            boolean untouched =
                    number(row, 7).signum() == 0
                            && (row.get(8) == null || number(row, 8).signum() == 0);
            return new SequencePosition(
                    null, start.longValue(), increment, end.longValue(), untouched);
        }
        // Until its first draw after a restart, a sequence shows only how many values are left.
        // That gives the next value, or one that is less than an increment beyond it.
        BigInteger atMost = end.subtract(number(row, 5).subtract(BigInteger.ONE).multiply(step));
        boolean called = row.get(4) != null;
        boolean untouched =
                !called
                        && end.subtract(start)
                                .divide(step)
                                .add(BigInteger.ONE)
                                .equals(number(row, 5));
        BigInteger next = called ? number(row, 4).add(step) : untouched ? start : atMost;
        boolean cycles = Boolean.TRUE.equals(row.get(6));
        return new SequencePosition(
                cycles ? null : next,
                start.longValue(),
                increment,
                end.longValue(),
                untouched,
                called || untouched);
    }

    private static BigInteger number(List<? extends @Nullable Object> row, int column) {
        return new BigDecimal(requireNonNull(row.get(column)).toString()).toBigInteger();
    }

    /** Returns whether the sequence, or each of its counters, is known to issue 1 next. */
    public boolean beginsAtOne() {
        return next == null ? untouched && start == 1 : next.equals(BigInteger.ONE);
    }

    /** Returns whether the value lies between the next one and the end, inclusive. */
    public boolean hasAhead(BigInteger value) {
        int direction = Long.signum(increment);
        return next != null
                && value.compareTo(next) * direction >= 0
                && value.compareTo(BigInteger.valueOf(end)) * direction <= 0;
    }
}

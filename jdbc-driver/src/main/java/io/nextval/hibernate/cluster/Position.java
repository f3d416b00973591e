package io.nextval.hibernate.cluster;

import io.nextval.numbering.SequenceName;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The values that a sequence has yet to issue, as a user with the privilege USAGE sees them.
 *
 * @param next the next value; meaningless for a sequence with counters
 * @param end the MAXVALUE, or the MINVALUE of a descending sequence
 * @param beginsAtOne whether the sequence, or each of its counters, would now issue 1
 */
record Position(BigInteger next, long end, long increment, boolean beginsAtOne) {
    private static final String QUERY =
            "SELECT last_value, start_value, increment, min_value, max_value, cycle, numbers_left,"
                    + " counters, new_counters_skip, status FROM nextval.sequences"
                    + " WHERE \"schema\" = ? AND name = ?";

    /**
     * Returns null if the position says nothing about duplicates: the sequence is missing, cycles
     * or is being restored, the user may not read it, or the answer is stale.
     */
    static @Nullable Position read(Connection cluster, SequenceName sequence) throws SQLException {
        try (PreparedStatement query = cluster.prepareStatement(QUERY)) {
            for (String schema : sequence.schemas(cluster)) {
                query.setString(1, schema);
                query.setString(2, sequence.name());
                try (ResultSet row = query.executeQuery()) {
                    if (query.getWarnings() != null) {
                        return null;
                    } else if (row.next()) {
                        return of(row);
                    }
                }
            }
        }
        return null;
    }

    private static @Nullable Position of(ResultSet row) throws SQLException {
        BigDecimal left = row.getBigDecimal("numbers_left");
        Long counters = row.getObject("counters", Long.class);
        if (row.getBoolean("cycle") || !"ready".equals(row.getString("status"))) {
            return null;
        }
        long increment = row.getLong("increment");
        long end = row.getLong(increment > 0 ? "max_value" : "min_value");
        BigInteger start = BigInteger.valueOf(row.getLong("start_value"));
        if (counters != null) {
            boolean isNew = counters == 0 && row.getLong("new_counters_skip") == 0;
            return new Position(start, end, increment, isNew && start.equals(BigInteger.ONE));
        } else if (left == null) {
            return null;
        }
        BigInteger step = BigInteger.valueOf(increment);
        Long last = row.getObject("last_value", Long.class);
        BigInteger next;
        if (last != null) {
            next = BigInteger.valueOf(last).add(step);
        } else {
            // Before its first draw, only the count of its values shows where a sequence stands.
            BigInteger steps = left.toBigInteger().subtract(BigInteger.ONE);
            BigInteger latest = BigInteger.valueOf(end).subtract(steps.multiply(step));
            next = latest.subtract(start).abs().compareTo(step.abs()) < 0 ? start : latest;
        }
        return new Position(next, end, increment, next.equals(BigInteger.ONE));
    }

    /** Returns whether the sequence has yet to pass this value, which must not be past its end. */
    boolean isAtOrBefore(BigInteger value) {
        return value.compareTo(next) * Long.signum(increment) >= 0;
    }
}

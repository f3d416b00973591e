package io.nextval.benchmarks.comparison;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** One client of a system under test. One thread at a time may use it. */
interface Caller {
    /** Draws the next number of a counter. The first number of each counter is 1. */
    long next(int counter) throws Exception;

    default void close() throws SQLException {}

    /** Returns a caller that delegates to {@code calls} and closes the connections with itself. */
    static Caller owning(Caller calls, AutoCloseable... connections) {
        return new Caller() {
            @Override
            public long next(int counter) throws Exception {
                return calls.next(counter);
            }

            @Override
            public void close() throws SQLException {
                for (AutoCloseable connection : connections) {
                    try {
                        connection.close();
                    } catch (Exception e) {
                        throw new SQLException("a connection did not close", e);
                    }
                }
            }
        };
    }

    /** Runs a query that returns one number. */
    static long number(PreparedStatement query) throws SQLException {
        try (ResultSet row = query.executeQuery()) {
            if (!row.next()) {
                throw new SQLException("the query returned no row");
            }
            return row.getLong(1);
        }
    }
}

package io.nextval.jdbc.connection;

import io.nextval.client.CallMetrics;

import java.sql.SQLException;

/** Reports one execution to {@link CallMetrics}. Stateless. */
final class Measured {
    private Measured() {}

    /** An execution that is measured. */
    interface Execution<T> {
        T run() throws SQLException;
    }

    static <T> T run(String kind, Execution<T> execution) throws SQLException {
        CallMetrics metrics = CallMetrics.OF_JVM;
        if (metrics == null) {
            return execution.run();
        }
        long begin = System.nanoTime();
        String sqlState = null;
        try {
            return execution.run();
        } catch (SQLException e) {
            sqlState = String.valueOf(e.getSQLState());
            throw e;
        } finally {
            metrics.call(kind, System.nanoTime() - begin, sqlState);
        }
    }
}

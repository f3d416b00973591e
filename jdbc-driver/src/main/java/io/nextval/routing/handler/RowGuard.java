package io.nextval.routing.handler;

import io.nextval.routing.text.NumberedText;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.RoutingErrors;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Savepoint;
import java.sql.Statement;

/**
 * Rolls back a statement that gave one number to several rows. The statement runs in its own
 * transaction, or after a savepoint in the application's transaction.
 */
final class RowGuard {
    /** Runs the statement. */
    interface Action {
        @Nullable Object run() throws Throwable;
    }

    private final Connection connection;
    private final Statement statement;
    private final Vendor vendor;
    private long rows;
    private @Nullable ResultSet returned;

    RowGuard(Connection connection, Statement statement, Vendor vendor) {
        this.connection = connection;
        this.statement = statement;
        this.vendor = vendor;
    }

    /** How many rows the statement changed. */
    long rows() {
        return rows;
    }

    /** Returns the statement's result set, or null if it has none. */
    @Nullable ResultSet returned() {
        return returned;
    }

    @Nullable Object run(NumberedText text, Action action) throws Throwable {
        boolean autoCommit = connection.getAutoCommit();
        Savepoint before = null;
        if (autoCommit) {
            connection.setAutoCommit(false);
        } else {
            before = connection.setSavepoint();
        }
        boolean done = false;
        try {
            Object result = action.run();
            String several = several(result);
            if (!several.isEmpty()) {
                throw RoutingErrors.severalRows(text.firstSequence(), several);
            }
            done = true;
            return result instanceof ResultSet ? returned : result;
        } finally {
            end(autoCommit, before, done);
        }
    }

    /** Returns the row count for the error message; empty if there was at most one row. */
    private String several(@Nullable Object result) throws SQLException {
        if (result instanceof ResultSet || Boolean.TRUE.equals(result)) {
            returned =
                    CountedRows.ofOne(
                            result instanceof ResultSet all ? all : statement.getResultSet());
            return returned == null ? "several" : "";
        }
        rows = most(statement, result);
        if (rows < 0) {
            return "an unknown number of";
        }
        return rows > 1 ? Long.toString(rows) : "";
    }

    private void end(boolean autoCommit, @Nullable Savepoint before, boolean done)
            throws SQLException {
        if (autoCommit) {
            try {
                if (done) {
                    connection.commit();
                } else {
                    connection.rollback();
                }
            } finally {
                connection.setAutoCommit(true);
            }
            return;
        }
        if (!done) {
            connection.rollback(before);
        }
        release(before);
    }

    /** Releases the savepoint, because each one is a nested transaction in PostgreSQL. */
    private void release(@Nullable Savepoint before) throws SQLException {
        if (vendor.releasesSavepoints()) {
            try {
                connection.releaseSavepoint(before);
            } catch (SQLFeatureNotSupportedException e) {
                return; // the end of the transaction releases it
            }
        }
    }

    /** Returns whether any update count is greater than one or unknown. */
    static boolean isOfSeveralRows(Statement statement, @Nullable Object result)
            throws SQLException {
        if (result instanceof ResultSet || Boolean.TRUE.equals(result)) {
            return false;
        }
        long most = most(statement, result);
        return most < 0 || most > 1;
    }

    /** Returns the largest update count, or -1 if any is unknown. */
    private static long most(Statement statement, @Nullable Object result) throws SQLException {
        if (result instanceof Number count) {
            return count.longValue();
        }
        long most = 0;
        if (result instanceof int[] counts) {
            for (int count : counts) {
                most = count < 0 || most < 0 ? -1 : Math.max(most, count);
            }
            return most;
        }
        if (result instanceof long[] counts) {
            for (long count : counts) {
                most = count < 0 || most < 0 ? -1 : Math.max(most, count);
            }
            return most;
        }
        return Boolean.FALSE.equals(result) ? statement.getUpdateCount() : -1;
    }
}

package io.nextval.routing.handler;

import io.nextval.routing.RoutingErrors;
import io.nextval.routing.text.NumberedText;
import io.nextval.routing.text.Vendor;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Savepoint;
import java.sql.Statement;

/**
 * Undoes a statement that gave one number to several rows: it runs in a transaction of its own, or
 * behind a savepoint of the application's.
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

    /** What the statement returned, if it did. */
    @Nullable ResultSet returned() {
        return returned;
    }

    @Nullable Object run(NumberedText text, Action action) throws Throwable {
        boolean alone = connection.getAutoCommit();
        Savepoint before = null;
        if (alone) {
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
            end(alone, before, done);
        }
    }

    /** Returns how many rows a statement was about, or nothing if one at most. */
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

    private void end(boolean alone, @Nullable Savepoint before, boolean done) throws SQLException {
        if (alone) {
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

    /** Gives up the savepoint: in PostgreSQL, each that stays is one more nested transaction. */
    private void release(@Nullable Savepoint before) throws SQLException {
        if (vendor.releasesSavepoints()) {
            try {
                connection.releaseSavepoint(before);
            } catch (SQLFeatureNotSupportedException e) {
                return; // the transaction's end does it
            }
        }
    }

    /** Whether a statement, or one of a batch, changed several rows, or does not say how many. */
    static boolean isOfSeveralRows(Statement statement, @Nullable Object result)
            throws SQLException {
        if (result instanceof ResultSet || Boolean.TRUE.equals(result)) {
            return false;
        }
        long most = most(statement, result);
        return most < 0 || most > 1;
    }

    /** The most rows that one statement of a batch changed; -1 if it cannot be known. */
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

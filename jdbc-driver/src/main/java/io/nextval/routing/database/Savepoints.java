package io.nextval.routing.database;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;

/** Keeps the driver's queries from aborting the application's transaction in PostgreSQL. */
public final class Savepoints {
    public interface Query<T> {
        @Nullable T run() throws SQLException;
    }

    private Savepoints() {}

    /**
     * Runs a query that only reads. It rolls back only after a failure, because some pools refuse
     * that within a JTA transaction.
     */
    public static <T> @Nullable T around(Connection database, Query<T> query) throws SQLException {
        if (database.getAutoCommit()) {
            return query.run();
        }
        Savepoint before = database.setSavepoint();
        try {
            return query.run();
        } catch (SQLException e) {
            database.rollback(before);
            throw e;
        } finally {
            release(database, before);
        }
    }

    /** Otherwise the rest of the transaction would be a subtransaction in PostgreSQL. */
    private static void release(Connection database, Savepoint savepoint) {
        try {
            database.releaseSavepoint(savepoint);
        } catch (SQLException e) { // Oracle and SQL Server keep it until the transaction ends
        }
    }
}

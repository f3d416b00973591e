package io.nextval.routing.database;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;

/** Keeps the driver's queries from aborting the application's transaction in PostgreSQL. */
final class Savepoints {
    interface Query<T> {
        @Nullable T run() throws SQLException;
    }

    private Savepoints() {}

    /** Runs the query, and rolls back to the state before it. */
    static <T> @Nullable T around(Connection database, Query<T> query) throws SQLException {
        Savepoint before = database.getAutoCommit() ? null : database.setSavepoint();
        try {
            return query.run();
        } finally {
            if (before != null) {
                database.rollback(before);
                database.releaseSavepoint(before);
            }
        }
    }
}

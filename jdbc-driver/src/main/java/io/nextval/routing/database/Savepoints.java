package io.nextval.routing.database;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;

/**
 * Keeps the driver's queries from aborting the application's transaction in PostgreSQL. It sends
 * SQL, because drivers and pools refuse JDBC's rollback to a savepoint within a JTA transaction.
 */
public final class Savepoints {
    private static final Set<String> PRODUCTS = Set.of("PostgreSQL", "EnterpriseDB");

    public interface Query<T> {
        @Nullable T run() throws SQLException;
    }

    private Savepoints() {}

    /** Runs the query, and rolls back to the state before it, which also releases its locks. */
    public static <T> @Nullable T around(Connection database, Query<T> query) throws SQLException {
        if (database.getAutoCommit()
                || !PRODUCTS.contains(database.getMetaData().getDatabaseProductName())) {
            return query.run();
        }
        try (Statement statement = database.createStatement()) {
            statement.execute("SAVEPOINT nextval_check");
            try {
                return query.run();
            } finally {
                statement.execute("ROLLBACK TO SAVEPOINT nextval_check");
                statement.execute("RELEASE SAVEPOINT nextval_check");
            }
        }
    }
}

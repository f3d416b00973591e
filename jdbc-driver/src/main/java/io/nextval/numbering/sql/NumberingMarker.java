package io.nextval.numbering.sql;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.sql.database.Connections.Work;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Tells a table's triggers that the numbering stores a number, so that a guard can refuse all other
 * numbers. The marker never outlasts its transaction. Thread-safe.
 */
public final class NumberingMarker {
    private static final String POSTGRES_SET = "set_config('nextval.numbering', 'on', true)";
    private static final String MYSQL_SET = "SET @nextval_numbering = 1";
    private static final String MYSQL_RESET = "SET @nextval_numbering = NULL";
    private static final String SQLITE_SET = "INSERT INTO nextval_correction DEFAULT VALUES";
    private static final String SQLITE_RESET =
            "DELETE FROM nextval_correction WHERE rowid = (SELECT max(rowid) FROM nextval_correction)";

    private final Database database;

    /** Whether the database takes PostgreSQL's setting; null until that is known. */
    private volatile @Nullable Boolean hasSetting;

    NumberingMarker(Database database) {
        this.database = database;
    }

    /** Text for the end of a select list that sets the marker; empty unless in PostgreSQL. */
    String inSelectList() throws SQLException {
        return hasSetting() ? ", " + POSTGRES_SET : "";
    }

    /**
     * Returns the same work with the marker set. The caller runs it in a transaction, and rolls
     * that back after an error.
     */
    <T> Work<T> around(Work<T> work) throws SQLException {
        return switch (database.product()) {
            case "MySQL", "MariaDB" -> connection -> inMySql(connection, work);
            case "SQLite" -> connection -> inSqlite(connection, work);
            default -> hasSetting() ? connection -> inPostgres(connection, work) : work;
        };
    }

    /** Returns one line that runs an UPDATE with the marker in the database's console. */
    public String script(String update) throws SQLException {
        return switch (database.product()) {
            case "MySQL", "MariaDB" -> String.join("; ", MYSQL_SET, update, MYSQL_RESET);
            case "SQLite" ->
                    database.statement(false, NumberingMarker::hasSqliteTable)
                            ? String.join("; ", "BEGIN", SQLITE_SET, update, SQLITE_RESET, "COMMIT")
                            : update;
            default ->
                    hasSetting()
                            ? "BEGIN; SET LOCAL nextval.numbering = 'on'; " + update + "; COMMIT"
                            : update;
        };
    }

    /** A server that only speaks PostgreSQL's protocol may refuse the setting with any SQLSTATE. */
    private boolean hasSetting() throws SQLException {
        Boolean known = hasSetting;
        if (known == null) {
            boolean isPostgres = database.isPostgres();
            try {
                known = isPostgres && database.accepts("SELECT " + POSTGRES_SET);
            } catch (SQLException e) {
                if (Database.isOfServer(e) || database.isConflict(e)) {
                    throw e;
                }
                known = false;
            }
            hasSetting = known;
        }
        return known;
    }

    private static <T> T inPostgres(Connection connection, Work<T> work) throws SQLException {
        Jdbc.execute(connection, "SELECT " + POSTGRES_SET);
        return work.with(connection);
    }

    /** A rollback does not reset a variable. */
    private static <T> T inMySql(Connection connection, Work<T> work) throws SQLException {
        T result;
        try {
            Jdbc.execute(connection, MYSQL_SET);
            result = work.with(connection);
            Jdbc.execute(connection, MYSQL_RESET);
        } catch (SQLException | RuntimeException e) {
            try {
                resetOrAbort(connection);
            } catch (SQLException lost) {
                e.addSuppressed(lost);
            }
            throw e;
        }
        return result;
    }

    /** A connection that keeps the variable must not serve the application again. */
    private static void resetOrAbort(Connection connection) throws SQLException {
        try {
            Jdbc.execute(connection, MYSQL_RESET);
        } catch (SQLException e) {
            connection.abort(Runnable::run);
        }
    }

    /** The guard, and with it the table, can be added while the numbering runs. */
    private static <T> T inSqlite(Connection connection, Work<T> work) throws SQLException {
        if (!hasSqliteTable(connection)) {
            return work.with(connection);
        }
        Jdbc.execute(connection, SQLITE_SET);
        T result = work.with(connection);
        Jdbc.execute(connection, SQLITE_RESET);
        return result;
    }

    private static boolean hasSqliteTable(Connection connection) throws SQLException {
        return Jdbc.hasRow(connection, "SELECT 1 FROM pragma_table_info('nextval_correction')");
    }
}

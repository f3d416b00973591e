package io.nextval.server.cli.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Makes sure that the queries of a transaction see all rows of a database. A replica may lack the
 * newest rows, and a policy may hide them. Stateless.
 */
public final class PrimaryCheck {
    private static final int MYSQL_ACCESS_DENIED = 1227;
    private static final int MYSQL_SYNTAX_ERROR = 1064;

    private PrimaryCheck() {}

    /**
     * Call it in the transaction of the queries, so that a proxy sends all to the same server. A
     * query that row-level security would filter then fails.
     *
     * @throws SQLException with the remedy if the server is a replica
     */
    public static void requireAllRows(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        try (Statement statement = connection.createStatement()) {
            if (product.equals("PostgreSQL")) {
                if (hasRow(statement, "SELECT 1 WHERE pg_catalog.pg_is_in_recovery()")) {
                    throw replica("a standby");
                }
                statement.execute("SET LOCAL row_security = off");
            } else if (product.equals("MySQL") || product.equals("MariaDB")) {
                if (hasRow(
                        statement,
                        "SELECT 1 FROM DUAL WHERE @@global.read_only NOT IN ('0', 'OFF')")) {
                    throw replica("read-only, as a replica is");
                } else if (replicates(statement)) {
                    throw replica("a replica");
                }
            }
        }
    }

    /** Returns the remedy to append to the message of an error; empty if it has none. */
    public static String remedy(SQLException e) {
        return "42501".equals(e.getSQLState())
                ? "; connect as a user who may read all its rows"
                : "";
    }

    /** Most users may not ask this, and old servers lack the statement. */
    private static boolean replicates(Statement statement) throws SQLException {
        try {
            return hasRow(statement, "SHOW REPLICA STATUS");
        } catch (SQLException e) {
            if (e.getErrorCode() != MYSQL_ACCESS_DENIED && e.getErrorCode() != MYSQL_SYNTAX_ERROR) {
                throw e;
            }
            return false;
        }
    }

    private static SQLException replica(String what) {
        return new SQLException(
                "the server is "
                        + what
                        + ", so it may lack the newest rows; name the primary, or finish promoting this server",
                "55000");
    }

    private static boolean hasRow(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            return rows.next();
        }
    }
}

package io.nextval.server.cli.tables;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;

/**
 * Makes sure that the queries of a transaction see all rows of a database. A replica may lack the
 * newest rows, and a policy may hide them. Stateless.
 */
public final class PrimaryCheck {
    private static final int MYSQL_ACCESS_DENIED = 1227;
    private static final int MYSQL_SYNTAX_ERROR = 1064;

    /**
     * Whether the transaction has used a table with row-level security, and its policies show all
     * rows of each. A view reads as its owner, to whom other policies may apply.
     */
    private static final String OPEN_POLICIES =
            """
            WITH used AS (SELECT c.oid, relkind, row_security_active(c.oid) AS is_secured FROM pg_locks JOIN pg_class c ON c.oid = relation \
            WHERE pid = pg_backend_pid() AND relnamespace <> to_regnamespace('pg_catalog')), \
            policies AS (SELECT polrelid, polpermissive, pg_get_expr(polqual, polrelid) = 'true' AS is_open FROM pg_policy WHERE polcmd IN ('r', '*') \
            AND EXISTS (SELECT 1 FROM unnest(polroles) r WHERE CASE r WHEN 0 THEN true ELSE pg_has_role(r, 'USAGE') END)) \
            SELECT 1 FROM used HAVING bool_or(is_secured) AND bool_and(relkind <> 'v' AND (NOT is_secured \
            OR (EXISTS (SELECT 1 FROM policies WHERE polrelid = used.oid AND polpermissive AND is_open) \
            AND NOT EXISTS (SELECT 1 FROM policies WHERE polrelid = used.oid AND NOT polpermissive AND NOT is_open))))""";

    private PrimaryCheck() {}

    /**
     * Checks that the server is a primary. Call this in the transaction of the query, so that a
     * proxy sends both to the same server. The query then fails if row-level security may filter
     * it.
     *
     * @throws SQLException with the remedy if the server is a replica
     */
    public static void requireAllRows(Connection connection, String query) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        try (Statement statement = connection.createStatement()) {
            if (product.equals("PostgreSQL")) {
                if (hasRow(statement, "SELECT 1 WHERE pg_catalog.pg_is_in_recovery()")) {
                    throw replica("a standby");
                } else if (!hasOpenPolicies(statement, query)) {
                    statement.execute("SET LOCAL row_security = off");
                }
            } else if (product.equals("MySQL") || product.equals("MariaDB")) {
                String evidence = mySqlReplica(connection);
                if (evidence != null) {
                    throw replica(evidence);
                }
            }
        }
    }

    /** EXPLAIN locks the tables of a query, and so shows which they are. */
    private static boolean hasOpenPolicies(Statement statement, String query) throws SQLException {
        Connection connection = statement.getConnection();
        Savepoint before = connection.setSavepoint();
        try {
            return hasRow(statement, "EXPLAIN " + query) && hasRow(statement, OPEN_POLICIES);
        } catch (SQLException e) {
            connection.rollback(before); // the query itself reports its error
            return false;
        }
    }

    /**
     * Says why a MySQL or MariaDB server may be a replica; null if nothing suggests that. Being
     * read-only is no evidence by itself. A server that replicates from another counts as a primary
     * only if it is writable, has caught up, and is also the other's source. A delay of 0 alone
     * proves nothing, because the receiver may lag.
     */
    public static @Nullable String mySqlReplica(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            boolean isReadOnly =
                    hasRow(
                            statement,
                            "SELECT 1 FROM DUAL WHERE @@global.read_only NOT IN ('0', 'OFF')");
            if (isReadOnly
                    && hasRow(
                            statement,
                            "SHOW VARIABLES WHERE variable_name = 'group_replication_group_name' AND value <> ''")) {
                return "a read-only member of a replication group";
            }
            try (ResultSet source = statement.executeQuery("SHOW REPLICA STATUS")) {
                while (source.next()) {
                    if (isReadOnly || !isOneOfTwoSources(connection, source)) {
                        return "a replica";
                    }
                }
                return null;
            } catch (SQLException e) { // most users may not ask this, and old servers cannot tell
                if (e.getErrorCode() != MYSQL_ACCESS_DENIED
                        && e.getErrorCode() != MYSQL_SYNTAX_ERROR) {
                    throw e;
                }
                return isReadOnly
                        ? "read-only, as a replica is, and this user lacks the privilege for SHOW REPLICA STATUS that could rule that out"
                        : null;
            }
        }
    }

    /** Returns whether MySQL or MariaDB tells this user if the server replicates. */
    public static boolean showsReplication(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("SHOW REPLICA STATUS");
        } catch (SQLException e) {
            if (e.getErrorCode() != MYSQL_ACCESS_DENIED && e.getErrorCode() != MYSQL_SYNTAX_ERROR) {
                throw e;
            }
            return false;
        }
    }

    /** Only a server that writes a binary log has replicas connected. */
    private static boolean isOneOfTwoSources(Connection connection, ResultSet source)
            throws SQLException {
        if (!value(source, "Seconds_Behind_.*").equals("0")
                || !value(source, ".*_IO_Running").equals("Yes")
                || !value(source, ".*_SQL_Running").equals("Yes")) {
            return false;
        }
        boolean isMariaDb =
                connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
        try (Statement statement = connection.createStatement();
                ResultSet replica =
                        statement.executeQuery(
                                isMariaDb ? "SHOW REPLICA HOSTS" : "SHOW REPLICAS")) {
            while (replica.next()) {
                if (value(source, ".*_Server_Id").equals(replica.getString("Server_id"))) {
                    return true;
                }
            }
            return false;
        } catch (SQLException e) { // without the list, there is no evidence
            return false;
        }
    }

    /** MySQL and MariaDB have different words in the labels of the same columns. */
    private static String value(ResultSet row, String label) throws SQLException {
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            if (row.getMetaData().getColumnLabel(i).matches(label)) {
                return String.valueOf(row.getString(i));
            }
        }
        return "";
    }

    /** Returns the remedy to append to the message of an error; empty if it has none. */
    public static String remedy(SQLException e) {
        return "42501".equals(e.getSQLState())
                ? "; connect as a user who may read all its rows"
                : "";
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

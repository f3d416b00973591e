package io.nextval.server.cli.ids;

import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.tables.SettingsFile;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Set;

/** Reads ids from one database of an id file. It connects at the first read. One thread. */
final class IdDatabase implements AutoCloseable {
    private static final Set<Integer> INTEGERS =
            Set.of(Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT);
    private static final Set<Integer> DECIMALS = Set.of(Types.NUMERIC, Types.DECIMAL);
    private static final int MYSQL_ACCESS_DENIED = 1227;
    private static final int MYSQL_SYNTAX_ERROR = 1064;

    private final SourceDatabase source;
    private final SettingsFile.Line line;
    private @Nullable Connection open;

    IdDatabase(SourceDatabase source, SettingsFile.Line line) {
        this.source = source;
        this.line = line;
    }

    /** Returns the extreme ids of a column; null if it has none. */
    @Nullable StoredIds read(IdFile.Column column, IdRule rule) throws IOException {
        Connection connection = connection();
        try (Statement statement = connection.createStatement()) {
            // One transaction, so that a proxy sends the check and the queries to the same server.
            connection.setAutoCommit(false);
            DatabaseMetaData database = connection.getMetaData();
            requireAllRows(statement, database.getDatabaseProductName());
            // Without the alias, SQLite reads an unknown name in quotes as a text.
            String id = "t." + column.name().column(database);
            String from = " FROM " + column.name().table(database) + " t";
            requireIntegers(statement, "SELECT " + id + from + " WHERE 1 = 0", column);
            String least = "SELECT MIN(" + id + ")" + from;
            String greatest = "SELECT MAX(" + id + ")" + from;
            String leading = rule.ascends() ? greatest : least;
            BigInteger first = id(statement, rule.ascends() ? least : greatest, column);
            BigInteger last = id(statement, leading, column);
            BigInteger inRange = last;
            if (last != null && rule.isOutOfReach(last)) {
                String within = " WHERE " + id + (rule.ascends() ? " <= " : " >= ") + rule.reach();
                inRange = id(statement, leading + within, column);
            }
            connection.rollback();
            return first == null || last == null ? null : new StoredIds(first, last, inRange);
        } catch (SQLException e) {
            throw column.line()
                    .refusal(
                            "cannot read %s in %s: %s (%s); check the name, and that the user may read all its rows"
                                    .formatted(
                                            column.name(), this, source.words(e), e.getSQLState()));
        }
    }

    private Connection connection() throws IOException {
        if (open == null) {
            try {
                open = source.connect();
            } catch (StartupException e) {
                throw new StartupException(e.exitCode(), line.place() + ": " + e.getMessage(), e);
            }
        }
        return open;
    }

    /** A replica may lack the newest rows, and a policy may hide them. */
    private void requireAllRows(Statement statement, String product) throws SQLException {
        if (product.equals("PostgreSQL")) {
            if (hasRow(statement, "SELECT 1 WHERE pg_catalog.pg_is_in_recovery()")) {
                throw replica("a standby");
            }
            // A query that row-level security would filter now fails instead.
            statement.execute("SET LOCAL row_security = off");
        } else if (product.equals("MySQL") || product.equals("MariaDB")) {
            if (hasRow(
                    statement, "SELECT 1 FROM DUAL WHERE @@global.read_only NOT IN ('0', 'OFF')")) {
                throw replica("read-only, as a replica is");
            } else if (replicates(statement)) {
                throw replica("a replica");
            }
        }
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

    private StartupException replica(String what) {
        return line.refusal(
                "%s is %s, so it may lack the newest ids; name the primary, or finish promoting this server"
                        .formatted(this, what));
    }

    private static boolean hasRow(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            return rows.next();
        }
    }

    private void requireIntegers(Statement statement, String query, IdFile.Column column)
            throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            ResultSetMetaData result = rows.getMetaData();
            int type = result.getColumnType(1);
            if (!INTEGERS.contains(type) && !(DECIMALS.contains(type) && result.getScale(1) <= 0)) {
                throw notIntegers(column, "has the type " + result.getColumnTypeName(1));
            }
        }
    }

    private @Nullable BigInteger id(Statement statement, String query, IdFile.Column column)
            throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            Object value = row.next() ? row.getObject(1) : null;
            if (value == null) {
                return null;
            } else if (!(value instanceof Number) || !Double.isFinite(row.getDouble(1))) {
                // SQLite stores any value in any column.
                throw notIntegers(column, "has a value that is no number");
            }
            return new BigDecimal(value.toString()).setScale(0, RoundingMode.DOWN).toBigInteger();
        }
    }

    private StartupException notIntegers(IdFile.Column column, String what) {
        return column.line()
                .refusal(
                        "%s in %s %s; name an integer column, or a view that converts this one"
                                .formatted(column.name(), this, what));
    }

    @Override
    public void close() {
        try {
            if (open != null) {
                open.close();
            }
        } catch (SQLException ignored) {
            // Nothing was written.
        }
    }

    @Override
    public String toString() {
        return source.shown();
    }
}

package io.nextval.numbering.sql.database;

import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections.Work;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import java.util.function.Function;

/**
 * The transactions on one table, and the SQL that differs between databases. It tries a clause
 * rather than trust a version, because drivers and proxies report wrong ones. Thread-safe.
 */
public final class Database {
    /** A row is newer than the snapshot, a lock has timed out, and an index is newer. */
    private static final Set<Integer> MYSQL_CONFLICTS = Set.of(1020, 1205, 1412);

    private static final String READ_ONLY = "25006";
    private static final int MYSQL_UNKNOWN_VARIABLE = 1193;
    private static final int SQLITE_ERROR = 1;
    private static final int SQLITE_BUSY = 5;
    private static final int SQLITE_LOCKED = 6;

    /** Wrong syntax, no such function or column, no privilege, and READPAST at this isolation. */
    private static final Set<Integer> SQL_SERVER_UNSUPPORTED =
            Set.of(102, 153, 156, 195, 207, 229, 230, 297, 300, 650);

    private final Connections connections;
    private final TableDescription table;
    private volatile @Nullable Traits traits;
    private volatile @Nullable Clauses clauses;

    /** Whether a locking subquery brings a statement to the primary; null until that is known. */
    private volatile @Nullable Boolean pinsInline;

    /**
     * @param endsOldTransactions whether a borrowed connection's transaction is rolled back first
     */
    private record Traits(String product, boolean endsOldTransactions) {}

    /** A way to lock rows: a hint after the table's name, and a clause at the end. */
    public record Lock(String hint, String clause) {
        public static final Lock NONE = new Lock("", "");

        public String select(String columns, String table, String condition) {
            return "SELECT " + columns + " FROM " + table + hint + " WHERE " + condition + clause;
        }
    }

    /**
     * The parts of a query that differ between databases.
     *
     * @param skipping leaves out the rows that others have locked, if the database can
     */
    public record Clauses(Lock skipping, Lock waiting) {}

    public Database(Connections connections, TableDescription table) {
        this.connections = connections;
        this.table = table;
    }

    public boolean isPostgres() throws SQLException {
        return product().equals("PostgreSQL");
    }

    public String product() throws SQLException {
        Traits known = traits;
        return (known != null ? known : connections.lend(this::traits)).product;
    }

    /** Empty if no connection has told it yet. */
    public String knownProduct() {
        Traits known = traits;
        return known == null ? "" : known.product;
    }

    public Probes probes() {
        return new Probes(connections, table.table());
    }

    private Traits traits(Connection connection) throws SQLException {
        Traits known = traits;
        if (known == null) {
            String product = connection.getMetaData().getDatabaseProductName();
            int isolation = JdbcColumns.requireCommittedReads(connection);
            // In PostgreSQL, a rollback also undoes the SET that has selected a tenant's schema.
            boolean keeps =
                    product.equals("PostgreSQL")
                            && (isolation == Connection.TRANSACTION_READ_COMMITTED
                                    || table.connectionTenant() != null);
            known = new Traits(product, !keeps);
            traits = known;
        }
        return known;
    }

    /** Runs one statement. With auto-commit, that takes one round trip. */
    public <T> T statement(boolean commits, Work<T> work) throws SQLException {
        return connections.lend(
                connection ->
                        connection.getAutoCommit()
                                ? withTraits(connection, work)
                                : transaction(connection, commits, work));
    }

    private <T> T withTraits(Connection connection, Work<T> work) throws SQLException {
        Traits unused = traits(connection);
        return work.with(connection);
    }

    public <T> T transaction(boolean commits, Work<T> work) throws SQLException {
        return connections.lend(connection -> transaction(connection, commits, work));
    }

    /**
     * Reads on the primary. Proxies send a transaction there once it has made a locking read, and a
     * standby refuses that read.
     */
    public <T> T onPrimary(Work<T> work) throws SQLException {
        String pin = locking("1", clauses().waiting, "1 = 0");
        return transaction(
                false,
                connection -> {
                    execute(connection, pin);
                    return work.with(connection);
                });
    }

    /**
     * As {@link #onPrimary}, for one query. In PostgreSQL it needs no transaction, because a
     * subquery is the locking read. A proxy that overlooks the subquery gets the refusal of a
     * standby, and from then on the transaction.
     *
     * @param query takes a text to append to its WHERE clause
     */
    public <T> T selectOnPrimary(Function<String, Work<T>> query) throws SQLException {
        String pin = " AND NOT EXISTS (" + locking("1", clauses().waiting, "1 = 0") + ")";
        Boolean inline = pinsInline;
        if (inline == null) {
            inline = isPostgres() && accepts("SELECT 1 WHERE 1 = 1" + pin);
            pinsInline = inline;
        }
        if (inline) {
            try {
                return statement(false, query.apply(pin));
            } catch (SQLException e) {
                if (!SqlStates.of(e).equals(READ_ONLY)) {
                    throw e;
                }
            }
        }
        T result = onPrimary(query.apply(""));
        pinsInline = false;
        return result;
    }

    /** A pool may lend a connection with an old snapshot, which lacks later commits. */
    private <T> T transaction(Connection connection, boolean commits, Work<T> work)
            throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        boolean endsOld = traits(connection).endsOldTransactions;
        if (autoCommit) {
            connection.setAutoCommit(false);
        } else if (endsOld) {
            connection.rollback();
        }
        T result;
        try {
            result = work.with(connection);
            if (commits) {
                connection.commit();
            } else {
                connection.rollback();
            }
        } catch (SQLException | RuntimeException e) {
            try {
                connection.rollback();
                connection.setAutoCommit(autoCommit);
            } catch (SQLException lost) {
                e.addSuppressed(lost);
            }
            throw e;
        }
        connection.setAutoCommit(autoCommit);
        return result;
    }

    public String locking(String columns, Lock lock, String condition) {
        return lock.select(columns, table.table(), condition);
    }

    public Clauses clauses() throws SQLException {
        Clauses known = clauses;
        if (known == null) {
            Clauses wanted = locks(product());
            // An error of this one is not about the syntax.
            run(locking("1", wanted.waiting, "1 = 0"));
            Lock skipping =
                    accepts(locking("1", wanted.skipping, "1 = 0"))
                            ? wanted.skipping
                            : wanted.waiting;
            known = new Clauses(skipping, wanted.waiting);
            clauses = known;
        }
        return known;
    }

    /** The locking clauses of a product's newest version. */
    public static Clauses locks(String product) {
        return switch (product) {
            case "Microsoft SQL Server" ->
                    new Clauses(
                            new Lock(" WITH (UPDLOCK, ROWLOCK, READPAST)", ""),
                            new Lock(" WITH (UPDLOCK, ROWLOCK)", ""));
            case "SQLite" -> new Clauses(Lock.NONE, Lock.NONE);
            default ->
                    new Clauses(
                            new Lock("", " FOR UPDATE SKIP LOCKED"), new Lock("", " FOR UPDATE"));
        };
    }

    /**
     * Whether the database runs a statement that affects no row.
     *
     * @throws SQLException unless the error {@link #isUnsupported says that it never will}
     */
    public boolean accepts(String sql) throws SQLException {
        try {
            run(sql);
            return true;
        } catch (SQLException e) {
            if (!isUnsupported(e)) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Whether an error means that the database lacks the syntax, a function, a variable or a
     * column, or that the user lacks a privilege. Only such an error may select a fallback, because
     * any other may be gone at the next attempt.
     */
    public boolean isUnsupported(SQLException error) throws SQLException {
        return !isOfServer(error) && isUnsupported(error, product());
    }

    static boolean isUnsupported(SQLException error, String product) {
        // A table can be missing for a moment, while a migration replaces it.
        if (isOfServer(error) || SqlStates.of(error).matches("42P01|42S0[234]")) {
            return false;
        }
        int code = error.getErrorCode();
        return SqlStates.of(error).matches("(42|0A)...|HYC00")
                || switch (product) {
                    case "MySQL", "MariaDB" -> code == MYSQL_UNKNOWN_VARIABLE;
                    case "SQLite" -> code == SQLITE_ERROR;
                    case "Microsoft SQL Server" -> SQL_SERVER_UNSUPPORTED.contains(code);
                    default -> error instanceof SQLSyntaxErrorException;
                };
    }

    private void run(String sql) throws SQLException {
        boolean unused =
                transaction(
                        false,
                        connection -> {
                            execute(connection, sql);
                            return true;
                        });
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            boolean unused = statement.execute();
        }
    }

    /**
     * Any error is a row's, unless it is about the server, or the same statement also fails for no
     * row at all.
     */
    public SQLException classified(SQLException error, String withoutRows) throws SQLException {
        return isOfServer(error) || !accepts(withoutRows)
                ? error
                : new DocumentTable.RowRefusal(error);
    }

    /**
     * Whether the connection, the server or its resources have failed, or a login or a write is
     * refused. A pooler that mixes up named statements (26000, 42P05) is such a failure too.
     */
    public static boolean isOfServer(SQLException error) {
        return error instanceof SQLRecoverableException
                || (error instanceof SQLTransientConnectionException
                        && !SqlStates.of(error).matches("HY000|45..."))
                || error instanceof SQLNonTransientConnectionException
                || SqlStates.of(error).matches("(08|25|26|28|53|57|58)...|40003|42P05|70100");
    }

    /** Whether another transaction was in the way, and this one has been rolled back. */
    public boolean isConflict(SQLException error) throws SQLException {
        return SqlStates.of(error).matches("40001|40P01|55P03|HYT00")
                || (product().matches("MySQL|MariaDB")
                        && MYSQL_CONFLICTS.contains(error.getErrorCode()))
                || (product().equals("SQLite")
                        && (error.getErrorCode() == SQLITE_BUSY
                                || error.getErrorCode() == SQLITE_LOCKED));
    }
}

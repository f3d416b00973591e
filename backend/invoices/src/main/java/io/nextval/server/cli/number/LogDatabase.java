package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.Batches;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.columns.KeyType;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableName;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.PrimaryCheck;
import io.nextval.server.config.StartupException;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * The tables of an event log in one database, as evidence of which events exist. Each read sees all
 * committed rows of the primary, or fails with a {@link StartupException}. One thread.
 */
final class LogDatabase implements AutoCloseable {
    /** The application's inserts queue behind a lock that waits, so it must not wait long. */
    private static final int LOCK_SECONDS = 2;

    /** PostgreSQL ends the lock of a command that is suspended. */
    private static final String HOLD_LIMIT =
            "SET LOCAL idle_in_transaction_session_timeout = '30s'";

    private static final int KEYS_MAX = 128;

    private final InvoiceTable first;
    private final List<Table> tables;
    private final Connection connection;
    private final String product;

    private record Table(TableDescription columns, String key, KeyType keyType) {}

    private interface Read<T> {
        T run() throws SQLException;
    }

    private LogDatabase(
            InvoiceTable first, List<Table> tables, Connection connection, String product) {
        this.first = first;
        this.tables = tables;
        this.connection = connection;
        this.product = product;
    }

    /**
     * Checks the tables, and connects.
     *
     * @param own the tables of the log that this pool leads to
     * @param all all described tables of the log
     */
    static LogDatabase open(DatabasePool pool, List<InvoiceTable> own, List<InvoiceTable> all) {
        List<Table> tables = new ArrayList<>();
        InvoiceTable current = own.get(0);
        try {
            String product = "";
            for (InvoiceTable table : own) {
                current = table;
                SqlTable rows = CheckedTable.of(table, pool).rows();
                product = rows.database().product();
                requireEvidence(table, rows, all);
                TableDescription columns = rows.description();
                String key = requireNonNull(columns.key());
                tables.add(new Table(columns, key, pool.lend(lent -> keyType(lent, columns, key))));
            }
            return new LogDatabase(own.get(0), tables, pool.login().getConnection(), product);
        } catch (SQLException e) {
            throw failure(current, e);
        }
    }

    private static void requireEvidence(InvoiceTable table, SqlTable rows, List<InvoiceTable> all)
            throws SQLException {
        if (!rows.database().product().matches("PostgreSQL|MySQL|MariaDB|SQLite")) {
            throw new SQLException("--void-lost supports PostgreSQL, MySQL, MariaDB and SQLite");
        }
        if (rows.shape().storesText()) {
            throw new SQLException("--void-lost requires an integer column for the numbers");
        }
        boolean unused =
                rows.database()
                        .transaction(
                                false,
                                lent -> {
                                    PrimaryCheck.requireAllRows(lent, anyRow(rows.description()));
                                    return true;
                                });
        if (rows.mayHideRows()) {
            throw new SQLException(
                    "a view or row-level security may hide rows; describe the table itself, with a user who sees all its rows");
        }
        for (String sibling :
                new Triggers(rows.database(), rows.description()).read().siblings().keySet()) {
            if (all.stream()
                    .filter(each -> each.database().shown().equals(table.database().shown()))
                    .noneMatch(each -> bare(each.name()).equalsIgnoreCase(bare(sibling)))) {
                throw new SQLException(
                        "the table %s beside it is attached to the same sequence; add its table file, with the same URL of the database"
                                .formatted(sibling));
            }
        }
    }

    private static KeyType keyType(Connection connection, TableDescription columns, String key)
            throws SQLException {
        KeyType type = KeyType.of(connection, columns.table(), key);
        if (type == null) {
            throw new SQLException("its key column must hold a UUID", "42804");
        }
        return type;
    }

    private static String bare(String table) {
        TableName name = TableName.parse(table);
        return name == null ? table : name.name();
    }

    private static String anyRow(TableDescription columns) {
        return "SELECT 1 FROM " + columns.table();
    }

    private static StartupException failure(InvoiceTable table, SQLException e) {
        return new StartupException(
                CheckedTable.failure(table, e).exitCode(),
                "cannot tell which events are lost, because of %s: %s"
                        .formatted(table, table.database().words(e)),
                e);
    }

    /** The URL without its secrets. */
    String shown() {
        return first.database().shown();
    }

    /** How many rows have a number between these two, which are included. */
    long count(long least, long greatest) {
        long[] sum = {0};
        select(true, least, greatest, count -> sum[0] += count);
        return sum[0];
    }

    /** Passes on the numbers between these two, which are included. */
    void numbers(long least, long greatest, LongConsumer to) {
        select(false, least, greatest, to);
    }

    private void select(boolean counts, long least, long greatest, LongConsumer to) {
        boolean unused =
                read(
                        () -> {
                            for (Table table : tables) {
                                select(table.columns, counts, least, greatest, to);
                            }
                            connection.rollback();
                            return true;
                        });
    }

    private void select(
            TableDescription columns, boolean counts, long least, long greatest, LongConsumer to)
            throws SQLException {
        String sql =
                "SELECT %s FROM %s WHERE %s BETWEEN ? AND ? AND (%s)"
                        .formatted(
                                counts ? "count(*)" : columns.number().sql(),
                                columns.table(),
                                columns.number().sql(),
                                columns.scope());
        Jdbc.forEach(connection, sql, row -> to.accept(row.getLong(1)), least, greatest);
    }

    /** Those of the keys that a row has, whatever its state. */
    Set<UUID> existing(List<UUID> keys) {
        return read(
                () -> {
                    Set<UUID> found = find(keys, false);
                    connection.rollback();
                    return found;
                });
    }

    /** As {@link #existing}, but no row can get one of the other keys until {@link #unlock}. */
    Set<UUID> lock(List<UUID> keys) {
        return read(
                () -> {
                    try {
                        lockTables();
                        return find(keys, true);
                    } catch (SQLException e) {
                        throw new StartupException(
                                StartupException.EXIT_FAILURE,
                                "the tables in %s cannot be locked against inserts within %d seconds. End the transactions that write to them, or use a user who may UPDATE each whole table, and run the command again: %s"
                                        .formatted(
                                                first.database().shown(),
                                                LOCK_SECONDS,
                                                first.database().words(e)),
                                e);
                    }
                });
    }

    /** MySQL and MariaDB need no statement, because their locking read also locks absent keys. */
    private void lockTables() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(LOCK_SECONDS);
            for (Table table : tables) {
                String name = table.columns.table();
                if (product.equals("PostgreSQL")) {
                    statement.execute(HOLD_LIMIT);
                    statement.execute("LOCK TABLE " + name + " IN SHARE MODE");
                } else if (product.equals("SQLite")) {
                    statement.execute(
                            "UPDATE %s SET %s = %2$s WHERE 1 = 0".formatted(name, table.key));
                }
            }
        }
    }

    /** Fails if the lock may have ended before this call. */
    void unlock() {
        try {
            connection.rollback();
        } catch (SQLException e) {
            throw failure(first, e);
        }
    }

    private Set<UUID> find(List<UUID> keys, boolean locks) throws SQLException {
        Set<UUID> found = new HashSet<>();
        for (Table table : tables) {
            for (int from = 0; from < keys.size(); from += KEYS_MAX) {
                List<Object> values = new ArrayList<>();
                keys.subList(from, Math.min(keys.size(), from + KEYS_MAX))
                        .forEach(key -> values.addAll(table.keyType.spellings(key)));
                String sql =
                        "SELECT %1$s FROM %2$s WHERE %1$s IN (%3$s)%4$s"
                                .formatted(
                                        table.key,
                                        table.columns.table(),
                                        Batches.marks(values.size()),
                                        locks && isMySql() ? " LOCK IN SHARE MODE" : "");
                try (PreparedStatement query = connection.prepareStatement(sql)) {
                    query.setQueryTimeout(locks ? LOCK_SECONDS : 0);
                    Jdbc.bind(query, values);
                    try (ResultSet row = query.executeQuery()) {
                        while (row.next()) {
                            found.add(requireNonNull(KeyType.read(row, 1)));
                        }
                    }
                }
            }
        }
        return found;
    }

    private boolean isMySql() {
        return product.matches("MySQL|MariaDB");
    }

    /**
     * Begins a transaction on the primary. MySQL locks absent keys only at REPEATABLE READ, and
     * PostgreSQL sees the commits that a lock has waited for only at READ COMMITTED.
     */
    private <T> T read(Read<T> read) {
        try {
            if (connection.getAutoCommit()) {
                if (!product.equals("SQLite")) {
                    connection.setTransactionIsolation(
                            isMySql()
                                    ? Connection.TRANSACTION_REPEATABLE_READ
                                    : Connection.TRANSACTION_READ_COMMITTED);
                }
                connection.setAutoCommit(false);
            }
            PrimaryCheck.requireAllRows(connection, anyRow(tables.get(0).columns));
            return read.run();
        } catch (SQLException e) {
            throw failure(first, e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException lost) { // its transaction has ended with it
        }
    }
}

package io.nextval.server.cli.number;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.TableOwner;
import io.nextval.numbering.sql.columns.KeyType;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.LogGuard;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/**
 * A described table that its database has confirmed. Thread-safe.
 *
 * @param channels null unless the database is PostgreSQL
 */
record CheckedTable(SqlTable rows, @Nullable Channels channels) {

    /** Checks the table and its columns. */
    static CheckedTable of(InvoiceTable table, DatabasePool pool) throws SQLException {
        if (table.columns().key() == null) {
            throw new SQLException(
                    "its description has no key-column, which says which document each row is. Run nextval attach --apply --write-table-file FILE to add it. If the table has been numbered without one, follow docs/reference/attach.md#add-the-key-to-a-numbered-table",
                    KeyType.MISSING);
        }
        TableDescription description = table.describe(pool);
        return new CheckedTable(
                new SqlTable(pool, description, description.shape()::createStatement),
                pool.isPostgres() ? Channels.of(table, pool) : null);
    }

    /** As {@link #of}, for a table that will draw numbers. */
    static CheckedTable forDrawing(InvoiceTable table, Resources resources) throws SQLException {
        DatabasePool pool = resources.pool(table);
        CheckedTable checked = of(table, pool);
        checked.requireReadableDates(table, resources);
        LogGuard.requireDeclared(table, checked.rows);
        TableOwner owner =
                new TableOwner() {
                    @Override
                    public String createStatement(SequenceName sequence) {
                        return checked.rows.createStatement(sequence);
                    }

                    @Override
                    public void prepare(SequenceName sequence) throws SQLException {
                        resources.counterCheck(table).prepare(table);
                    }

                    @Override
                    public void requireSeries(String series) throws SQLException {
                        resources.counterCheck(table).require(series);
                    }
                };
        return new CheckedTable(
                new SqlTable(pool, checked.rows.description(), owner), checked.channels);
    }

    private void requireReadableDates(InvoiceTable table, Resources resources) throws SQLException {
        Ledger.Sequence sequence;
        try {
            sequence = rows.needsZone() ? resources.ledger().describe(table.sequenceName()) : null;
        } catch (SQLException e) {
            return; // The numbering meets the same error, and knows whether to wait.
        }
        if (sequence != null) {
            rows.useZone(sequence.zone());
            rows.requireReadableDates();
        }
    }

    /** As {@link #of}, for a command that does not wait for the database. */
    static CheckedTable orFail(InvoiceTable table, DatabasePool pool) {
        try {
            CheckedTable checked = of(table, pool);
            LogGuard.requireDeclared(table, checked.rows);
            return checked;
        } catch (SQLException e) {
            throw failure(table, e);
        }
    }

    /** Whether an error of {@link #of} may end without a change of the set-up. */
    static boolean isOutage(SQLException e) {
        return e instanceof DatabasePool.Unreachable
                ? !SqlStates.of(e).matches("(28|3D|42)...")
                : SqlStates.of(e).matches("(08|53|57)...");
    }

    /** Gives an error of {@link #of} its exit code. */
    static StartupException failure(InvoiceTable table, SQLException e) {
        return e instanceof DatabasePool.Unreachable || isOutage(e)
                ? new StartupException(StartupException.EXIT_ADDRESS, table.database().words(e), e)
                : new StartupException(
                        StartupException.EXIT_USAGE,
                        "cannot number %s: %s; correct the table or its description"
                                .formatted(table, table.database().words(e)),
                        e);
    }
}

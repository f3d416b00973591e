package io.nextval.server.cli.tables;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;

/**
 * A table whose rows get their numbers after the commit. Immutable.
 *
 * @param sequence always has a schema
 * @param columns the table, its columns, the condition for a final row and the order, as SQL
 * @param databaseName the database's name in keys; null if the numbered rows show it
 */
public record InvoiceTable(
        SourceDatabase database,
        QualifiedName sequence,
        JdbcColumns columns,
        @Nullable String databaseName) {

    /** The SQLSTATEs of PostgreSQL and of ODBC, which MySQL and H2 use. */
    private static final Set<String> UNDEFINED_COLUMN = Set.of("42703", "42S22");

    /** Returns the table's name as the user wrote it. */
    public String name() {
        return columns.table();
    }

    /** Returns the sequence's name in the form of the driver's numbering. */
    public SequenceName sequenceName() {
        return new SequenceName(Objects.requireNonNull(sequence.schema()), sequence.name());
    }

    /**
     * Checks the table and its columns, and returns what the driver's numbering knows about them.
     *
     * @param connections lead to {@link #database}
     */
    public TableDescription describe(Connections connections) throws SQLException {
        try {
            return columns.describe(connections, sequenceName(), databaseName);
        } catch (SQLException e) {
            if (!UNDEFINED_COLUMN.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            throw new SQLException(
                    "check id-column (here %s), number-column (here %s) and the other columns and conditions in the description of table %s: %s"
                            .formatted(columns.id(), columns.number(), name(), e.getMessage()),
                    e.getSQLState(),
                    e);
        }
    }

    /** Names the table and its database for a message, without a password. */
    @Override
    public String toString() {
        return "table " + name() + " in " + database.shown();
    }
}

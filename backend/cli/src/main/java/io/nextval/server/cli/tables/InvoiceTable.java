package io.nextval.server.cli.tables;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.Connections;
import io.nextval.numbering.sql.JdbcColumns;
import io.nextval.numbering.sql.TableDescription;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.sql.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Objects;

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
        return columns.describe(connections, sequenceName(), databaseName);
    }

    /** Names the table and its database for a message, without a password. */
    @Override
    public String toString() {
        return "table " + name() + " in " + database.shown();
    }
}

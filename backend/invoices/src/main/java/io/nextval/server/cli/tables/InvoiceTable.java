package io.nextval.server.cli.tables;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Set;

/**
 * A table whose rows get their numbers after the commit. Immutable.
 *
 * @param sequence always has a schema
 * @param columns the table, its columns, the condition for a final row and the order, as SQL
 * @param databaseName the database's name in inferred keys; null if the user has set none
 * @param strictGuard whether a new guard is strict; null if the description does not say
 * @param eventLog whether the rows are events, which have no date, series or condition for a final
 *     row, and of which the oldest may be deleted; null if the description does not say
 */
public record InvoiceTable(
        SourceDatabase database,
        QualifiedName sequence,
        JdbcColumns columns,
        @Nullable String databaseName,
        @Nullable Boolean strictGuard,
        @Nullable Boolean eventLog) {

    /** The SQLSTATEs of PostgreSQL and of ODBC, which MySQL and H2 use. */
    private static final Set<String> UNDEFINED_COLUMN = Set.of("42703", "42S22");

    public static final String DOT_IN_QUOTES =
            "In double quotes, a dot is part of the name, so remove the quotes if it begins with a schema";

    /** Returns the table's name as the user wrote it. */
    public String name() {
        return columns.table();
    }

    public boolean isEventLog() {
        return Boolean.TRUE.equals(eventLog);
    }

    /** Returns the same table with another key column, or with none. */
    public InvoiceTable withKey(@Nullable String key) {
        JdbcColumns c = columns;
        return new InvoiceTable(
                database,
                sequence,
                new JdbcColumns(
                        c.table(),
                        c.id(),
                        key,
                        c.number(),
                        c.placeholder(),
                        c.series(),
                        c.date(),
                        c.setsDate(),
                        c.timestampZone(),
                        c.where(),
                        c.when(),
                        c.orderBy(),
                        c.touch()),
                databaseName,
                strictGuard,
                eventLog);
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
            TableDescription table = columns.describe(connections, sequenceName(), isEventLog());
            refuseQuotedSeries(connections);
            return table;
        } catch (SQLException e) {
            if (name().matches("\"\\w+\\.\\w+\"")) {
                throw new SQLException(e.getMessage() + ". " + DOT_IN_QUOTES, e.getSQLState(), e);
            } else if (!UNDEFINED_COLUMN.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            throw new SQLException(
                    "check id-column (here %s), number-column (here %s) and the other columns and conditions in the description of table %s: %s"
                            .formatted(columns.id(), columns.number(), name(), e.getMessage()),
                    e.getSQLState(),
                    e);
        }
    }

    /** In single quotes, the name of the series column would give all tenants one counter. */
    private void refuseQuotedSeries(Connections connections) throws SQLException {
        String series = columns.series();
        if (series == null || !series.matches("'\\w+'")) {
            return;
        }
        String inner = series.substring(1, series.length() - 1);
        if (connections.lend(connection -> hasColumn(connection, inner))) {
            throw new SQLException(
                    "series-column is the constant %s, but table %s has a column of that name; remove the single quotes, or write (%1$s) for the constant"
                            .formatted(series, name()),
                    "42601");
        }
    }

    private boolean hasColumn(Connection connection, String column) throws SQLException {
        try (Statement query = connection.createStatement();
                ResultSet none = query.executeQuery("SELECT * FROM " + name() + " WHERE 1 = 0")) {
            ResultSetMetaData all = none.getMetaData();
            for (int i = 1; i <= all.getColumnCount(); i++) {
                if (all.getColumnLabel(i).equalsIgnoreCase(column)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Names the table and its database for a message, without a password. */
    @Override
    public String toString() {
        return "table " + name() + " in " + database.shown();
    }
}

package io.nextval.server.cli.documents;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.inferred.SqlHistory;
import io.nextval.numbering.inferred.TableHistory.Origin;
import io.nextval.numbering.sql.Connections;
import io.nextval.numbering.sql.Connections.Work;
import io.nextval.numbering.sql.JdbcColumns;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.TableDescription;
import io.nextval.numbering.sql.TableDescription.Column;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.sql.Days;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A table that is numbered after the commit, as a source of documents. Each row with a number is
 * one document. It reads the cells as the driver's numbering does, so ids and series have exactly
 * the texts that the accounts have.
 */
public record DescribedTable(InvoiceTable table) implements DocumentSource {
    // The columns of the query.
    private static final int ID = 1;
    private static final int NUMBER = 2;
    private static final int SERIES = 3;
    private static final int DATE = 4;
    private static final int IS_FINAL = 5;

    @Override
    public String name() {
        return table.toString();
    }

    /** Returns the one statement that reads the rows. */
    public String query() {
        JdbcColumns columns = table.columns();
        return "SELECT %s, %s, %s, %s, CASE WHEN %s THEN 1 ELSE 0 END FROM %s"
                .formatted(
                        columns.id(),
                        columns.number(),
                        requireNonNullElse(columns.series(), "NULL"),
                        requireNonNullElse(columns.date(), "NULL"),
                        columns.when(),
                        columns.table());
    }

    @Override
    public void readInto(DocumentTable into) throws IOException {
        UnnumberedRows unnumbered = into.describeAs(this);
        new Query(table.database(), query())
                .run(
                        connection -> {
                            TableDescription columns = table.describe(lent(connection));
                            return rows -> read(rows, columns, into, unnumbered);
                        });
    }

    /** Passes on the id of each final row that has no number at this moment. */
    public void readWaitingIds(Consumer<String> to) throws IOException {
        JdbcColumns names = table.columns();
        String sql =
                "SELECT %s FROM %s WHERE %s IS NULL AND (%s)"
                        .formatted(names.id(), names.table(), names.number(), names.when());
        new Query(table.database(), sql)
                .run(
                        connection -> {
                            Column id = table.describe(lent(connection)).id();
                            return rows -> {
                                while (rows.next()) {
                                    to.accept(Objects.toString(value(id, rows, ID), ""));
                                }
                            };
                        });
    }

    private static void read(
            ResultSet rows, TableDescription columns, DocumentTable into, UnnumberedRows unnumbered)
            throws SQLException {
        // The id names the row in messages, and passes through the column of the keys unchanged.
        List<String> labels =
                List.of(
                        "id",
                        "key",
                        columns.shape().storesText() ? "code" : "number",
                        columns.series() == null ? "" : "series",
                        columns.date() == null ? "" : "on_date");
        try {
            Header unused = into.begin(labels, false);
        } catch (BadCell e) {
            throw into.wrong(0, e);
        }
        for (long line = 1; rows.next(); line++) {
            String id = Objects.toString(value(columns.id(), rows, ID), "");
            String number =
                    io.nextval.numbering.Document.text(value(columns.number(), rows, NUMBER));
            String series =
                    requireNonNullElse(
                            io.nextval.numbering.Document.text(
                                    value(columns.series(), rows, SERIES)),
                            "");
            LocalDate date = (LocalDate) value(columns.date(), rows, DATE);
            try {
                if (number != null) {
                    into.add(
                            List.of(id, id, number, series, Objects.toString(date, "")),
                            line,
                            Query::number);
                } else if (rows.getInt(IS_FINAL) == 1) {
                    unnumbered.add(
                            new UnnumberedRows.Waiting(
                                    id, series, date == null ? Days.NONE : Days.of(date)));
                } else {
                    unnumbered.addDraft();
                }
            } catch (BadCell e) {
                throw into.wrong(line, e);
            }
        }
    }

    private static @Nullable Object value(@Nullable Column column, ResultSet row, int index)
            throws SQLException {
        return column == null ? null : column.type().read(row, index);
    }

    /**
     * Returns the names that the numbering gives this table while it has no numbers; null if the
     * database refuses the locking read that this needs, as a standby or a read-only user does.
     */
    @Nullable Origin origin() throws IOException {
        try (Connection connection = table.database().connect()) {
            Connections connections = lent(connection);
            return new SqlHistory(
                            new SqlTable(connections, table.describe(connections), sequence -> ""))
                    .origin();
        } catch (SQLException e) {
            return null;
        }
    }

    private static Connections lent(Connection connection) {
        return new Connections() {
            @Override
            public <T> T lend(Work<T> work) throws SQLException {
                return work.with(connection);
            }
        };
    }
}

package io.nextval.server.cli.documents.source;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.TakeoverRecord;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.Connections.Work;
import io.nextval.numbering.sql.database.QuestionMarks;
import io.nextval.server.cli.ids.ColumnRange;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.LogGuard;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A table that is numbered after the commit, as a source of documents. Each row of the sequence
 * that has a number is one document. It uses the reader of the driver's numbering, so ids, keys,
 * series and dates are exactly those that the accounts have. One thread.
 */
public final class DescribedTable implements DocumentSource {
    private final InvoiceTable table;
    private String query = "";

    /** The sequence's TIME ZONE, from the first read on; null if it has none. */
    private @Nullable ZoneId zone;

    private @Nullable TakeoverRecord takeover;

    public DescribedTable(InvoiceTable table) {
        this.table = table;
    }

    public InvoiceTable table() {
        return table;
    }

    @Override
    public String name() {
        return table.toString();
    }

    public boolean hasKeyColumn() {
        return table.columns().key() != null;
    }

    /** Returns what the last read has found; null if the user sees no recorded takeover. */
    public @Nullable TakeoverRecord takeover() {
        return takeover;
    }

    /** Returns the one statement that has read the rows. */
    public String query() {
        return query;
    }

    @Override
    public void readInto(SourceRows into) throws IOException {
        String name = into.definition().numbering().zone();
        zone = name.isEmpty() ? null : ZoneId.of(name);
        UnnumberedRows unnumbered = into.describeAs(this);
        Query.run(
                table.database(),
                into.needsAllRows(),
                connection -> {
                    SqlTable rows = open(connection);
                    Triggers.Found triggers =
                            new Triggers(rows.database(), rows.description()).read();
                    requireFit(triggers, rows.database().product(), into);
                    takeover = triggers.takeover();
                    DescribedRows reader = new DescribedRows(rows, into, unnumbered);
                    query = reader.query();
                    return new Query.Reading(query, reader::read);
                });
    }

    private void requireFit(Triggers.Found triggers, String product, SourceRows into) {
        String problem = LogGuard.omitted(table, triggers);
        if (problem == null
                && into.movesCounters()
                && into.definition().accounts()
                && !into.definition().numbering().hasCounters()) {
            problem = LogGuard.undecided(table, triggers, product);
        }
        if (problem != null) {
            throw StartupException.usage("cannot use " + table + ": " + problem);
        }
    }

    /** Passes on the rows in the order in which the numbering takes those of one date. */
    public void readInOrder(Consumer<Document> to) throws IOException {
        Query.run(
                table.database(),
                false,
                connection -> {
                    SqlTable rows = open(connection);
                    TableDescription columns = rows.description();
                    return new Query.Reading(
                            QuestionMarks.unescaped(
                                    "SELECT %s FROM %s WHERE (%s) ORDER BY %s"
                                            .formatted(
                                                    rows.queries().columns(false),
                                                    columns.table(),
                                                    columns.scope(),
                                                    columns.orderBy())),
                            result -> {
                                while (result.next()) {
                                    to.accept(rows.queries().document(result));
                                }
                            });
                });
    }

    /** Passes on the id of each final row that has no number at this moment. */
    public void readWaitingIds(Consumer<String> to) throws IOException {
        Query.run(
                table.database(),
                false,
                connection -> {
                    TableDescription columns = open(connection).description();
                    return new Query.Reading(
                            QuestionMarks.unescaped(
                                    "SELECT %s FROM %s WHERE %s AND %s"
                                            .formatted(
                                                    columns.id().sql(),
                                                    columns.table(),
                                                    columns.lacksNumber(),
                                                    columns.isFinal())),
                            rows -> {
                                while (rows.next()) {
                                    to.accept(
                                            Objects.toString(
                                                    columns.id().type().read(rows, 1), ""));
                                }
                            });
                });
    }

    /** Reads which values fit into the number column. */
    ColumnRange readNumberRange() {
        List<String> type = new ArrayList<>(1);
        String sql =
                "SELECT %s FROM %s WHERE 1 = 0".formatted(table.columns().number(), table.name());
        try {
            Query.run(
                    table.database(),
                    false,
                    connection -> {
                        // Every integer column of SQLite has 64 bits.
                        boolean isSqlite =
                                connection.getMetaData().getDatabaseProductName().equals("SQLite");
                        open(connection); // explains a wrong table or column
                        return new Query.Reading(
                                sql,
                                none ->
                                        type.add(
                                                isSqlite
                                                        ? "bigint"
                                                        : none.getMetaData().getColumnTypeName(1)));
                    });
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE, "nothing was written: " + e.getMessage(), e);
        }
        return ColumnRange.of(name(), type.get(0).toLowerCase(Locale.ROOT));
    }

    private SqlTable open(Connection connection) throws SQLException {
        Connections connections = lent(connection);
        SqlTable rows = new SqlTable(connections, table.describe(connections), sequence -> "");
        rows.useZone(zone);
        return rows;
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

package io.nextval.numbering.sql;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Change;
import io.nextval.numbering.sql.RowUpdates.Assignment;
import io.nextval.numbering.sql.columns.Literals;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.ValueType;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.Database;
import io.nextval.numbering.sql.database.TouchColumn;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stores numbers in their rows. See {@link DocumentTable#store}. Thread-safe. */
final class NumberUpdates {
    /**
     * Lasts for the transaction. Otherwise a crash of the server could erase an announced number.
     */
    private static final String DURABLE =
            "set_config('synchronous_commit', CASE current_setting('synchronous_commit') WHEN 'off' THEN 'on' ELSE current_setting('synchronous_commit') END, true)";

    private final Database database;
    private final TableDescription table;
    private final RowQueries queries;
    private final NumberingMarker marker;
    private final RowUpdates rowUpdates;
    private final Map<Form, String> singleStatements = new ConcurrentHashMap<>();
    private volatile @Nullable Boolean hasSingleStatement;

    /** Null if the table has none, or until it has been checked. */
    private volatile @Nullable TouchColumn touch;

    /** What varies between the single statements of a table. */
    private record Form(int rows, String touching) {}

    NumberUpdates(
            Database database, TableDescription table, RowQueries queries, NumberingMarker marker) {
        this.marker = marker;
        this.database = database;
        this.table = table;
        this.queries = queries;
        this.rowUpdates = new RowUpdates(database, table, queries);
    }

    /** Whether the database is PostgreSQL, and not just one that speaks its protocol. */
    boolean hasSingleStatement() throws SQLException {
        Boolean known = hasSingleStatement;
        if (known == null) {
            known =
                    database.isPostgres()
                            && database.accepts(
                                    "SELECT "
                                            + queries.version()
                                            + ", "
                                            + DURABLE
                                            + " FROM "
                                            + table.table()
                                            + " WHERE 1 = 0")
                            && database.clauses().skipping().clause().contains("SKIP");
            hasSingleStatement = known;
        }
        return known;
    }

    /** Text for the end of a SET clause that sets the touch column; empty if there is none. */
    String touching() throws SQLException {
        TouchColumn known = touch;
        if (known == null) {
            known = TouchColumn.of(table, database.probes());
            touch = known;
        }
        return known == null ? "" : ", " + known.assignment();
    }

    Map<Object, String> store(List<Change> changes) throws SQLException {
        for (Change change : changes) {
            String number = requireNonNull(change.after().number());
            String literal =
                    table.shape().storesText() ? Literals.text(number, database.product()) : number;
            if (literal.equals(table.placeholder())) {
                throw new DocumentTable.RowRefusal(
                        new SQLException("it is the placeholder for no number", "22023"));
            }
        }
        boolean single =
                hasSingleStatement()
                        && changes.stream().map(Change::before).noneMatch(Spellings::isRespelled);
        Connections.Work<Map<Object, String>> update =
                single ? inOneStatement(Batches.padded(changes)) : inTransaction(changes);
        try {
            return single ? database.statement(true, update) : database.transaction(true, update);
        } catch (SQLException e) {
            if (database.isConflict(e) || rowUpdates.hasLostIndex(e)) {
                return Map.of();
            }
            String unchanged = table.number().assignment(table.number().sql()) + touching();
            throw database.classified(
                    e, "UPDATE " + table.table() + " SET " + unchanged + " WHERE 1 = 0");
        }
    }

    private Connections.Work<Map<Object, String>> inOneStatement(List<Change> changes)
            throws SQLException {
        String marking = marker.inSelectList();
        String sql =
                singleStatements.computeIfAbsent(
                        new Form(changes.size(), touching()),
                        form -> singleStatement(form.rows, form.touching) + marking);
        return connection -> updateReturning(connection, sql, changes);
    }

    private Connections.Work<Map<Object, String>> inTransaction(List<Change> changes)
            throws SQLException {
        boolean hasVersions = hasSingleStatement();
        Database.Lock skipping = database.clauses().skipping();
        String touching = touching();
        return marker.around(
                connection -> lockAndUpdate(connection, skipping, hasVersions, touching, changes));
    }

    /**
     * The CASE leaves the planner only the id to find the rows by. Otherwise it may scan the
     * number's index for NULL, which has a dead entry for each numbered row until the next vacuum.
     * The ARRAY makes it lock the rows once, and then fetch just those by the index. Inside the
     * CASE, it would be compared with every row of a table that is small enough to scan. PostgreSQL
     * evaluates RETURNING before it runs AFTER triggers, so they see the settings that it makes.
     */
    private String singleStatement(int rows, String touching) {
        String id = table.id().sql();
        return """
                UPDATE %s SET %s%s%s \
                FROM (VALUES %s) AS nextval_change (nextval_id, nextval_number, nextval_version%s) \
                WHERE %s = nextval_id \
                AND %s = ANY (ARRAY(SELECT %s FROM %s WHERE %s FOR UPDATE SKIP LOCKED)) \
                AND CASE WHEN %s AND %s THEN %s END = nextval_version RETURNING %s, %s, %s"""
                .formatted(
                        table.table(),
                        table.number().assignment("nextval_number"),
                        table.setsDate()
                                ? ", " + date().assignment("CAST(nextval_date AS date)")
                                : "",
                        touching,
                        String.join(
                                ", ",
                                Collections.nCopies(
                                        rows, table.setsDate() ? "(?, ?, ?, ?)" : "(?, ?, ?)")),
                        table.setsDate() ? ", nextval_date" : "",
                        id,
                        id,
                        id,
                        table.table(),
                        queries.idIn(rows),
                        table.lacksNumber(),
                        table.isFinal(),
                        queries.version(),
                        id,
                        table.number().sql(),
                        DURABLE);
    }

    private Map<Object, String> updateReturning(
            Connection connection, String sql, List<Change> changes) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            int index = 1;
            for (Change change : changes) {
                table.id().type().bind(update, index++, change.before().id());
                table.number()
                        .type()
                        .bind(update, index++, requireNonNull(change.after().number()));
                update.setString(index++, change.before().version());
                if (table.setsDate()) {
                    update.setString(index++, requireNonNull(change.after().date()).toString());
                }
            }
            for (Change change : changes) {
                table.id().type().bind(update, index++, change.before().id());
            }
            Map<Object, String> stored = new HashMap<>();
            try (ResultSet row = update.executeQuery()) {
                while (row.next()) {
                    stored.put(
                            requireNonNull(table.id().type().read(row, 1)),
                            String.valueOf(Document.text(table.number().type().read(row, 2))));
                }
            }
            return stored;
        }
    }

    private Map<Object, String> lockAndUpdate(
            Connection connection,
            Database.Lock skipping,
            boolean hasVersions,
            String touching,
            List<Change> changes)
            throws SQLException {
        List<Object> ids =
                Batches.padded(changes.stream().map(change -> change.before().id()).toList());
        String lock =
                database.locking(
                        queries.columns(hasVersions) + (hasVersions ? ", " + DURABLE : ""),
                        skipping,
                        queries.idIn(ids.size()));
        Set<Document> locked = Set.copyOf(queries.select(connection, lock, ids, 0));
        List<Change> made =
                changes.stream()
                        .filter(change -> locked.contains(Spellings.asStored(change.before())))
                        .toList();
        if (made.isEmpty()) {
            return Map.of();
        }
        respell(connection, made);
        update(connection, touching, made);
        // A trigger, or MySQL without strict mode, may have changed or cut a number.
        Map<Object, String> now = new HashMap<>();
        queries.select(connection, lock, ids, 0)
                .forEach(row -> now.put(row.id(), String.valueOf(row.number())));
        Map<Object, String> stored = new HashMap<>();
        for (Change change : made) {
            String number = now.get(change.after().id()); // a view may hide a numbered row
            String wanted = requireNonNull(change.after().number()).stripTrailing();
            if (number != null && !number.equals(wanted)) {
                throw new SQLException(
                        "the row has "
                                + number
                                + " after the UPDATE; check the column's length and the table's triggers",
                        "27000");
            }
            stored.put(change.after().id(), wanted);
        }
        return stored;
    }

    private void respell(Connection connection, List<Change> changes) throws SQLException {
        List<Document> rows =
                changes.stream().map(Change::before).filter(Spellings::isRespelled).toList();
        if (!rows.isEmpty()) {
            TableDescription.Column series =
                    new TableDescription.Column(
                            requireNonNull(table.series()).sql(), ValueType.TEXT);
            rowUpdates.update(
                    connection, rows, List.of(new Assignment(series, Document::seriesOrEmpty)), "");
        }
    }

    private void update(Connection connection, String touching, List<Change> changes)
            throws SQLException {
        List<Assignment> assignments = new ArrayList<>();
        assignments.add(new Assignment(table.number(), row -> requireNonNull(row.number())));
        if (table.setsDate()) {
            assignments.add(new Assignment(date(), row -> requireNonNull(row.date())));
        }
        rowUpdates.update(
                connection, changes.stream().map(Change::after).toList(), assignments, touching);
    }

    private TableDescription.Column date() {
        return requireNonNull(table.date());
    }
}

package io.nextval.numbering.sql;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.RowQueries.InvalidId;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.catalog.Visibility;
import io.nextval.numbering.sql.columns.DateColumn;
import io.nextval.numbering.sql.columns.KeyType;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table of documents that is reached through JDBC. Thread-safe. */
public final class SqlTable implements DocumentTable {
    /** A locking read needs no durable commit. Lasts for the transaction. */
    private static final String VOLATILE = ", set_config('synchronous_commit', 'off', true)";

    private final TableDescription table;
    private final TableOwner owner;
    private final Database database;
    private final RowQueries queries;
    private final NumberingMarker marker;
    private final NumberUpdates updates;
    private final KeyLookups lookups;
    private final DueSearch search;
    private final Spellings spellings;

    /** The rows of the last search that no id can select. */
    private volatile Map<Object, Document> invalid = Map.of();

    /** Needs no connection yet. */
    public SqlTable(Connections connections, TableDescription table, TableOwner owner) {
        this.table = table;
        this.owner = owner;
        this.database = new Database(connections, table);
        this.queries = new RowQueries(table);
        this.marker = new NumberingMarker(database);
        this.updates = new NumberUpdates(database, table, queries, marker);
        this.lookups = new KeyLookups(database, table, queries, new Triggers(database, table));
        this.search = new DueSearch(database, table, queries);
        this.spellings = new Spellings(database, table);
    }

    /** Locks a row in the caller's transaction, and returns its number; null if it has none. */
    public static @Nullable String lockNumber(
            Connection connection, TableDescription table, Object id) throws SQLException {
        Database.Lock lock =
                Database.locks(connection.getMetaData().getDatabaseProductName()).waiting();
        String sql =
                lock.select(RowQueries.number(table), table.table(), table.id().sql() + " = ?");
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            table.id().type().bind(query, 1, id);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Document.text(row.getObject(1)) : null;
            }
        }
    }

    @Override
    public String name() {
        return table.name();
    }

    @Override
    public SequenceName sequence() {
        return table.sequence();
    }

    @Override
    public List<Object> tenants() {
        return owner.tenants();
    }

    @Override
    public Shape shape() {
        return table.shape();
    }

    public TableDescription description() {
        return table;
    }

    public Database database() {
        return database;
    }

    public RowQueries queries() {
        return queries;
    }

    @Override
    public boolean mayHideRows() throws SQLException {
        return Visibility.mayHideRows(database, table.table());
    }

    @Override
    public boolean needsZone() {
        DateColumn dates = queries.dates();
        return dates != null && dates.hasInstants() && !table.sequence().hasTenant();
    }

    @Override
    public void useZone(@Nullable ZoneId zone) {
        DateColumn dates = queries.dates();
        if (dates != null) {
            dates.useZone(zone);
        }
    }

    /** Call {@link #useZone} first. */
    @Override
    public List<String> warnings() throws SQLException {
        List<String> warnings = new ArrayList<>(new TableChecks(this).warnings());
        warnings.addAll(table.warnings());
        DateColumn dates = queries.dates();
        if (dates != null) {
            warnings.addAll(DateWarnings.of(database, table, dates));
        }
        return warnings;
    }

    /** Throws 42804 if a time zone is missing for every row. Call {@link #useZone} first. */
    public void requireReadableDates() throws SQLException {
        DateColumn dates = queries.dates();
        String problem = dates == null ? null : DateWarnings.ofEveryRow(table, dates);
        if (problem != null) {
            throw new SQLException(problem, "42804");
        }
    }

    @Override
    public List<Document> withKeys(List<UUID> keys) throws SQLException {
        return spellings.unified(
                lookups.rows(keys, queries.columns(updates.hasSingleStatement())), true);
    }

    @Override
    public Map<UUID, String> otherTablesWith(List<UUID> keys) throws SQLException {
        return lookups.otherTables(keys);
    }

    @Override
    public @Nullable Object id(String text) {
        return table.ids().apply(text);
    }

    @Override
    public Map<Object, Document> read(List<Object> ids, Freshness freshness) throws SQLException {
        List<Object> valid =
                ids.stream().filter(id -> !(id instanceof InvalidId)).distinct().toList();
        Map<Object, Document> rows = select(valid, freshness);
        List<Object> respelled =
                valid.stream()
                        .filter(id -> !rows.containsKey(id))
                        .flatMap(SqlTable::otherSpellings)
                        .toList();
        for (List<Object> batch : Batches.of(respelled)) {
            rows.putAll(select(batch, freshness));
        }
        rows.putAll(invalid);
        Map<Object, Document> found = new HashMap<>();
        for (Object id : ids) {
            Stream.concat(Stream.of(id), rows.containsKey(id) ? Stream.of() : otherSpellings(id))
                    .map(rows::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresent(row -> found.put(id, row));
        }
        return found;
    }

    /** A text column may have a UUID in capitals, or without hyphens. */
    private static Stream<Object> otherSpellings(Object id) {
        return id instanceof String text && RowKey.isUuid(text)
                ? KeyType.TEXT.spellings(UUID.fromString(text)).stream()
                        .filter(other -> !other.equals(id))
                : Stream.of();
    }

    private Map<Object, Document> select(List<Object> ids, Freshness freshness)
            throws SQLException {
        Map<Object, Document> rows = new HashMap<>();
        if (ids.isEmpty()) {
            return rows;
        }
        List<Object> padded = Batches.padded(ids);
        String columns = queries.columns(updates.hasSingleStatement());
        Database.Lock lock =
                freshness == Freshness.LOCKED ? database.clauses().skipping() : Database.Lock.NONE;
        boolean locksAlone = freshness == Freshness.LOCKED && updates.hasSingleStatement();
        String sql =
                database.locking(
                        columns + (locksAlone ? VOLATILE : ""), lock, queries.idIn(padded.size()));
        Connections.Work<List<Document>> query =
                connection -> queries.select(connection, sql, padded, 0);
        List<Document> found;
        try {
            found =
                    switch (freshness) {
                        case ANY -> database.statement(false, query);
                        case PRIMARY ->
                                database.selectOnPrimary(
                                        pin ->
                                                connection ->
                                                        queries.select(
                                                                connection, sql + pin, padded, 0));
                        case LOCKED ->
                                locksAlone
                                        ? database.statement(false, query)
                                        : database.transaction(false, query);
                    };
        } catch (SQLException e) {
            throw database.isConflict(e)
                    ? e
                    : database.classified(
                            e, database.locking(columns, database.clauses().waiting(), "1 = 0"));
        }
        for (Document row : spellings.unified(reviewed(found), true)) {
            rows.merge(
                    row.id(),
                    row,
                    (one, other) ->
                            (one.isDue() ? one : other)
                                    .withProblem(
                                            "another row has the same id; the id must be unique"));
        }
        return rows;
    }

    private List<Document> reviewed(List<Document> rows) {
        Predicate<Document> needsReview =
                row ->
                        row.isFinal()
                                && row.problem() == null
                                && (row.number() == null || Document.BLANKS.contains(row.number()));
        Iterator<Document> reviewed =
                owner.review(rows.stream().filter(needsReview).toList()).iterator();
        return rows.stream().map(row -> needsReview.test(row) ? reviewed.next() : row).toList();
    }

    @Override
    public List<Document> due(int limit) throws SQLException {
        lookups.checkColumn();
        List<Document> due = due("", List.of(), oldestFirst(), limit);
        if (due.size() < limit) {
            search.sweepIfDue(oldestFirst(), limit, due.size());
        } else if (!table.laneColumns().isEmpty()) {
            String byTurns =
                    "ROW_NUMBER() OVER (PARTITION BY %s ORDER BY %s)"
                            .formatted(String.join(", ", table.laneColumns()), oldestFirst());
            if (database.accepts(
                    "SELECT 1 FROM " + table.table() + " WHERE 1 = 0 ORDER BY " + byTurns)) {
                due = due("", List.of(), byTurns, limit);
            }
        }
        invalid =
                due.stream()
                        .filter(row -> row.id() instanceof InvalidId)
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        Document::id, row -> row, (one, other) -> one));
        return due;
    }

    @Override
    public List<Document> dueBefore(Document row, int limit) throws SQLException {
        List<String> conditions = new ArrayList<>();
        if (!requireNonNull(queries.dates()).hasInstants()) {
            conditions.add(comparedWithRow(requireNonNull(table.date()).sql(), "<"));
        }
        table.laneColumns().forEach(column -> conditions.add(comparedWithRow(column, "=")));
        List<Object> ids = Collections.nCopies(conditions.size(), row.id());
        LocalDate day = requireNonNull(row.date());
        return due(String.join("", conditions), ids, oldestFirst(), limit).stream()
                .filter(each -> each.date() != null && each.date().isBefore(day))
                .toList();
    }

    @Override
    public List<Document> blank(int limit) throws SQLException {
        String sql =
                "SELECT %s FROM %s WHERE %s AND %s AND %s"
                        .formatted(
                                queries.columns(false),
                                table.table(),
                                table.looksBlank(),
                                table.hasNumber(),
                                table.isFinal());
        return reviewed(
                        database.statement(
                                false,
                                connection -> queries.select(connection, sql, List.of(), limit)))
                .stream()
                .filter(Document::isFinal)
                .toList();
    }

    @Override
    public List<Document> numberedIfUnattached(Document row, int limit) throws SQLException {
        if (!new TableChecks(this).awaitsGuard()) {
            return List.of();
        }
        TableDescription.Column tenant = table.tenant();
        TableDescription.Column date = row.id() instanceof Number ? null : table.date();
        String sql =
                "SELECT %s FROM %s WHERE %s AND (%s)%s ORDER BY %s%s DESC LIMIT %d"
                        .formatted(
                                queries.columns(false),
                                table.table(),
                                table.hasNumber(),
                                table.scope(),
                                tenant == null ? "" : comparedWithRow(tenant.sql(), "="),
                                date == null ? "" : date.sql() + " DESC, ",
                                table.id().sql(),
                                limit);
        List<Object> ids = tenant == null ? List.of() : List.of(row.id());
        // MySQL and MariaDB may hide the guard. A switch leaves the numbered rows without keys.
        boolean mayHideGuard = database.product().matches("MySQL|MariaDB");
        try {
            return database
                    .statement(false, connection -> queries.select(connection, sql, ids, 0))
                    .stream()
                    .filter(each -> !mayHideGuard || each.key() != null)
                    .toList();
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            return List.of(); // an old row that cannot be read is no evidence
        }
    }

    /** A condition whose parameter is the id of the other row. */
    private String comparedWithRow(String column, String operator) {
        return " AND %1$s %2$s (SELECT %1$s FROM %3$s WHERE %4$s = ?)"
                .formatted(column, operator, table.table(), table.id().sql());
    }

    private String oldestFirst() {
        return (table.date() == null ? "" : table.date().sql() + ", ") + table.orderBy();
    }

    /** If the owner decides what is final, the drafts must not use up the limit. */
    private List<Document> due(String condition, List<Object> ids, String order, int limit)
            throws SQLException {
        for (int max = limit; ; max = 0) {
            List<Document> rows = search.select(condition, ids, order, max);
            List<Document> due =
                    reviewed(rows).stream().filter(Document::isFinal).limit(limit).toList();
            if (due.size() == limit || rows.size() < limit || max == 0) {
                return spellings.unified(due, false);
            }
        }
    }

    @Override
    public Map<Object, String> store(List<Change> changes) throws SQLException {
        try {
            Map<Object, String> stored = updates.store(changes);
            search.stored(stored.size());
            return stored;
        } finally {
            owner.changed(changes.stream().map(Change::after).toList());
        }
    }

    @Override
    public String updateStatement(Document row) {
        try {
            return marker.script(RepairStatement.of(this, row, updates.touching()));
        } catch (SQLException e) {
            return RepairStatement.of(this, row, ""); // the next read reports the error
        }
    }

    /** Commits the change of {@link #updateStatement}, and returns whether it changed the row. */
    public boolean repair(Document row) throws SQLException {
        String sql = RepairStatement.of(this, row, updates.touching());
        return database.transaction(
                true,
                marker.around(
                        connection -> {
                            try (Statement update = connection.createStatement()) {
                                return update.executeUpdate(sql) > 0;
                            }
                        }));
    }

    @Override
    public String createStatement(SequenceName sequence) {
        return owner.createStatement(sequence);
    }

    @Override
    public void prepare(SequenceName sequence) throws SQLException {
        String unused = updates.touching(); // no number is drawn while that column is unsuitable
        owner.prepare(sequence);
    }

    @Override
    public void requireSeries(String series) throws SQLException {
        owner.requireSeries(series);
    }
}

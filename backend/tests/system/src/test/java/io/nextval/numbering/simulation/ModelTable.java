package io.nextval.numbering.simulation;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.inferred.TableHistory;
import io.nextval.numbering.inferred.TableHistory.Origin;
import io.nextval.numbering.simulation.ModelDatabase.Row;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One instance's connection to the table of a {@link ModelDatabase}. */
final class ModelTable implements DocumentTable, TableHistory {
    private final Instance instance;
    private final ModelDatabase database;
    private final String mapping;
    private final boolean hasUuids;

    ModelTable(Instance instance, String mapping, boolean hasUuids) {
        this.instance = instance;
        this.database = instance.database;
        this.mapping = mapping;
        this.hasUuids = hasUuids;
    }

    static String legacyName(String mapping, ModelDatabase database) {
        return mapping + '@' + database.systemIdentifier;
    }

    @Override
    public String name() {
        return "invoice";
    }

    @Override
    public SequenceName sequence() {
        return StateMachineLedger.SEQUENCE;
    }

    @Override
    public Shape shape() {
        return new Shape(false, true, true, Dates.GIVEN);
    }

    @Override
    public Origin origin() throws SQLException {
        return instance.callDatabase(
                "origin",
                () ->
                        new Origin(
                                database.incarnation,
                                database.incarnation,
                                "",
                                mapping + '@' + database.incarnation,
                                legacyName(mapping, database),
                                null,
                                database.isFiltered));
    }

    @Override
    public @Nullable OtherColumn otherColumn(String name, Object id) {
        return null;
    }

    @Override
    public boolean mayHideRows() throws SQLException {
        return instance.callDatabase("mayHideRows", () -> database.isFiltered);
    }

    @Override
    public boolean isGuarded() {
        return database.isGuarded;
    }

    @Override
    public boolean hasOwnTriggers() {
        return false;
    }

    @Override
    public List<Document> withKeys(List<UUID> keys) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<UUID, String> otherTablesWith(List<UUID> keys) {
        throw new UnsupportedOperationException();
    }

    @Override
    public @Nullable Object id(String text) {
        return hasUuids ? UUID.fromString(text) : Long.valueOf(text);
    }

    private Stream<Row> visible(Map<Object, Row> rows) {
        return rows.values().stream().filter(row -> !database.hidden.contains(row.id()));
    }

    private static Document document(Row row) {
        return new Document(
                row.id(),
                null,
                null,
                row.series(),
                row.date(),
                row.number(),
                row.isFinal(),
                "",
                null);
    }

    @Override
    public Map<Object, Document> read(List<Object> ids, Freshness freshness) throws SQLException {
        return instance.callDatabase(
                "read " + freshness + " " + ids,
                () ->
                        visible(
                                        database.rowsAgo(
                                                freshness == Freshness.ANY ? database.lagNanos : 0))
                                .filter(row -> ids.contains(row.id()))
                                .filter(
                                        row ->
                                                freshness != Freshness.LOCKED
                                                        || !database.locked.contains(row.id()))
                                .collect(Collectors.toMap(Row::id, ModelTable::document)));
    }

    @Override
    public List<Document> due(int limit) throws SQLException {
        return instance.callDatabase(
                "due",
                () ->
                        visible(database.rows())
                                .filter(Row::isDue)
                                .sorted(Comparator.comparing(Row::date))
                                .map(ModelTable::document)
                                .toList());
    }

    @Override
    public List<Document> dueBefore(Document row, int limit) throws SQLException {
        return due(limit).stream()
                .filter(
                        other ->
                                other.seriesOrEmpty().equals(row.series())
                                        && requireNonNull(other.date()).isBefore(row.date()))
                .toList();
    }

    @Override
    public List<Document> numbered(@Nullable Object below, int limit) throws SQLException {
        return numbered("numbered", row -> true, below, limit);
    }

    @Override
    public List<Document> numberedLike(
            Document like, @Nullable Days days, @Nullable Object below, int limit)
            throws SQLException {
        database.scannedPages++;
        if (database.unscannable.contains(like.id())) {
            throw new SQLException("division by zero", "22012");
        }
        return numbered(
                "numberedLike " + like.id(),
                row ->
                        row.series().equals(like.series())
                                && (days == null
                                        || !(row.date().isBefore(days.first())
                                                || row.date().isAfter(days.last()))),
                below,
                limit);
    }

    private List<Document> numbered(
            String what, Predicate<Row> condition, @Nullable Object below, int limit)
            throws SQLException {
        Comparator<Object> order =
                Comparator.comparingLong(
                        id -> id instanceof UUID uuid ? uuid.getMostSignificantBits() : (Long) id);
        return instance.callDatabase(
                what,
                () ->
                        visible(database.rows())
                                .filter(condition)
                                .filter(
                                        row ->
                                                row.number() != null
                                                        && (below == null
                                                                || order.compare(row.id(), below)
                                                                        < 0))
                                .sorted(Comparator.comparing(Row::id, order).reversed())
                                .limit(limit)
                                .map(ModelTable::document)
                                .toList());
    }

    @Override
    public boolean isDeleted(Object id) throws SQLException {
        return instance.callDatabase(
                "isDeleted " + id, () -> !database.isFiltered && !database.rows().containsKey(id));
    }

    @Override
    public Map<Object, String> store(List<Change> changes, BooleanSupplier isInTime)
            throws SQLException {
        return instance.callDatabase(
                "store "
                        + changes.stream()
                                .map(change -> change.after().id() + "=" + change.after().number())
                                .toList(),
                () -> isInTime.getAsBoolean() ? update(changes) : Map.of());
    }

    private Map<Object, String> update(List<Change> changes) throws SQLException {
        Map<Object, Row> changed = new LinkedHashMap<>();
        for (Change change : changes) {
            Row row = database.rows().get(change.before().id());
            if (row != null
                    && document(row).equals(change.before())
                    && !database.hidden.contains(row.id())
                    && !database.locked.contains(row.id())) {
                if (database.refused.contains(row.document())) {
                    throw new RowRefusal(new SQLException("a check fails", "23514"));
                }
                changed.put(row.id(), row.with(change.after().number()));
            }
        }
        database.commit(rows -> rows.putAll(changed));
        return changed.values().stream()
                .collect(Collectors.toMap(Row::id, row -> requireNonNull(row.number())));
    }

    @Override
    public String updateStatement(Document numbered) {
        return "SET " + numbered.number();
    }

    @Override
    public String createStatement(SequenceName sequence) {
        return "CREATE SEQUENCE";
    }
}

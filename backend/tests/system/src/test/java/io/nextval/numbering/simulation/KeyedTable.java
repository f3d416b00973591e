package io.nextval.numbering.simulation;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.simulation.KeyedDatabase.Place;
import io.nextval.numbering.simulation.KeyedDatabase.Row;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One process's connection to a table of a {@link KeyedDatabase}.
 *
 * @param lagNanos how old the rows of a plain read are
 */
record KeyedTable(FaultyProcess process, KeyedDatabase database, String name, long lagNanos)
        implements DocumentTable {
    @Override
    public SequenceName sequence() {
        return StateMachine.SEQUENCE;
    }

    @Override
    public Shape shape() {
        return database.hasEvents
                ? new Shape(true, false, Dates.NONE, true)
                : new Shape(true, true, Dates.GIVEN, false);
    }

    @Override
    public boolean mayHideRows() {
        return !database.hidden.isEmpty();
    }

    @Override
    public Object id(String text) {
        return Long.valueOf(text);
    }

    private Stream<Row> own(Map<Place, Row> state) {
        return database.visible(state).filter(row -> row.place().table().equals(name));
    }

    @Override
    public Map<Object, Document> read(List<Object> ids, Freshness freshness) throws SQLException {
        return process.callDatabase(
                "read " + freshness + " " + ids,
                () -> {
                    if (ids.stream().anyMatch(database.unreadable::contains)) {
                        throw new RowRefusal(
                                new SQLException("the query was interrupted", "HY000"));
                    }
                    Map<Place, Row> state =
                            database.rowsAgo(freshness == Freshness.ANY ? lagNanos : 0);
                    return ids.stream()
                            .distinct()
                            .map(id -> new Place(name, (Long) id))
                            .filter(
                                    place ->
                                            state.containsKey(place)
                                                    && !database.hidden.contains(place))
                            .filter(
                                    place ->
                                            freshness != Freshness.LOCKED
                                                    || !database.locked.contains(place))
                            .collect(
                                    Collectors.toMap(
                                            Place::id,
                                            place -> requireNonNull(state.get(place)).read()));
                });
    }

    @Override
    public List<Document> due(int limit) throws SQLException {
        return process.callDatabase(
                "due",
                () ->
                        own(database.rows())
                                .filter(Row::isDue)
                                .sorted(
                                        Comparator.comparing(Row::date)
                                                .thenComparing(row -> row.place().id()))
                                .limit(database.searchLimit)
                                .map(Row::read)
                                .toList());
    }

    @Override
    public List<Document> dueBefore(Document row, int limit) {
        throw new UnsupportedOperationException("the sequence has no dates in order");
    }

    @Override
    public List<Document> withKeys(List<UUID> keys) throws SQLException {
        return process.callDatabase(
                "withKeys " + keys,
                () ->
                        own(database.rows())
                                .filter(row -> keys.contains(row.key()))
                                .map(Row::read)
                                .toList());
    }

    @Override
    public Map<UUID, String> otherTablesWith(List<UUID> keys) throws SQLException {
        return process.callDatabase(
                "otherTablesWith " + keys,
                () ->
                        database.visible(database.rows())
                                .filter(
                                        row ->
                                                !row.place().table().equals(name)
                                                        && keys.contains(row.key()))
                                .collect(
                                        Collectors.toMap(
                                                Row::key,
                                                row -> row.place().table(),
                                                (one, other) -> one)));
    }

    @Override
    public Map<Object, String> store(List<Change> changes) throws SQLException {
        return process.callDatabase(
                "store "
                        + changes.stream()
                                .map(each -> each.after().id() + "=" + each.after().number())
                                .toList(),
                () -> update(changes));
    }

    private Map<Object, String> update(List<Change> changes) throws SQLException {
        List<Row> changed = new ArrayList<>();
        for (Change change : changes) {
            Place place = new Place(name, (Long) change.before().id());
            Row row = database.rows().get(place);
            if (row != null
                    && row.read().equals(change.before())
                    && !database.hidden.contains(place)
                    && !database.locked.contains(place)) {
                if (database.refused.contains(row.document())) {
                    throw new RowRefusal(new SQLException("a check fails", "23514"));
                }
                changed.add(row.with(change.after().number()));
            }
        }
        database.commit(changed);
        return changed.stream()
                .collect(
                        Collectors.toMap(
                                row -> row.place().id(), row -> requireNonNull(row.number())));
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

package io.nextval.numbering.simulation;

import io.nextval.numbering.Document;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** A database with two tables of documents that have keys, and its earlier states. */
final class KeyedDatabase {
    static final List<String> TABLES = List.of("invoice", "credit");

    /**
     * A committed row. Both tables use the same ids.
     *
     * @param document tells it from a clone, which has the same key
     */
    record Row(
            Place place,
            UUID key,
            int document,
            String series,
            LocalDate date,
            boolean isFinal,
            @Nullable String number) {
        Row with(@Nullable String value) {
            return new Row(place, key, document, series, date, isFinal, value);
        }

        Row withKey(UUID other) {
            return new Row(place, other, document, series, date, isFinal, number);
        }

        Row finalAs(String inSeries, LocalDate day) {
            return new Row(place, key, document, inSeries, day, true, number);
        }

        boolean isDue() {
            return isFinal && number == null;
        }

        /** A row with an empty series is an event, which shows neither a series nor a date. */
        Document read() {
            if (series.isEmpty()) {
                return new Document(place.id, key, null, null, null, number, isFinal, "", null);
            }
            return new Document(place.id, key, null, series, date, number, isFinal, "", null);
        }
    }

    record Place(String table, long id) {}

    final String label;

    /** Whether its tables have no series, dates and drafts. */
    boolean hasEvents;

    /** Cuts the result of a search, as the numbering's own limit does in a larger table. */
    int searchLimit = Integer.MAX_VALUE;

    final Set<Place> hidden = new HashSet<>();

    /** A search lists the rows with these ids, but reading them by id fails. */
    final Set<Object> unreadable = new HashSet<>();

    final Set<Place> locked = new HashSet<>();

    /** The documents whose updates a constraint refuses. */
    final Set<Integer> refused = new HashSet<>();

    /** When each row last changed, or lost an obstacle. */
    final Map<Place, Long> dueSince = new HashMap<>();

    private final VirtualTime time;
    private final TreeMap<Long, Map<Place, Row>> history =
            new TreeMap<>(Map.of(Long.MIN_VALUE, Map.of()));
    private final Map<String, Long> lastIds = new HashMap<>();

    KeyedDatabase(VirtualTime time, String label) {
        this.time = time;
        this.label = label;
    }

    Map<Place, Row> rows() {
        return history.lastEntry().getValue();
    }

    Map<Place, Row> rowsAgo(long nanos) {
        return history.floorEntry(time.now() - nanos).getValue();
    }

    Stream<Row> visible(Map<Place, Row> state) {
        return state.values().stream().filter(row -> !hidden.contains(row.place));
    }

    Place nextPlace(String table) {
        return new Place(table, lastIds.merge(table, 1L, Long::sum));
    }

    /** Takes the next id for an event, which is not committed yet. */
    Row newEvent(UUID key) {
        Place place = nextPlace(TABLES.get(0));
        return new Row(place, key, (int) place.id, "", LocalDate.EPOCH, true, null);
    }

    void commit(Collection<Row> changed) {
        Map<Place, Row> after = new LinkedHashMap<>(rows());
        for (Row row : changed) {
            after.put(row.place, row);
            dueSince.put(row.place, time.now());
        }
        history.put(time.now(), after);
    }

    void delete(Place place) {
        Map<Place, Row> after = new LinkedHashMap<>(rows());
        after.remove(place);
        history.put(time.now(), after);
    }

    /** Takes a state of this or another database. The ids after its last ones are used again. */
    void restore(Map<Place, Row> state) {
        history.clear();
        history.put(Long.MIN_VALUE, state);
        lastIds.clear();
        for (Place place : state.keySet()) {
            lastIds.merge(place.table, place.id, Math::max);
            dueSince.put(place, time.now());
        }
    }
}

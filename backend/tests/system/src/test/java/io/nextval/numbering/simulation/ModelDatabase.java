package io.nextval.numbering.simulation;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A database with one table of documents, and the states that its replica may still have. */
final class ModelDatabase {
    /**
     * A committed row.
     *
     * @param document tells it from another document that has had its id
     */
    record Row(
            Object id,
            int document,
            String series,
            LocalDate date,
            boolean isFinal,
            @Nullable String number) {
        Row with(@Nullable String value) {
            return new Row(id, document, series, date, isFinal, value);
        }

        boolean isDue() {
            return isFinal && number == null;
        }
    }

    final String label;

    /** PostgreSQL's system identifier, which copies and twins share. */
    String systemIdentifier;

    /** Differs between servers, and between two starts of one. */
    String incarnation;

    long lagNanos;
    boolean isFiltered;
    boolean isGuarded;
    final Set<Object> hidden = new HashSet<>();
    final Set<Object> locked = new HashSet<>();

    /** The documents whose updates a constraint refuses. */
    final Set<Integer> refused = new HashSet<>();

    /** The ids of the rows for which a scan of summarized numbers fails. */
    final Set<Object> unscannable = new HashSet<>();

    int scannedPages;

    /** When each row last became due, or lost an obstacle. */
    final Map<Object, Long> dueSince = new HashMap<>();

    private final VirtualTime time;
    private final TreeMap<Long, Map<Object, Row>> history =
            new TreeMap<>(Map.of(Long.MIN_VALUE, Map.of()));
    private long lastId;

    ModelDatabase(VirtualTime time, String label, String systemIdentifier) {
        this.time = time;
        this.label = label;
        this.systemIdentifier = systemIdentifier;
        this.incarnation = label;
    }

    Map<Object, Row> rows() {
        return history.lastEntry().getValue();
    }

    Map<Object, Row> rowsAgo(long nanos) {
        return history.floorEntry(time.now() - nanos).getValue();
    }

    long nextId() {
        return ++lastId;
    }

    void commit(Consumer<Map<Object, Row>> change) {
        Map<Object, Row> before = rows();
        Map<Object, Row> after = new LinkedHashMap<>(before);
        change.accept(after);
        after.forEach(
                (id, row) -> {
                    if (!row.equals(before.get(id))) {
                        dueSince.put(id, time.now());
                    }
                });
        history.put(time.now(), after);
    }

    /** Takes a state of this or another database, with the position of its generator of ids. */
    void restore(Map<Object, Row> state) {
        commit(
                rows -> {
                    rows.clear();
                    rows.putAll(state);
                });
        history.headMap(time.now()).replaceAll((nanos, old) -> state);
        lastId =
                state.keySet().stream()
                        .mapToLong(id -> id instanceof Long serial ? serial : 0)
                        .max()
                        .orElse(0);
        restart();
    }

    void restart() {
        incarnation = label + time.now();
    }
}

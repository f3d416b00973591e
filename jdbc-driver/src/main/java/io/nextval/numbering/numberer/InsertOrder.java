package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.SqlStates;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets the rows of a log draw only in the order of a search. Used by one thread at a time, except
 * for {@link #listed}.
 *
 * <p><b>Why no row overtakes one that precedes it.</b> A search reads one snapshot. If that has a
 * row, it has all that were committed before the row was inserted, and all of its transaction. Each
 * of them has a number, or is listed earlier, even if the limit cuts the list. A row draws only if
 * every earlier row of the list has drawn, or draws before it in the same request, or cannot draw
 * at all. A key keeps its first number, so it does not matter which instance draws it, or whether
 * it is stored. A draw without an answer counts as not made, and is repeated.
 *
 * <p>The argument does not depend on {@link Turns}, which only proposes the rows of a pass.
 */
final class InsertOrder {
    /** A row as a search has listed it. After a failover, its id may belong to another. */
    private record Place(Object id, @Nullable UUID key) {
        static Place of(Document row) {
            return new Place(row.id(), row.key());
        }
    }

    private final Numberer.Parts parts;
    private final AtomicReference<@Nullable List<Document>> newList = new AtomicReference<>();

    /** The listed rows that have yet to draw, in their order. */
    private Map<Place, Document> ahead = new LinkedHashMap<>();

    /** The listed rows that have drawn, or that could not. They hold up no other. */
    private Set<Place> passed = new HashSet<>();

    /** The rows of the current pass that were not in turn. */
    private final Map<Place, Document> early = new LinkedHashMap<>();

    /** The row whose draw the cluster has refused when it was the first ahead. */
    private @Nullable Place refused;

    InsertOrder(Numberer.Parts parts) {
        this.parts = parts;
    }

    /**
     * In such a table, a locked row draws too. The rows of several tenants have no common order.
     */
    static boolean appliesTo(DocumentTable table) {
        return table.shape().keepsOrder() && !table.sequence().hasTenant();
    }

    /** Takes the result of a search, before the backlog does. Thread-safe. */
    void listed(List<Document> due) {
        if (appliesTo(parts.table())) {
            newList.set(due);
        }
    }

    /**
     * Changes to the latest list. Call it before a pass reads its rows, because only a read that is
     * younger than the list shows that a listed row is gone.
     */
    void refresh() {
        List<Document> due = newList.getAndSet(null);
        if (due != null) {
            Set<Place> before = passed;
            ahead = new LinkedHashMap<>();
            passed = new HashSet<>();
            for (Document row : due) {
                Place place = Place.of(row);
                if (before.contains(place)) {
                    passed.add(place);
                } else {
                    ahead.put(place, row);
                }
            }
        }
    }

    /**
     * Returns the rows that may draw now, in the order in which they must.
     *
     * @param ids all that the pass has read
     * @param found what it has read for them
     * @param due those of them that can draw
     * @throws SQLException if no row may draw, because the first could not be read
     */
    List<Document> inTurn(List<Object> ids, Map<Object, Document> found, List<Document> due)
            throws SQLException {
        List<Document> inTurn = new ArrayList<>();
        for (Document row : due) {
            if (passed.contains(Place.of(row))) {
                inTurn.add(row);
            } else {
                early.put(Place.of(row), row);
            }
        }
        Set<Object> read = new HashSet<>(ids);
        for (Iterator<Place> places = ahead.keySet().iterator(); places.hasNext(); ) {
            Place place = places.next();
            String readError = readError(place, found.get(place.id));
            if (readError != null && inTurn.isEmpty()) {
                throw new SQLException(
                        "row %s keeps its place before all later rows, but %s"
                                .formatted(place.id, readError),
                        "22000");
            } else if (readError != null || !read.contains(place.id)) {
                break;
            }
            Document row = early.remove(place);
            if (row != null) {
                inTurn.add(row);
            } else {
                places.remove();
                passed.add(place);
            }
        }
        return inTurn;
    }

    /**
     * A read that has failed before it got the listed key does not show that the row cannot draw.
     */
    private static @Nullable String readError(Place place, @Nullable Document row) {
        return row != null && row.key() == null && place.key != null ? row.problem() : null;
    }

    private @Nullable Place first() {
        return ahead.isEmpty() ? null : ahead.keySet().iterator().next();
    }

    /**
     * Takes the answers for rows that were in turn. Their draws differ only in their keys, so a
     * refusal of one with a key, as by an exhausted sequence, is no fault of that row. It keeps its
     * place, and the later rows share its refusal.
     */
    void answered(List<Document> rows, Map<Document, SQLException> refusals, ReadStart start) {
        for (Document row : rows) {
            Place place = Place.of(row);
            SQLException cause = row.key() == null ? null : refusals.get(row);
            if (cause == null && ahead.remove(place) != null) {
                passed.add(place);
            } else if (cause != null && !SqlStates.isFull(cause) && place.equals(first())) {
                refused = place;
                early.keySet().forEach(later -> parts.rows().refuse(later.id, cause, start));
                early.clear();
            }
        }
    }

    /**
     * Gives the rows that were too early their turn, after those that they wait for. Call it after
     * each pass.
     *
     * @param reported the ids that a search must list if none has yet
     * @return whether such a search is needed
     */
    boolean requeue(List<Object> reported) {
        if (early.isEmpty()) {
            return false;
        }
        refresh();
        if (early.keySet().stream().anyMatch(ahead::containsKey)) {
            List<Document> rows = new ArrayList<>(ahead.values());
            if (Place.of(rows.get(0)).equals(refused)) { // one draw shows whether that has ended
                rows.subList(1, rows.size()).removeIf(row -> !early.containsKey(Place.of(row)));
            }
            parts.backlog().putFirst(parts.laneOf(rows.get(0)), rows);
        }
        Set<Object> ids = new HashSet<>(reported);
        boolean needsSearch =
                early.keySet().stream()
                        .anyMatch(place -> ids.contains(place.id) && !ahead.containsKey(place));
        early.clear();
        return needsSearch;
    }
}

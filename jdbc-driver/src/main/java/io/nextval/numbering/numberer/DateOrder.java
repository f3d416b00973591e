package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.Document;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.numberer.Turns.Lane;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps the rows of one table from shutting out others, in a sequence WITH DATES IN ORDER. Before a
 * counter's date moves forward, the due rows with earlier dates get their turn: those of this
 * table, and those of the other tables that this JVM numbers from the sequence. Used by one thread
 * at a time.
 */
final class DateOrder {
    static final Comparator<Document> BY_DATE =
            Comparator.comparing(row -> requireNonNullElse(row.date(), LocalDate.MAX));

    private static final int LANES_MAX = 100_000;

    private final Numberer.Parts parts;
    private final Stores stores;
    private final Supplier<Collection<Numberer>> all;

    /** For each lane, the date before which no row of this table is due. */
    private final Map<Lane, LocalDate> completeBefore = new HashMap<>();

    private final Map<Lane, Others> others = new HashMap<>();

    /**
     * What the other tables had due in a lane.
     *
     * @param earliest the date before which they had no due row
     * @param count of their rows that this table has yielded to
     * @param sinceNanos when the date or the count last changed
     */
    private record Others(LocalDate earliest, int count, long sinceNanos) {}

    /**
     * @param all the numberers that may share the sequence, perhaps with this table's
     */
    DateOrder(Numberer.Parts parts, Stores stores, Supplier<Collection<Numberer>> all) {
        this.parts = parts;
        this.stores = stores;
        this.all = all;
    }

    /** Takes rows in the order of their dates, and returns those that may draw now. */
    List<Document> withoutOvertakers(Sequence sequence, List<Document> documents)
            throws SQLException {
        if (completeBefore.size() >= LANES_MAX) {
            completeBefore.clear();
            others.clear();
        }
        Set<Document> deferred = new HashSet<>();
        Set<Object> ids = documents.stream().map(Document::id).collect(Collectors.toSet());
        Map<Numberer, List<Document>> dueElsewhere = new HashMap<>();
        for (Map.Entry<Lane, List<Document>> each : parts.byLane(documents).entrySet()) {
            List<Document> rows = each.getValue();
            deferred.addAll(
                    yieldsToOwnRows(each.getKey(), rows, ids)
                            ? rows
                            : yieldingToOtherTables(sequence, each.getKey(), rows, dueElsewhere));
        }
        return documents.stream().filter(row -> !deferred.contains(row)).toList();
    }

    private static boolean movesForward(Document row, @Nullable LocalDate known) {
        return row.date() != null && (known == null || row.date().isAfter(known));
    }

    private boolean yieldsToOwnRows(Lane lane, List<Document> rows, Set<Object> inPass)
            throws SQLException {
        Document last = rows.get(rows.size() - 1);
        if (!movesForward(last, completeBefore.get(lane))) {
            return false;
        }
        Set<Object> drawn = stores.ids();
        List<Document> older = new ArrayList<>(parts.table().dueBefore(last, Backlog.SIZE_MAX));
        completeBefore.put(lane, last.date());
        older.removeIf(row -> inPass.contains(row.id()) || drawn.contains(row.id()));
        if (older.isEmpty()) {
            return false;
        }
        older.addAll(rows);
        older.sort(BY_DATE);
        parts.backlog().putFirst(lane, older);
        return true;
    }

    /**
     * A row yields only while the other tables make progress, because their numbering may be stuck.
     */
    private List<Document> yieldingToOtherTables(
            Sequence sequence, Lane lane, List<Document> rows, Map<Numberer, List<Document>> due) {
        Document last = rows.get(rows.size() - 1);
        Others before = others.get(lane);
        if (!movesForward(last, before == null ? null : before.earliest)) {
            return List.of();
        }
        LocalDate earliest = requireNonNull(last.date());
        int count = 0;
        for (Numberer other : all.get()) {
            if (!other.parts.equals(parts) && other.parts.sequences().drawsFrom(sequence.name())) {
                for (Document row : due.computeIfAbsent(other, DateOrder::dueRows)) {
                    if (row.date() != null
                            && row.date().isBefore(requireNonNull(last.date()))
                            && row.seriesOrEmpty().equals(lane.series())
                            && !other.parts.backlog().isTroubled(row.id())) {
                        earliest = row.date().isBefore(earliest) ? row.date() : earliest;
                        count++;
                        other.hasten(row.id());
                    }
                }
            }
        }
        long now = parts.clock().nanoTime();
        boolean isStuck =
                before != null && before.earliest.equals(earliest) && before.count == count;
        Others found =
                new Others(earliest, count, before != null && isStuck ? before.sinceNanos : now);
        others.put(lane, found);
        List<Document> later =
                rows.stream().filter(row -> movesForward(row, found.earliest)).toList();
        if (later.isEmpty() || now - found.sinceNanos > Draw.YOUNG_NANOS) {
            return List.of();
        }
        parts.backlog().pause(lane, later, now - found.sinceNanos);
        return later;
    }

    /** The other table's numbering reports its own failures. */
    private static List<Document> dueRows(Numberer other) {
        try {
            return other.isFailing() ? List.of() : other.parts.table().due(Backlog.SIZE_MAX);
        } catch (SQLException e) {
            return List.of();
        }
    }
}

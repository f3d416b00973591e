package io.nextval.numbering.inferred;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.Log;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.numberer.Draw;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.logging.Level;

/**
 * The numbers that this instance has drawn and failed to store, until the next turn of their rows.
 * It is the only place that voids. Used by one thread at a time.
 *
 * <p>No other instance stores a number while it is young. So if this instance has drawn the number
 * within half that time and has certainly not stored it, no document has it or will get it. Any
 * other number may be on a document that the database has lost or hides, and stays open.
 */
final class UnstoredDraws {
    private static final long VOID_NANOS_MAX = Draw.YOUNG_NANOS / 2;

    private final Sources sources;
    private final DocumentTable table;
    private final Ledger ledger;
    private final Scheduler clock;
    private final Log log;
    private final Map<Object, Unstored> byId = new HashMap<>();

    /**
     * @param drawnNanos from before the draw
     * @param mayBeStored false only if no document can have had the number
     */
    record Unstored(Draw draw, long drawnNanos, boolean mayBeStored) {}

    /** What has become of a row since its draw. */
    sealed interface Outcome {}

    /** The row cannot be locked now. */
    record Locked() implements Outcome {}

    /** The row has the number after all. */
    record Stored(Draw draw, Document row) implements Outcome {}

    /** Another instance has given the row a number of another key. */
    record Overtaken(Document row) implements Outcome {}

    UnstoredDraws(Sources sources, Scheduler clock, Log log) {
        this.sources = sources;
        this.table = sources.table();
        this.ledger = sources.ledger();
        this.clock = clock;
        this.log = log;
    }

    @Nullable Unstored of(Object id) {
        return byId.get(id);
    }

    /** Call it before each attempt to store, whose outcome may stay unknown. */
    @Nullable Unstored attempt(Draw draw, long passNanos) {
        Unstored earlier = byId.get(draw.row().id());
        Unstored before =
                draw.source() == Draw.Source.NEW
                        ? new Unstored(draw, passNanos, false)
                        : earlier != null && earlier.draw.number().equals(draw.number())
                                ? earlier
                                : null;
        byId.put(
                draw.row().id(),
                new Unstored(draw, before == null ? passNanos : before.drawnNanos, true));
        return before;
    }

    /** The attempt has certainly stored nothing. Takes what {@link #attempt} has returned. */
    void failed(@Nullable Unstored before) {
        if (before != null) {
            byId.put(before.draw.row().id(), before);
        }
    }

    void forget(Object id) {
        byId.remove(id);
    }

    void retain(Predicate<Object> ids) {
        byId.keySet().removeIf(ids.negate());
    }

    /** Reads the rows of unstored numbers, and voids the numbers that they can no longer get. */
    Map<Object, Outcome> review(List<Object> batch) throws SQLException {
        List<Object> ids = batch.stream().filter(byId::containsKey).toList();
        Map<Object, Outcome> outcomes = new LinkedHashMap<>();
        if (ids.isEmpty()) {
            return outcomes;
        }
        Map<Object, Document> locked;
        Map<Object, Document> present;
        try {
            locked = table.read(ids, Freshness.LOCKED);
            present = locked.size() == ids.size() ? locked : table.read(ids, Freshness.PRIMARY);
        } catch (DocumentTable.RowRefusal e) {
            ids.forEach(byId::remove); // the pass finds the row at fault
            return outcomes;
        }
        for (Object id : ids) {
            Unstored unstored = requireNonNull(byId.get(id));
            Document row = locked.get(id);
            Outcome outcome =
                    row != null
                            ? compare(unstored, row)
                            : present.containsKey(id) ? new Locked() : absent(unstored);
            if (outcome != null) {
                outcomes.put(id, outcome);
            }
        }
        return outcomes;
    }

    private @Nullable Outcome absent(Unstored unstored) throws SQLException {
        Object id = unstored.draw.row().id();
        if (mayVoid(unstored) && sources.history().isDeleted(id)) {
            voidIfYoung(unstored, "the document was deleted");
        }
        byId.remove(id);
        return null;
    }

    private @Nullable Outcome compare(Unstored unstored, Document row) throws SQLException {
        Draw draw = unstored.draw;
        Document drawn = draw.row();
        if (row.has(draw.value(), draw.number().series())) {
            byId.remove(row.id());
            return new Stored(draw, row);
        } else if (row.number() != null) {
            voidIfYoung(unstored, "the document has another number");
            return new Overtaken(row);
        } else if (!Objects.equals(row.series(), drawn.series())
                || !Objects.equals(row.tenant(), drawn.tenant())) {
            voidIfYoung(unstored, "the document's series was changed");
        } else if (row.date() != null && !row.date().equals(draw.date())) {
            voidIfYoung(unstored, "the document's date was changed");
        }
        return null;
    }

    private boolean mayVoid(Unstored unstored) {
        return !unstored.mayBeStored && clock.nanoTime() - unstored.drawnNanos < VOID_NANOS_MAX;
    }

    private void voidIfYoung(Unstored unstored, String reason) throws SQLException {
        Draw draw = unstored.draw;
        byId.remove(draw.row().id());
        if (mayVoid(unstored) && ledger.end(List.of(draw.number()), reason) > 0) {
            log.write(
                    Level.WARNING,
                    "voided the number %s of %s %s, because %s"
                            .formatted(draw.value(), table.name(), draw.row().id(), reason));
        }
    }
}

package io.nextval.numbering;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.Ledger.Sequence;
import io.nextval.numbering.TableNames.Names;
import io.nextval.numbering.Turns.Batch;
import io.nextval.numbering.Turns.Lane;
import io.nextval.numbering.UnstoredDraws.Outcome;
import io.nextval.numbering.UnstoredDraws.Unstored;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives a batch of committed rows their numbers: one read, one draw and one update. Used by one
 * thread at a time.
 *
 * <p><b>Why there is no gap and no duplicate.</b> A number is drawn only for a row that was read as
 * committed, with a key that names the row. So every instance gets the same number for it, before
 * and after any crash, and the row stays due until one has stored it. The update requires the
 * series and date of the draw. A number of a new key is on no document yet. For any other, {@link
 * KnownKeys} decides, and {@link SummarizedKeys} for a key that may only seem new.
 */
final class NumberingPass {
    private static final int LANES_MAX = 100_000;

    private final Numberer.Parts parts;
    private final DocumentTable table;
    private final Backlog backlog;
    private final DueRows rows;
    private final TableIdentity identity;
    private final UnstoredDraws unstored;
    private final RangeScans scans;
    private final SummarizedKeys summarizedKeys;
    private final KnownKeys knownKeys;

    /** For each lane with dates in order, the date before which no row is due. */
    private final Map<Lane, LocalDate> completeBefore = new HashMap<>();

    /** The lanes whose last draw failed. */
    private final Set<Lane> stopped = new HashSet<>();

    private int rowsMax = Batches.ROWS_MAX;

    // Of the current pass.
    private long stamp;
    private long passNanos;

    NumberingPass(Numberer.Parts parts) {
        this.parts = parts;
        this.table = parts.table();
        this.backlog = parts.backlog();
        this.rows = parts.rows();
        this.identity = parts.identity();
        this.unstored = new UnstoredDraws(table, parts.ledger(), parts.clock(), parts.log());
        this.scans = new RangeScans(table, parts.ledger(), backlog, parts.clock());
        this.summarizedKeys = new SummarizedKeys(table, parts.ledger(), backlog, scans);
        this.knownKeys =
                new KnownKeys(table, parts.ledger(), parts.clock(), unstored, summarizedKeys);
    }

    /** How many rows the next pass may take. */
    int rowsMax() {
        // Until a row shows the table's name, a mistake about it can cost only one number.
        return identity.isProven() ? rowsMax : 1;
    }

    /** Drops what it remembers of rows that no longer wait. */
    void tidy() {
        unstored.retain(backlog::contains);
        knownKeys.retain(backlog::contains);
        scans.tidy();
        if (backlog.size() == backlog.troubledCount()) { // another instance has drawn for them
            stopped.clear();
            parts.outages().succeeded(fullAction());
        }
    }

    /** Reports each outcome to the backlog. */
    void number(Batch batch) throws SQLException {
        stamp = backlog.stamp();
        passNanos = parts.clock().nanoTime();
        scans.beginPass();
        List<Object> ids = withoutLocked(batch.all());
        if (ids.isEmpty()) {
            return;
        }
        Document witness = identity.witness();
        Map<Object, Document> found = rows.read(ids, witness);
        identity.check(witness == null ? null : found.get(witness.id()));
        Set<Object> listed = Set.copyOf(batch.listed());
        Map<SequenceName, List<Document>> bySequence = new LinkedHashMap<>();
        List<Document> due = rows.stillDue(ids, found, stamp);
        due.sort(Comparator.comparing(row -> requireNonNullElse(row.date(), LocalDate.MAX)));
        for (Document row : due) {
            Lane lane = parts.laneOf(row);
            if (listed.contains(row.id())
                    || unstored.of(row.id()) != null
                    || !backlog.turns(turns -> turns.queueBehind(lane, row.id()))) {
                bySequence.computeIfAbsent(lane.sequence(), first -> new ArrayList<>()).add(row);
            }
        }
        List<Draw> draws = new ArrayList<>();
        for (Map.Entry<SequenceName, List<Document>> each : bySequence.entrySet()) {
            try {
                draws.addAll(draw(each.getKey(), each.getValue(), listed));
            } catch (SQLException e) {
                failedForTenant(each.getValue(), e);
            }
        }
        adaptRowsMax(ids.size());
        store(draws);
    }

    /**
     * A pass that is not {@link #isInTime} stores nothing. Rows of many series can each need
     * lookups, so on a slow cluster the same rows would be too late at every attempt.
     */
    private void adaptRowsMax(int taken) {
        long nanos = parts.clock().nanoTime() - passNanos;
        long limit = KnownKeys.YOUNG_NANOS;
        long next =
                nanos >= limit
                        ? taken * (limit / 4) / nanos
                        : nanos < limit / 2 ? 2L * rowsMax : rowsMax + 1;
        rowsMax = (int) Math.max(1, Math.min(Batches.ROWS_MAX, next));
    }

    /** Takes care of the rows whose numbers an earlier pass has drawn. */
    private List<Object> withoutLocked(List<Object> ids) throws SQLException {
        Map<Object, Outcome> outcomes = unstored.review(ids);
        outcomes.forEach(
                (id, outcome) -> {
                    if (outcome instanceof UnstoredDraws.Stored stored) {
                        stored(stored.draw(), stored.row());
                    } else if (outcome instanceof UnstoredDraws.Overtaken overtaken) {
                        identity.overtakenOn(overtaken.row());
                        backlog.numbered(overtaken.row(), stamp);
                    } else {
                        postponeLocked(id);
                    }
                });
        return ids.stream().filter(id -> !outcomes.containsKey(id)).toList();
    }

    private void postponeLocked(Object id) {
        if (backlog.waitedNanos(id) > parts.patienceNanos()) {
            rows.delayed(
                    id,
                    "the row cannot be updated. A transaction locks it, or a policy or a trigger prevents the UPDATE");
        }
        backlog.postpone(id);
    }

    /** The failure of one tenant's sequence must not stop the other tenants. */
    private void failedForTenant(List<Document> documents, SQLException e) throws SQLException {
        if (!table.sequence().hasTenant() || SqlStates.of(e).startsWith("28")) {
            throw e;
        } else if (SqlStates.isOfSequence(e) || SqlStates.isRefusal(e)) {
            documents.forEach(row -> rows.refuse(row.id(), e, stamp));
        } else {
            park(documents, e);
        }
    }

    private List<Draw> draw(SequenceName name, List<Document> documents, Set<Object> listed)
            throws SQLException {
        Sequence sequence = parts.sequences().forDrawing(name);
        List<Document> inTurn = sequence.datesInOrder() ? withoutOvertakers(documents) : documents;
        if (inTurn.isEmpty()) {
            return List.of();
        }
        Names names = identity.forDrawing(sequence.name(), inTurn);
        Drawing drawing =
                new Drawing(
                        table,
                        parts.ledger(),
                        knownKeys,
                        summarizedKeys,
                        sequence,
                        names,
                        passNanos);
        drawing.run(inTurn, listed);
        drawing.withdrawn.forEach(draw -> unstored.failed(unstored.attempt(draw, passNanos)));
        drawing.waiting.forEach(row -> backlog.postpone(row.id()));
        resumeAfter(drawing.draws);
        refuse(drawing.refused);
        if (!drawing.held.isEmpty()) {
            hold(drawing.held, sequence, names);
        }
        return drawing.draws;
    }

    /** Once a parked lane gets a new number, the outage may be over for all. */
    private void resumeAfter(List<Draw> draws) {
        if (!stopped.isEmpty()
                && draws.stream()
                        .anyMatch(
                                draw ->
                                        draw.source() == Draw.Source.NEW
                                                && stopped.contains(parts.laneOf(draw.row())))) {
            stopped.clear();
            backlog.resumeLanes();
            parts.outages().succeeded(fullAction());
        }
    }

    /** Before a counter's date moves forward, the due rows with earlier dates get their turn. */
    private List<Document> withoutOvertakers(List<Document> documents) throws SQLException {
        Set<Document> deferred = new HashSet<>();
        Set<Object> ids = documents.stream().map(Document::id).collect(Collectors.toSet());
        for (Map.Entry<Lane, List<Document>> lane : byLane(documents).entrySet()) {
            Document last = lane.getValue().get(lane.getValue().size() - 1);
            LocalDate known = completeBefore.get(lane.getKey());
            if (last.date() == null || (known != null && !last.date().isAfter(known))) {
                continue;
            }
            List<Document> older = new ArrayList<>(table.dueBefore(last, Backlog.SIZE_MAX));
            if (completeBefore.size() >= LANES_MAX) {
                completeBefore.clear();
            }
            completeBefore.put(lane.getKey(), last.date());
            older.removeIf(row -> ids.contains(row.id()));
            if (!older.isEmpty()) {
                older.addAll(lane.getValue());
                older.sort(
                        Comparator.comparing(row -> requireNonNullElse(row.date(), LocalDate.MAX)));
                backlog.putFirst(lane.getKey(), older);
                deferred.addAll(lane.getValue());
            }
        }
        return documents.stream().filter(row -> !deferred.contains(row)).toList();
    }

    private Map<Lane, List<Document>> byLane(List<Document> documents) {
        return documents.stream()
                .collect(
                        Collectors.groupingBy(
                                parts::laneOf, LinkedHashMap::new, Collectors.toList()));
    }

    /** A full quota is an outage, and no fault of a row. */
    private void refuse(Map<Document, SQLException> refused) {
        List<Document> full =
                refused.keySet().stream()
                        .filter(row -> SqlStates.isFull(requireNonNull(refused.get(row))))
                        .toList();
        if (!full.isEmpty()) {
            park(full, requireNonNull(refused.get(full.get(0))));
        }
        refused.forEach(
                (row, refusal) -> {
                    if (!SqlStates.isFull(refusal)) {
                        rows.refuse(row.id(), refusal, stamp);
                    }
                });
    }

    private void park(List<Document> documents, SQLException cause) {
        byLane(documents).forEach(backlog::park);
        documents.forEach(row -> stopped.add(parts.laneOf(row)));
        parts.outages().failed(fullAction(), cause);
    }

    private String fullAction() {
        return "draw for some series of " + table.name() + ", whose documents wait in their order";
    }

    /** Holds only rows that the primary shows unchanged, after their accounts were read. */
    private void hold(Map<Document, KnownKeys.Hold> held, Sequence sequence, Names names)
            throws SQLException {
        List<Document> documents = List.copyOf(held.keySet());
        if (!names.isProven()) {
            identity.expire(); // the numbers may show that the name belongs to another table
            if (!identity.forDrawing(sequence.name(), documents)
                    .current()
                    .equals(names.current())) {
                documents.forEach(row -> knownKeys.forget(row.id()));
                documents.forEach(row -> backlog.postpone(row.id()));
                return;
            }
        }
        Map<Object, Document> now =
                table.read(documents.stream().map(Document::id).toList(), Freshness.LOCKED);
        held.forEach(
                (row, hold) -> {
                    if (row.equals(now.get(row.id()))) {
                        rows.hold(row.id(), hold.reason(), stamp);
                        table.held(row, hold.reason(), hold.earlier(), hold.release());
                    } else {
                        postponeLocked(row.id());
                    }
                });
    }

    private void store(List<Draw> draws) throws SQLException {
        if (draws.isEmpty()) {
            return;
        }
        List<@Nullable Unstored> before = new ArrayList<>();
        draws.forEach(draw -> before.add(unstored.attempt(draw, passNanos)));
        Map<Object, String> stored;
        try {
            stored = table.store(draws.stream().map(Draw::change).toList(), this::isInTime);
        } catch (DocumentTable.RowRefusal e) {
            before.forEach(unstored::failed);
            if (draws.size() == 1) {
                refuseNumber(draws.get(0), e);
            } else {
                store(draws.subList(0, draws.size() / 2));
                store(draws.subList(draws.size() / 2, draws.size()));
            }
            return;
        }
        for (int i = 0; i < draws.size(); i++) {
            Draw draw = draws.get(i);
            String number = stored.get(draw.row().id());
            if (draw.value().stripTrailing().equals(number)) {
                unstored.forget(draw.row().id());
                stored(draw, draw.change().after());
            } else {
                if (number == null) {
                    unstored.failed(before.get(i));
                }
                postponeLocked(draw.row().id());
            }
        }
    }

    /** After a long wait, as for a failover, another instance may have used the numbers. */
    private boolean isInTime() {
        return parts.clock().nanoTime() - passNanos < KnownKeys.YOUNG_NANOS;
    }

    private void refuseNumber(Draw draw, SQLException e) {
        NumberRef number = draw.number();
        rows.refuse(
                draw.row().id(),
                new SQLException(
                        "the database refuses the number %s: %s. The number stays open for this row. If another row has it, advance the counter past the table's numbers, and then run in Nextval: %s"
                                .formatted(
                                        draw.value(),
                                        e.getMessage(),
                                        number.voidStatement("another row has it")),
                        SqlStates.of(e).isEmpty() ? "27000" : SqlStates.of(e),
                        e),
                stamp);
    }

    private void stored(Draw draw, Document row) {
        if (draw.source() == Draw.Source.RESTORED) {
            rows.warn(row.id(), "had lost its number " + draw.value() + ", and has it again");
        } else if (draw.source() == Draw.Source.RESUMED && !RowKey.isUuid(row.id())) {
            rows.warn(
                    row.id(),
                    "gets "
                            + draw.value()
                            + ", whose numbering was interrupted. If the database has lost rows since, check that no other document had this id");
        }
        knownKeys.forget(row.id());
        identity.stored(row);
        parts.announcer().stored(row, draw.number(), draw.source() == Draw.Source.RESTORED);
        backlog.numbered(row, stamp);
    }
}

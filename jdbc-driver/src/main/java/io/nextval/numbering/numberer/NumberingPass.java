package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.Hold;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.numberer.Turns.Batch;
import io.nextval.numbering.numberer.Turns.Lane;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives a batch of committed rows their numbers: one read, one draw and one update. Used by one
 * thread at a time.
 *
 * <p><b>Why there is no gap and no duplicate.</b> A number is drawn only for a row that was read as
 * committed, with a key that names the row. So every instance gets the same number for it, before
 * and after any crash, and the row stays due until one has stored it. The update requires the key,
 * the series and the date of the draw. A number of a new key is on no document yet. For any other,
 * the {@link KeyColumn} decides.
 */
final class NumberingPass {
    private final Numberer.Parts parts;
    private final DocumentTable table;
    private final Backlog backlog;
    private final DueRows rows;
    private final KeyColumn keys;
    private final DateOrder dateOrder;
    private final TakenNumbers taken;

    /** The lanes whose last draw failed. */
    private final Set<Lane> stopped = new HashSet<>();

    /** Of the current pass. */
    private ReadStart start;

    NumberingPass(Numberer.Parts parts, KeyColumn keys, DateOrder dateOrder, TakenNumbers taken) {
        this.parts = parts;
        this.table = parts.table();
        this.backlog = parts.backlog();
        this.rows = parts.rows();
        this.keys = keys;
        this.dateOrder = dateOrder;
        this.taken = taken;
        this.start = backlog.startRead();
    }

    /** Ends the outage of the stopped lanes once no row waits for them. */
    void tidy() {

        if (backlog.size() == backlog.troubledCount()) { // another instance has drawn for them
            stopped.clear();
            parts.outages().succeeded(fullAction());
        }
    }

    /** Reports each outcome to the backlog. */
    void number(Batch batch) throws SQLException {
        if (batch.all().isEmpty()) {
            return;
        }
        start = backlog.startRead();
        parts.sequences().prepareReads();
        List<Object> ids = batch.all();
        DueRows.Read read = rows.readLocking(ids);
        Set<Object> listed = Set.copyOf(batch.listed());
        Map<SequenceName, List<Document>> bySequence = new LinkedHashMap<>();
        List<Document> due = rows.stillDue(ids, read.rows(), start);
        due.sort(DateOrder.BY_DATE);
        for (Document row : due) {
            Lane lane = parts.laneOf(row);
            if (listed.contains(row.id())
                    || !backlog.turns(turns -> turns.queueBehind(lane, row.id()))) {
                bySequence.computeIfAbsent(lane.sequence(), first -> new ArrayList<>()).add(row);
            }
        }
        List<Draw> draws = new ArrayList<>();
        for (Map.Entry<SequenceName, List<Document>> each : bySequence.entrySet()) {
            try {
                draws.addAll(draw(each.getKey(), each.getValue(), read.locked()));
            } catch (SQLException e) {
                failedForTenant(each.getValue(), e);
            }
        }
        store(draws);
    }

    /** The failure of one tenant's sequence must not stop the other tenants. */
    private void failedForTenant(List<Document> documents, SQLException e) throws SQLException {
        if (!table.sequence().hasTenant() || SqlStates.of(e).startsWith("28")) {
            throw e;
        } else if (SqlStates.isOfSequence(e) || SqlStates.isRefusal(e)) {
            documents.forEach(row -> rows.refuse(row.id(), e, start));
        } else {
            park(documents, e);
        }
    }

    /** With dates in order, a locked row draws too, or a later date would shut it out. */
    private List<Draw> draw(SequenceName name, List<Document> documents, Set<Object> locked)
            throws SQLException {
        Sequence sequence = parts.sequences().forDrawing(name);
        List<Document> allowed = withoutStoppedSeries(sequence, documents);
        List<Document> inTurn =
                sequence.datesInOrder()
                        ? dateOrder.withoutOvertakers(sequence, allowed)
                        : withoutLocked(allowed, locked);
        if (inTurn.isEmpty()) {
            return List.of();
        }
        Draws draws = keys.draw(sequence, inTurn);
        draws.waiting.forEach(row -> backlog.postpone(row.id()));
        resumeAfter(draws.numbers);
        refuse(draws.refused);
        if (!draws.held.isEmpty()) {
            hold(draws.held);
        }
        return draws.numbers;
    }

    /** Parks the rows whose counter may be behind another table. */
    private List<Document> withoutStoppedSeries(Sequence sequence, List<Document> documents)
            throws SQLException {
        Map<String, SQLException> causes = new HashMap<>(taken.stoppedSeries(sequence.name()));
        for (String series : documents.stream().map(Document::seriesOrEmpty).distinct().toList()) {
            try {
                table.requireSeries(series);
            } catch (SQLException e) {
                causes.put(series, e);
            }
        }
        List<Document> allowed = new ArrayList<>(documents);
        for (Map.Entry<String, SQLException> each : causes.entrySet()) {
            List<Document> waiting =
                    documents.stream()
                            .filter(row -> row.seriesOrEmpty().equals(each.getKey()))
                            .filter(row -> !taken.contains(row))
                            .toList();
            if (allowed.removeAll(Set.copyOf(waiting))) {
                park(waiting, each.getValue());
            }
        }
        return allowed;
    }

    /**
     * A locked row draws nothing, because its transaction may change it, and later numbers would be
     * stored before its own. The later rows of its lane wait through a brief lock, such as that of
     * another instance's read, and then overtake it.
     */
    private List<Document> withoutLocked(List<Document> documents, Set<Object> locked) {
        Map<Lane, List<Document>> paused = new LinkedHashMap<>();
        List<Document> free = new ArrayList<>();
        for (Document row : documents) {
            boolean isLocked = locked.contains(row.id());
            if (isLocked && !backlog.noteLock(row.id())) {
                rows.postponeLocked(row.id());
            } else if (isLocked || (!paused.isEmpty() && paused.containsKey(parts.laneOf(row)))) {
                paused.computeIfAbsent(parts.laneOf(row), first -> new ArrayList<>()).add(row);
            } else {
                free.add(row);
            }
        }
        paused.forEach((lane, waiting) -> backlog.pause(lane, waiting, 0));
        return free;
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
                        rows.refuse(row.id(), refusal, start);
                    }
                });
    }

    private void park(List<Document> documents, SQLException cause) {
        parts.byLane(documents).forEach(backlog::park);
        documents.forEach(row -> stopped.add(parts.laneOf(row)));
        parts.outages().failed(fullAction(), cause);
    }

    private String fullAction() {
        return "draw for some series of " + table.name() + ", whose documents wait in their order";
    }

    /** Holds only rows that the primary shows unchanged, after their accounts were read. */
    private void hold(Map<Document, Hold> held) throws SQLException {
        Map<Object, Document> now =
                table.read(held.keySet().stream().map(Document::id).toList(), Freshness.LOCKED);
        held.forEach(
                (row, hold) -> {
                    if (row.equals(now.get(row.id()))) {
                        rows.hold(row.id(), hold.reason(), start);
                        table.held(row, hold);
                    } else {
                        rows.postponeLocked(row.id());
                    }
                });
    }

    private void store(List<Draw> draws) throws SQLException {
        if (draws.isEmpty()) {
            return;
        }
        Map<Object, String> stored;
        try {
            stored = table.store(draws.stream().map(Draw::change).toList());
        } catch (DocumentTable.RowRefusal e) {
            if (draws.size() == 1) {
                refuseNumber(draws.get(0), e);
            } else {
                store(draws.subList(0, draws.size() / 2));
                store(draws.subList(draws.size() / 2, draws.size()));
            }
            return;
        }
        parts.announcer().stored(draws.stream().filter(draw -> draw.isIn(stored)).toList());
        for (Draw draw : draws) {
            if (draw.isIn(stored)) {
                stored(draw);
            } else {
                rows.postponeLocked(draw.row().id());
            }
        }
    }

    private void stored(Draw draw) {
        Document row = draw.change().after();
        if (draw.source() == Draw.Source.RESTORED) {
            rows.warn(row.id(), "had lost its number " + draw.value() + ", and has it again");
        }
        backlog.numbered(row, start);
    }

    private void refuseNumber(Draw draw, SQLException e) {
        taken.refused(draw, e);
        NumberRef number = draw.number();
        rows.refuse(
                draw.row().id(),
                new SQLException(
                        "the database refuses the number %s: %s. The number stays open for this row. If another row has it, stop the code that still gives numbers. If that row keeps its number, run in Nextval: %s"
                                .formatted(
                                        draw.value(),
                                        e.getMessage(),
                                        number.voidStatement(NumberRef.TAKEN_REASON)),
                        SqlStates.of(e).isEmpty() ? "27000" : SqlStates.of(e),
                        e),
                start);
    }
}

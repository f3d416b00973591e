package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.Hold;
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
 * Gives a batch of committed rows their numbers: one read and one draw, after which {@link Stores}
 * makes one update. Used by one thread at a time.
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
    private final InsertOrder insertOrder;
    private final boolean followsInserts;
    private final TakenNumbers taken;

    /** The lanes whose last draw failed. */
    private final Set<Lane> stopped = new HashSet<>();

    /** Of the current pass. */
    private ReadStart start;

    /** The rows of the current pass that another instance has numbered, or is numbering. */
    private final Set<Object> contested = new HashSet<>();

    /**
     * What a pass has found.
     *
     * @param draws the numbers to store
     * @param start from before the rows were read
     * @param lead its new numbers, less the listed rows that another instance has numbered first
     */
    record Result(List<Draw> draws, ReadStart start, int lead) {}

    NumberingPass(
            Numberer.Parts parts,
            KeyColumn keys,
            DateOrder dateOrder,
            InsertOrder insertOrder,
            TakenNumbers taken) {
        this.parts = parts;
        this.table = parts.table();
        this.backlog = parts.backlog();
        this.rows = parts.rows();
        this.keys = keys;
        this.dateOrder = dateOrder;
        this.insertOrder = insertOrder;
        this.followsInserts = InsertOrder.appliesTo(table);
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

    /** Draws for a batch. It reports the rows that get no number to the backlog. */
    Result draw(Batch batch) throws SQLException {
        start = backlog.startRead();
        List<Object> ids = batch.all();
        if (ids.isEmpty()) {
            return new Result(List.of(), start, 0);
        }
        parts.sequences().prepareReads();
        insertOrder.refresh();
        DueRows.Read read = followsInserts ? rows.readPrimary(ids) : rows.readLocking(ids);
        Set<Object> listed = Set.copyOf(batch.listed());
        List<Document> due = rows.stillDue(ids, read.rows(), start);
        contested.clear();
        read.rows().values().stream()
                .filter(row -> row.number() != null)
                .forEach(row -> contested.add(row.id()));
        Map<SequenceName, List<Document>> bySequence = new LinkedHashMap<>();
        for (Document row :
                followsInserts
                        ? insertOrder.inTurn(ids, read.rows(), due)
                        : withoutQueued(due, listed)) {
            bySequence
                    .computeIfAbsent(parts.sequences().nameOf(row), first -> new ArrayList<>())
                    .add(row);
        }
        List<Draw> draws = new ArrayList<>();
        for (Map.Entry<SequenceName, List<Document>> each : bySequence.entrySet()) {
            try {
                draws.addAll(draw(each.getKey(), each.getValue(), read.locked()));
            } catch (SQLException e) {
                failedForTenant(each.getValue(), e);
            }
        }
        return new Result(draws, start, lead(batch, draws));
    }

    /** Sorts rows by date, and sends each that is not listed behind the older rows of its lane. */
    private List<Document> withoutQueued(List<Document> due, Set<Object> listed) {
        due.sort(DateOrder.BY_DATE);
        List<Document> inTurn = new ArrayList<>();
        for (Document row : due) {
            if (listed.contains(row.id())
                    || !backlog.turns(turns -> turns.queueBehind(parts.laneOf(row), row.id()))) {
                inTurn.add(row);
            }
        }
        return inTurn;
    }

    private int lead(Batch batch, List<Draw> draws) {
        long won = draws.stream().filter(draw -> draw.source() == Draw.Source.NEW).count();
        long lost =
                batch.listed().stream()
                        .filter(id -> contested.contains(id) && !backlog.isTroubled(id))
                        .count();
        return (int) (won - lost);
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
        if (followsInserts) {
            insertOrder.answered(inTurn, draws.refused, start);
        }
        for (Document row : draws.waiting) {
            contested.add(row.id());
            backlog.postpone(row.id());
        }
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
     * A locked row draws nothing, because its transaction may delete it, or change what it draws.
     * The later rows of its lane wait through a brief lock, such as that of another instance's
     * read, and then overtake it.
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
}

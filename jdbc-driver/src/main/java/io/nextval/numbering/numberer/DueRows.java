package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.Log;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.numberer.Backlog.Trouble;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;

/** Reads waiting rows, and tells the backlog and the log what has become of them. Thread-safe. */
final class DueRows {
    /** A report of a commit can be wrong, so an invisible row is not counted for ever. */
    private static final long INVISIBLE_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

    private final DocumentTable table;
    private final Backlog backlog;
    private final Sequences sequences;
    private final Log log;
    private final long patienceNanos;

    /**
     * The rows of a pass, by the ids that were asked for.
     *
     * @param locked the ids of those that another transaction is known to lock
     */
    record Read(Map<Object, Document> rows, Set<Object> locked) {}

    /**
     * @param patienceNanos how long a locked row waits before that is reported
     */
    DueRows(
            DocumentTable table,
            Backlog backlog,
            Sequences sequences,
            Log log,
            long patienceNanos) {
        this.table = table;
        this.backlog = backlog;
        this.sequences = sequences;
        this.log = log;
        this.patienceNanos = patienceNanos;
    }

    /** Reads rows on the primary, and finds out which of them are locked. It keeps no lock. */
    Read readLocking(List<Object> ids) throws SQLException {
        Map<Object, Document> found = readEach(ids, Freshness.LOCKED);
        Map<Object, Document> locked =
                readEach(
                        ids.stream().filter(id -> !found.containsKey(id)).toList(),
                        Freshness.PRIMARY);
        found.putAll(locked);
        return new Read(found, locked.keySet());
    }

    /** Reads rows on the primary, whether or not they are locked. */
    Read readPrimary(List<Object> ids) throws SQLException {
        return new Read(readEach(ids, Freshness.PRIMARY), Set.of());
    }

    /**
     * Reads rows. A replica may lack a commit, so the primary confirms each row that seems to be
     * missing or a draft.
     */
    Map<Object, Document> read(List<Object> ids) throws SQLException {
        Map<Object, Document> found = readEach(ids, Freshness.ANY);
        found.values().removeIf(row -> row.number() == null && !row.isFinal());
        List<Object> doubted = ids.stream().filter(id -> !found.containsKey(id)).toList();
        found.putAll(readEach(doubted, Freshness.PRIMARY));
        return found;
    }

    /** A condition can fail for one row, as by a division by zero. */
    private Map<Object, Document> readEach(List<Object> ids, Freshness freshness)
            throws SQLException {
        Map<Object, Document> found = new HashMap<>();
        try {
            found.putAll(ids.isEmpty() ? Map.of() : table.read(ids, freshness));
        } catch (DocumentTable.RowRefusal e) {
            if (ids.size() == 1) {
                Object id = ids.get(0);
                found.put(
                        id,
                        Document.of(id, null).withProblem("it cannot be read: " + e.getMessage()));
            } else {
                found.putAll(readEach(ids.subList(0, ids.size() / 2), freshness));
                found.putAll(readEach(ids.subList(ids.size() / 2, ids.size()), freshness));
            }
        }
        return found;
    }

    /**
     * Reports the rows that cannot draw, and returns the others in the order of the ids.
     *
     * @param start from before the rows were read
     */
    List<Document> stillDue(List<Object> ids, Map<Object, Document> found, ReadStart start)
            throws SQLException {
        List<Document> due = new ArrayList<>();
        List<Object> missing = new ArrayList<>();
        for (Object id : ids) {
            Document row = found.get(id);
            if (row == null) {
                missing.add(id);
            } else if (!row.id().equals(id)) {
                backlog.redirect(id, row.id());
            } else if (row.number() != null && sequences.isBlank(row)) {
                blank(row, start);
            } else if (row.number() != null) {
                backlog.numbered(row, start);
            } else if (!row.isFinal()) {
                draft(row, start);
            } else {
                backlog.due(row);
                String problem = problem(row);
                if (problem == null) {
                    due.add(row);
                } else {
                    refuse(
                            id,
                            new SQLException(problem, row.problem() == null ? "22004" : "22000"),
                            start);
                }
            }
        }
        boolean mayHideRows = !missing.isEmpty() && table.mayHideRows();
        missing.forEach(id -> missing(id, mayHideRows, start));
        return due;
    }

    private @Nullable String problem(Document row) {
        if (row.problem() != null) {
            return row.problem();
        } else if (table.shape().hasSeries() && row.series() == null) {
            return "its series is NULL; set it";
        } else if (table.shape().dates() == Dates.GIVEN && row.date() == null) {
            return "its date is NULL; set it";
        }
        return table.sequence().hasTenant() && row.tenant() == null
                ? "its tenant is NULL; set it"
                : null;
    }

    private void blank(Document row, ReadStart start) {
        if (row.isFinal()) {
            String problem =
                    "its number is '%s'. If that stands for no number, name it as the placeholder in the table's description"
                            .formatted(row.number());
            refuse(row.id(), new SQLException(problem, "22000"), start);
        } else {
            draft(row, start);
        }
    }

    private void draft(Document row, ReadStart start) {
        Object id = row.id();
        if (backlog.wasFinal(row, start)) {
            hold(
                    id,
                    "it was final, but no longer fulfils the condition of when. A final document must stay final: write the condition so that it holds in all later states, as in finalized_at IS NOT NULL",
                    start);
        } else {
            backlog.notDue(
                    id,
                    new SQLException(
                            table.name()
                                    + " "
                                    + id
                                    + " is a draft, and gets its number when it is final",
                            SqlStates.WRONG_STATE),
                    start);
        }
    }

    private void missing(Object id, boolean mayHideRows, ReadStart start) {
        String hidden =
                "a view or row-level security may hide it. Give the numbering a connection that sees every row";
        if (mayHideRows
                && (backlog.wasCommitted(id) || backlog.wasFinal(id, start))
                && backlog.waitedNanos(id) < INVISIBLE_NANOS_MAX) {
            refuse(
                    id,
                    new SQLException("it has committed but cannot be read; " + hidden, "02000"),
                    start);
            return;
        } else if (backlog.wasFinal(id, start)) {
            warn(
                    id,
                    "was final, but has disappeared from the table before it got a number. If one was drawn for it, that number stays open, and nextval audit reports it");
        } else if (backlog.wasCommitted(id)) {
            log.failed(
                    "read a row of " + table.name() + " after its commit",
                    new SQLException(
                            "there is no row with the id "
                                    + id
                                    + ". Either its transaction rolled back after all, or the numbering's connections lead to another database",
                            "02000"));
        }
        backlog.notDue(
                id,
                new SQLException(
                        table.name()
                                + " has no committed row with the id "
                                + id
                                + "; wait for a number only after the commit"
                                + (mayHideRows ? ". Otherwise " + hidden : ""),
                        "02000"),
                start);
    }

    void refuse(Object id, SQLException cause, ReadStart start) {
        report(id, Trouble.REFUSED, "cannot be numbered: " + cause.getMessage(), cause, start);
    }

    void hold(Object id, String reason, ReadStart start) {
        report(
                id,
                Trouble.HELD,
                "is held: " + reason,
                new SQLException(reason, SqlStates.WRONG_STATE),
                start);
    }

    /** Gives a row that could not be locked or updated another turn. */
    void postponeLocked(Object id) {
        if (!backlog.noteLock(id) && backlog.waitedNanos(id) > patienceNanos) {
            String message =
                    "%s %s still waits: the row cannot be updated. A transaction locks it, or a policy or a trigger prevents the UPDATE"
                            .formatted(table.name(), id);
            if (backlog.delayed(id, message)) {
                log.write(Level.WARNING, message);
            }
        }
        backlog.postpone(id);
    }

    private void report(
            Object id, Trouble trouble, String text, SQLException cause, ReadStart start) {
        String message = table.name() + " " + id + " " + text;
        if (backlog.refusedOrHeld(
                id, trouble, new SQLException(message, cause.getSQLState(), cause), start)) {
            log.write(Level.WARNING, message);
        }
    }

    void warn(Object id, String message) {
        log.write(Level.WARNING, table.name() + " " + id + " " + message);
    }
}

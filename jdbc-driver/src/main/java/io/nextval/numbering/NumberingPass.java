package io.nextval.numbering;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.DueRows.Change;
import io.nextval.numbering.KeyedDraws.Call;
import io.nextval.numbering.KeyedDraws.Drawn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.logging.Level;

/**
 * Gives a batch of committed rows their numbers: one read, one draw and one update. Used by one
 * thread at a time.
 *
 * <p><b>Why there is no gap and no duplicate.</b> A number is drawn only for a row that was read as
 * committed, with a key that names the row. So every instance gets the same number for it, before
 * and after any crash, and the row stays due until one has stored it. The update requires the
 * series and date of the draw.
 *
 * <p><b>A known key.</b> Its account is read first, and then the row again. A number is settled
 * only after it was stored. So if the account is not open and the row still has no number, the
 * number is void, or belongs to a row that the database has lost. Both are final, so all instances
 * continue with the same key, that of the next attempt.
 */
final class NumberingPass {
    private static final int DRAW_SECONDS = 10;
    private static final int ATTEMPTS_MAX = 1_000;

    private final Workers workers;
    private final DueRows rows;
    private final Backlog backlog;
    private final Settler settler;

    /** The sequences that were found to keep accounts, with their schemas. */
    private final Map<SequenceName, SequenceName> sequences = new HashMap<>();

    /** The rows of the current batch that need another turn. */
    private final List<Object> postponed = new ArrayList<>();

    private record Draw(
            Document row,
            String value,
            NumberRef number,
            @Nullable LocalDate date,
            boolean resumed) {
        Change change() {
            return new Change(row, row.numbered(value, date));
        }

        Claim claim() {
            return new Claim(row.id(), value, number, true);
        }
    }

    NumberingPass(Workers workers, DueRows rows, Backlog backlog, Settler settler) {
        this.workers = workers;
        this.rows = rows;
        this.backlog = backlog;
        this.settler = settler;
    }

    void forgetSequences() {
        sequences.clear();
    }

    /**
     * Reports each outcome to the backlog, and returns the rows that were locked or changed
     * meanwhile.
     */
    List<Object> number(List<Object> ids, boolean inOrder) throws SQLException {
        postponed.clear();
        List<Document> due = stillDue(ids);
        due.sort(Comparator.comparing(row -> requireNonNullElse(row.date(), LocalDate.MAX)));
        Map<SequenceName, List<Document>> bySequence = new LinkedHashMap<>();
        for (Document row : due) {
            String missing = missingValue(row);
            if (missing != null) {
                refuse(row, new SQLException("its " + missing + " is NULL; set it", "22004"));
            } else {
                bySequence
                        .computeIfAbsent(
                                rows.sequence().withTenant(String.valueOf(row.tenant())),
                                first -> new ArrayList<>())
                        .add(row);
            }
        }
        List<Draw> draws = new ArrayList<>();
        for (Map.Entry<SequenceName, List<Document>> each : bySequence.entrySet()) {
            try {
                draws.addAll(draw(resolved(each.getKey()), each.getValue(), inOrder));
            } catch (SQLException e) {
                if (!rows.sequence().hasTenant()
                        || !(SqlStates.isOfSequence(e) || SqlStates.isRefusal(e))) {
                    throw e;
                }
                each.getValue().forEach(row -> refuse(row, e));
            }
        }
        store(draws);
        return List.copyOf(postponed);
    }

    /**
     * Reads the rows, reports those that are not due, and returns the others in the order of the
     * ids.
     */
    List<Document> stillDue(List<Object> ids) throws SQLException {
        Map<Object, Document> found = ids.isEmpty() ? Map.of() : rows.read(ids);
        List<Document> due = new ArrayList<>();
        for (Object id : ids) {
            Document row = found.get(id);
            if (row == null) {
                backlog.notDue(
                        id,
                        new SQLException(
                                rows.name()
                                        + " has no committed row with the id "
                                        + id
                                        + "; wait for a number only after the commit",
                                "02000"));
            } else if (row.number() != null) {
                backlog.numbered(row);
            } else if (row.isFinal()) {
                due.add(row);
            } else {
                backlog.notDue(
                        id,
                        new SQLException(
                                rows.name()
                                        + " "
                                        + id
                                        + " is a draft, and gets its number when it is final",
                                SqlStates.WRONG_STATE));
            }
        }
        return due;
    }

    private @Nullable String missingValue(Document row) {
        if (rows.shape().hasSeries() && row.series() == null) {
            return "series";
        } else if (rows.shape().dates() == DueRows.Dates.GIVEN && row.date() == null) {
            return "date";
        }
        return rows.sequence().hasTenant() && row.tenant() == null ? "tenant" : null;
    }

    private SequenceName resolved(SequenceName name) throws SQLException {
        SequenceName sequence = sequences.get(name);
        if (sequence == null) {
            rows.prepare(name);
            sequence = workers.accounts.required(name);
            sequences.put(name, sequence);
        }
        return sequence;
    }

    private List<Draw> draw(SequenceName sequence, List<Document> documents, boolean inOrder)
            throws SQLException {
        List<Draw> usable = new ArrayList<>();
        List<Document> left = documents;
        boolean datesDiffer = documents.stream().map(Document::date).distinct().count() > 1;
        for (int attempt = 1; !left.isEmpty() && attempt <= ATTEMPTS_MAX; attempt++) {
            List<Call> calls = new ArrayList<>();
            for (Document row : left) {
                calls.add(
                        new Call(
                                        rows.key(row.id()),
                                        row.series(),
                                        Objects.toString(row.date(), null))
                                .attempt(attempt));
            }
            List<Drawn> outcomes =
                    workers.draws.draw(
                            sequence,
                            rows.shape().storesText(),
                            calls,
                            inOrder || datesDiffer,
                            DRAW_SECONDS);
            List<Draw> unchecked = new ArrayList<>();
            for (int i = 0; i < left.size(); i++) {
                Document row = left.get(i);
                Drawn drawn = outcomes.get(i);
                if (drawn.refusal() != null) {
                    refuse(row, drawn.refusal());
                } else {
                    (drawn.isNew() && !needsDate(row) ? usable : unchecked)
                            .add(
                                    new Draw(
                                            row,
                                            drawn.value(),
                                            NumberRef.ofKey(
                                                    sequence,
                                                    row.seriesOrEmpty(),
                                                    calls.get(i).key()),
                                            row.date(),
                                            false));
                }
            }
            left = unchecked.isEmpty() ? List.of() : check(sequence, unchecked, usable);
        }
        left.forEach(
                row ->
                        refuse(
                                row,
                                new SQLException(
                                        "its id has had "
                                                + ATTEMPTS_MAX
                                                + " numbers; give the database another name",
                                        "54000")));
        return usable;
    }

    private boolean needsDate(Document row) {
        return row.date() == null && rows.shape().dates() == DueRows.Dates.SET_IF_NULL;
    }

    /** Compares draws with their accounts, and returns the rows that need another attempt. */
    private List<Document> check(SequenceName sequence, List<Draw> draws, List<Draw> usable)
            throws SQLException {
        Map<NumberRef, Account> open = new HashMap<>();
        workers.accounts.open(
                sequence,
                page ->
                        page.forEach(
                                account ->
                                        open.put(
                                                NumberRef.ofKey(
                                                        sequence, account.series(), account.key()),
                                                account)));
        List<Document> again = new ArrayList<>();
        for (Draw draw : unchanged(draws)) {
            Document row = draw.row();
            Account account = open.get(draw.number());
            if (account == null) {
                warn(
                        row,
                        "gets another number than "
                                + draw.value()
                                + ", which is void or was given to an earlier row with this id. If the database was restored, run nextval audit");
                again.add(row);
            } else if (needsDate(row) && account.date().isEmpty()) {
                refuse(
                        row,
                        new SQLException(
                                "the sequence has no dates; set the document's date", "22004"));
            } else if (row.date() != null
                    && !account.date().isEmpty()
                    && !account.date().equals(row.date().toString())) {
                settler.voidAll(List.of(draw.number()), "the document's date was changed");
                postponed.add(row.id());
            } else {
                usable.add(
                        new Draw(
                                row,
                                draw.value(),
                                draw.number(),
                                needsDate(row) ? LocalDate.parse(account.date()) : row.date(),
                                account.isOld()));
            }
        }
        return again;
    }

    /**
     * Reads the rows again, returns the draws whose rows are as they were, and takes care of the
     * others.
     */
    private List<Draw> unchanged(List<Draw> draws) throws SQLException {
        Map<Object, Document> now =
                draws.isEmpty()
                        ? Map.of()
                        : rows.read(draws.stream().map(draw -> draw.row().id()).toList());
        List<Draw> unchanged = new ArrayList<>();
        for (Draw draw : draws) {
            Document row = now.get(draw.row().id());
            if (draw.row().equals(row)) {
                unchanged.add(draw);
            } else if (row != null && row.number() != null) {
                backlog.numbered(row); // the pass that stored it settles it, or the search does
            } else {
                if (row == null) {
                    settler.settleSoon(List.of(draw.claim()));
                } else if (!row.seriesOrEmpty().equals(draw.number().series())) {
                    settler.voidAll(List.of(draw.number()), "the document's series was changed");
                }
                postponed.add(draw.row().id());
            }
        }
        return unchanged;
    }

    private void store(List<Draw> draws) throws SQLException {
        Set<Change> stored;
        try {
            stored =
                    draws.isEmpty()
                            ? Set.of()
                            : Set.copyOf(rows.store(draws.stream().map(Draw::change).toList()));
        } catch (SQLException | RuntimeException e) {
            if (!SqlStates.isOfRow(e)) {
                throw e;
            } else if (draws.size() == 1) {
                refuse(
                        draws.get(0).row(),
                        new SQLException(
                                "the database refuses the number "
                                        + draws.get(0).value()
                                        + ": "
                                        + e.getMessage(),
                                SqlStates.of(e),
                                e));
            } else {
                store(draws.subList(0, draws.size() / 2));
                store(draws.subList(draws.size() / 2, draws.size()));
            }
            return;
        }
        List<Claim> claims = new ArrayList<>();
        List<Draw> others = new ArrayList<>();
        for (Draw draw : draws) {
            if (stored.contains(draw.change())) {
                claims.add(draw.claim());
                if (draw.resumed()) {
                    warn(
                            draw.row(),
                            "gets "
                                    + draw.value()
                                    + ", whose numbering was interrupted. If the database was restored since, check that no lost document has that number");
                }
            } else {
                others.add(draw);
            }
        }
        settler.settleSoon(claims);
        stored.forEach(change -> backlog.numbered(change.after()));
        unchanged(others).forEach(draw -> postponed.add(draw.row().id()));
    }

    private void refuse(Document row, SQLException cause) {
        String message =
                rows.name() + " " + row.id() + " cannot be numbered: " + cause.getMessage();
        if (backlog.refuse(row.id(), new SQLException(message, cause.getSQLState(), cause))) {
            workers.log.write(Level.WARNING, message);
        }
    }

    private void warn(Document row, String message) {
        workers.log.write(Level.WARNING, rows.name() + " " + row.id() + " " + message);
    }
}

package io.nextval.numbering.inferred;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.inferred.RowFinder.Pair;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.inferred.UnstoredDraws.Unstored;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.numberer.Backlog;
import io.nextval.numbering.numberer.Draw;
import io.nextval.numbering.numberer.Draws;
import io.nextval.numbering.numberer.DueRows;
import io.nextval.numbering.numberer.KeyColumn;
import io.nextval.numbering.numberer.KeySource;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.numberer.OpenNumbers;
import io.nextval.numbering.numberer.ReadStart;
import io.nextval.numbering.sql.SqlTable;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Gives a row without a key the idempotency key {@code name:id}, and passes a row with a key on to
 * {@link KeyColumn}. So the rows of a running table can change to keys while instances of earlier
 * releases number it too: each row is numbered under one key, by all instances alike.
 *
 * <p>A table with a key column comes here only during that switch. See {@link KeySource} for the
 * threads.
 */
public final class InferredKeys implements KeySource {
    private final Numberer.Parts parts;
    private final Sources sources;
    private final DocumentTable table;
    private final Backlog backlog;
    private final KeyColumn keyed;
    private final TableIdentity identity;
    private final RowFinder evidence;
    private final UnstoredDraws unstored;
    private final RangeScans scans;
    private final SummarizedKeys summarizedKeys;
    private final KnownKeys knownKeys;
    private int rowsMax = Batches.ROWS_MAX;

    // Of the current pass.
    private long passNanos;
    private int passRows;
    private int passRowsMax;

    public InferredKeys(Numberer.Parts parts, TableHistory history, AccountHistory accounts) {
        this.parts = parts;
        this.table = parts.table();
        this.backlog = parts.backlog();
        this.sources = new Sources(table, history, parts.ledger(), accounts);
        this.keyed = new KeyColumn(parts);
        this.identity = new TableIdentity(new TableNames(sources, parts.sequences()), parts.log());
        this.evidence = new RowFinder(table);
        this.unstored = new UnstoredDraws(sources, parts.clock(), parts.log());
        this.scans = new RangeScans(sources, backlog, parts.clock());
        this.summarizedKeys = new SummarizedKeys(sources, backlog, scans);
        this.knownKeys = new KnownKeys(sources, parts.clock(), unstored, summarizedKeys);
    }

    /** Returns a function that creates the inference for a table in a real database. */
    public static Function<Numberer.Parts, KeySource> of(SqlTable table, AccountCalls cluster) {
        return parts -> new InferredKeys(parts, new SqlHistory(table), new ClusterHistory(cluster));
    }

    /** Until a row shows the table's name, a mistake about it can cost only one number. */
    @Override
    public int rowsMax() {
        return identity.isProven() || table.shape().hasKey() ? rowsMax : 1;
    }

    @Override
    public void searchBegins() {
        identity.expire();
    }

    @Override
    public void prepare() {
        try {
            if (!table.shape().hasKey()) {
                identity.confirm(parts.sequences());
            }
        } catch (SQLException | RuntimeException e) {
            // The name is still expired, so the next pass derives it, and reports any failure.
        }
    }

    @Override
    public void tidy() {
        unstored.retain(backlog::contains);
        knownKeys.retain(backlog::contains);
        scans.tidy();
    }

    @Override
    public boolean hasDrawn(Object id) {
        return unstored.of(id) != null;
    }

    /** Takes care of the rows whose numbers an earlier pass has drawn. */
    @Override
    public List<Object> begin(List<Object> ids, ReadStart start) throws SQLException {
        passNanos = parts.clock().nanoTime();
        passRows = ids.size();
        passRowsMax = rowsMax;
        rowsMax = Math.min(Batches.ROWS_MAX, 2 * rowsMax); // unless this pass infers keys
        scans.beginPass();
        Map<Object, UnstoredDraws.Outcome> outcomes = unstored.review(ids);
        outcomes.forEach(
                (id, outcome) -> {
                    if (outcome instanceof UnstoredDraws.Stored stored) {
                        stored(stored.draw(), stored.row());
                        parts.stored(stored.draw(), stored.row(), start);
                    } else if (outcome instanceof UnstoredDraws.Overtaken overtaken) {
                        identity.overtakenOn(overtaken.row());
                        backlog.numbered(overtaken.row(), start);
                    } else {
                        parts.rows().postponeLocked(id);
                    }
                });
        return ids.stream().filter(id -> !outcomes.containsKey(id)).toList();
    }

    /** The locking read costs one more query here, so only a table with triggers gets it. */
    @Override
    public DueRows.Read read(List<Object> ids) throws SQLException {
        Document witness = identity.witness();
        boolean locks = table.shape().hasKey() || sources.history().hasOwnTriggers();
        Map<Object, Document> found = parts.rows().read(locks ? List.of() : ids, witness);
        identity.check(witness == null ? null : found.get(witness.id()));
        return locks ? keyed.read(ids) : new DueRows.Read(found, Set.of());
    }

    @Override
    public Draws draw(Sequence sequence, List<Document> rows, Set<Object> listed)
            throws SQLException {
        List<Document> withKeys = rows.stream().filter(row -> row.key() != null).toList();
        List<Document> others = rows.stream().filter(row -> row.key() == null).toList();
        Draws draws = others.isEmpty() ? new Draws() : infer(sequence, others, listed);
        if (!withKeys.isEmpty()) {
            draws.addAll(keyed.draw(sequence, withKeys, listed));
        }
        return draws;
    }

    private Draws infer(Sequence sequence, List<Document> rows, Set<Object> listed)
            throws SQLException {
        Names names = identity.forDrawing(sequence.name(), rows);
        if (table.shape().hasKey() && !names.isProven()) {
            // No numbering without keys has served this table, so the rows lack theirs by mistake.
            return keyed.draw(sequence, rows, listed);
        }
        Drawing drawing =
                new Drawing(sources, knownKeys, summarizedKeys, sequence, names, passNanos);
        Drawing.Result result = drawing.run(rows, listed);
        Draws draws = result.draws();
        result.withdrawn().forEach(draw -> unstored.failed(unstored.attempt(draw, passNanos)));
        if (!draws.held.isEmpty() && !names.isProven()) {
            identity.expire(); // the numbers may show that the name belongs to another table
            List<Document> held = List.copyOf(draws.held.keySet());
            if (!identity.forDrawing(sequence.name(), held).current().equals(names.current())) {
                held.forEach(row -> knownKeys.forget(row.id()));
                draws.waiting.addAll(held);
                draws.held.clear();
            }
        }
        adaptRowsMax();
        return draws;
    }

    /**
     * A pass that is not {@link #isInTime} stores nothing. Rows of many series can each need
     * lookups, so on a slow cluster the same rows would be too late at every attempt.
     */
    private void adaptRowsMax() {
        long nanos = parts.clock().nanoTime() - passNanos;
        long limit = Draw.YOUNG_NANOS;
        long next =
                nanos >= limit
                        ? passRows * (limit / 4) / nanos
                        : nanos < limit / 2 ? 2L * passRowsMax : passRowsMax + 1;
        rowsMax = (int) Math.max(1, Math.min(Batches.ROWS_MAX, next));
    }

    /** After a long wait, as for a failover, another instance may have used the numbers. */
    private boolean isInTime() {
        return parts.clock().nanoTime() - passNanos < Draw.YOUNG_NANOS;
    }

    @Override
    public Map<Object, String> store(List<Draw> draws) throws SQLException {
        List<Draw> inferred = draws.stream().filter(draw -> draw.row().key() == null).toList();
        if (inferred.isEmpty()) {
            return keyed.store(draws);
        }
        List<@Nullable Unstored> before = new ArrayList<>();
        inferred.forEach(draw -> before.add(unstored.attempt(draw, passNanos)));
        Map<Object, String> stored;
        try {
            stored = table.store(draws.stream().map(Draw::change).toList(), this::isInTime);
        } catch (DocumentTable.RowRefusal e) {
            before.forEach(unstored::failed);
            throw e;
        }
        for (int i = 0; i < inferred.size(); i++) {
            Draw draw = inferred.get(i);
            if (draw.isIn(stored)) {
                unstored.forget(draw.row().id());
                stored(draw, draw.change().after());
            } else if (!stored.containsKey(draw.row().id())) {
                unstored.failed(before.get(i));
            }
        }
        return stored;
    }

    private void stored(Draw draw, Document row) {
        if (draw.source() == Draw.Source.RESUMED && !RowKey.isUuid(row.id())) {
            parts.rows()
                    .warn(
                            row.id(),
                            "gets "
                                    + draw.value()
                                    + ", whose numbering was interrupted. If the database has lost rows since, check that no other document had this id");
        }
        knownKeys.forget(row.id());
        identity.stored(row);
    }

    @Override
    public void compare(SequenceName sequence, List<Account> open, OpenNumbers.Findings findings)
            throws SQLException {
        List<Account> others = new ArrayList<>(open);
        if (table.shape().hasKey()) {
            keyed.compare(sequence, open, findings);
            others.removeIf(account -> RowKey.uuidOf(account.key()) != null);
        }
        List<Pair> unproven = new ArrayList<>();
        for (Pair pair : evidence.pairs(others)) {
            if (pair.provesName()) {
                findings.stored(pair.account(), requireNonNull(pair.row()));
            } else if (pair.isOnRow() || OpenNumbers.isOld(pair.account())) {
                unproven.add(pair);
            }
        }
        if (unproven.isEmpty()) {
            return;
        }
        Names names = identity.forReports(sequence);
        for (Pair pair : unproven) {
            if (names.include(pair.key().name()) && pair.isOnRow()) {
                findings.stored(pair.account(), requireNonNull(pair.row()));
            } else if (names.include(pair.key().name())) {
                findings.unstored(pair.account(), pair.key().id(), pair.row());
            }
        }
    }
}

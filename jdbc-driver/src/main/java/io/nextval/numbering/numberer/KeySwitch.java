package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger.Sequence;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The keys of a table with a key column. {@link KeyColumn} does all the work, unless the table is
 * switching to keys. See {@link KeySource} for its threads.
 *
 * <p>During a switch, a row without a key needs the inferred key that earlier releases give it. So
 * the inference takes over the passes once a due row lacks its key. It also compares the open
 * numbers while one has an inferred key. Without either, it is never created.
 */
final class KeySwitch implements KeySource {
    private final Numberer.Parts parts;
    private final Function<Numberer.Parts, KeySource> inference;
    private final KeyColumn column;
    private @Nullable KeySource inferred;

    /** The source that the numbering's passes use. Only a pass replaces it, and at most once. */
    private volatile KeySource current;

    /** The argument with which the current pass has called {@link #begin}. */
    private @Nullable ReadStart start;

    KeySwitch(Numberer.Parts parts, Function<Numberer.Parts, KeySource> inference) {
        this.parts = parts;
        this.inference = inference;
        this.column = new KeyColumn(parts);
        this.current = column;
    }

    private synchronized KeySource inferred() {
        if (inferred == null) {
            inferred = inference.apply(parts);
        }
        return inferred;
    }

    @Override
    public List<Object> begin(List<Object> ids, ReadStart start) throws SQLException {
        this.start = start;
        return current.begin(ids, start);
    }

    /** The inference limits the time from its read to its update, so it reads the rows again. */
    @Override
    public DueRows.Read read(List<Object> ids) throws SQLException {
        DueRows.Read read = current.read(ids);
        if (current != column || read.rows().values().stream().noneMatch(KeySwitch::lacksKey)) {
            return read;
        }
        current = inferred();
        return current.read(current.begin(ids, requireNonNull(start)));
    }

    private static boolean lacksKey(Document row) {
        return row.isDue() && row.key() == null && row.problem() == null;
    }

    @Override
    public void compare(SequenceName sequence, List<Account> open, OpenNumbers.Findings findings)
            throws SQLException {
        KeySource source = open.stream().anyMatch(KeySwitch::hasInferredKey) ? inferred() : column;
        source.compare(sequence, open, findings);
    }

    private static boolean hasInferredKey(Account account) {
        return RowKey.uuidOf(account.key()) == null && RowKey.parse(account.key()) != null;
    }

    @Override
    public Draws draw(Sequence sequence, List<Document> rows, Set<Object> listed)
            throws SQLException {
        return current.draw(sequence, rows, listed);
    }

    @Override
    public Map<Object, String> store(List<Draw> draws) throws SQLException {
        return current.store(draws);
    }

    @Override
    public int rowsMax() {
        return current.rowsMax();
    }

    @Override
    public boolean hasDrawn(Object id) {
        return current.hasDrawn(id);
    }

    @Override
    public void searchBegins() {
        current.searchBegins();
    }

    @Override
    public void tidy() {
        current.tidy();
    }

    @Override
    public void prepare() {
        current.prepare();
    }
}

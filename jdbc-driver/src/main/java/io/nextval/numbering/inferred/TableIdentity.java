package io.nextval.numbering.inferred;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.Log;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.numberer.Sequences;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;

/**
 * Keeps a table's names between two searches, for as long as the table keeps the number that this
 * instance has stored last. Each pass reads that row, the witness, together with its own. So an
 * emptied or replaced table is noticed before the next draw, without another round trip.
 *
 * <p>The pass calls it from one thread at a time; {@link #expire} and {@link #forReports} are
 * thread-safe.
 */
final class TableIdentity {
    private final TableNames source;
    private final Log log;
    private final AtomicBoolean expired = new AtomicBoolean();
    private volatile @Nullable Names names;
    private @Nullable Document witness;

    TableIdentity(TableNames source, Log log) {
        this.source = source;
        this.log = log;
    }

    Names forDrawing(SequenceName sequence, List<Document> due) throws SQLException {
        Names known = names;
        if (expired.getAndSet(false) || known == null) {
            boolean derived = false;
            try {
                Names before = known;
                known = source.derive(sequence, due, before, witness);
                warnIfEmptied(before, known);
                names = known;
                derived = true;
            } finally {
                expired.compareAndSet(false, !derived);
            }
        }
        return known;
    }

    /**
     * Derives expired names while no row waits, so that the next row need not wait for it. This can
     * only confirm proven names, and only with a witness. Any other result leaves them expired.
     */
    void confirm(Sequences sequences) throws SQLException {
        Names known = names;
        if (known != null && known.isProven() && witness != null && expired.getAndSet(false)) {
            boolean same = false;
            try {
                SequenceName sequence = sequences.forDrawing(sequences.nameOf(witness)).name();
                same = known.equals(source.derive(sequence, List.of(), known, witness));
            } finally {
                expired.compareAndSet(false, !same);
            }
        }
    }

    private void warnIfEmptied(@Nullable Names before, Names now) {
        if (!now.isProven()
                && (RowKey.generation(now.current()) > 0 || (before != null && before.isProven()))
                && (before == null || !before.include(now.current()))) {
            log.write(
                    Level.WARNING,
                    "the table of %s has none of its earlier numbers, so it counts as a new table, and its rows get new numbers. If it was not emptied on purpose, see docs/reference/disasters.md#the-database-was-restored"
                            .formatted(now.current()));
        }
    }

    /** Names that may be old, which is enough to report a number. */
    Names forReports(SequenceName sequence) throws SQLException {
        Names known = names;
        return known != null && known.isProven()
                ? known
                : source.derive(sequence, List.of(), known, null);
    }

    boolean isProven() {
        Names known = names;
        return known != null && known.isProven();
    }

    void expire() {
        expired.set(true);
    }

    @Nullable Document witness() {
        return witness;
    }

    /** Takes the witness as the table has it now. */
    void check(@Nullable Document row) {
        if (witness != null && (row == null || !Objects.equals(row.number(), witness.number()))) {
            witness = null;
            expire();
        }
    }

    /** Notes a number that this instance has stored. */
    void stored(Document row) {
        witness = row;
        Names known = requireNonNull(names);
        if (!known.isProven()) {
            names = known.proven();
            expire(); // another instance may have begun at the same time, under another name
        }
    }

    /** Notes a row that another instance has numbered first, under another name. */
    void overtakenOn(Document row) {
        witness = row;
        expire();
    }
}

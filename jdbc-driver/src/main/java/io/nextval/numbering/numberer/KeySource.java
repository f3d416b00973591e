package io.nextval.numbering.numberer;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger.Sequence;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which idempotency key each row of one table has, and so which number it may get. {@link
 * KeyColumn} takes the key from the row. The default methods exist for a source that infers keys,
 * and must therefore follow what becomes of its draws.
 *
 * <p>{@link #compare} and {@link #searchBegins} are thread-safe. The pass calls the others, from
 * one thread at a time.
 */
public interface KeySource {
    /** Reads the rows of a pass. */
    DueRows.Read read(List<Object> ids) throws SQLException;

    /**
     * Gets the numbers for due rows of one sequence.
     *
     * @param rows in the order in which they must get their numbers
     * @param listed the ids of those that a search has found
     */
    Draws draw(Sequence sequence, List<Document> rows, Set<Object> listed) throws SQLException;

    /** Finds the rows of this table that these open numbers were drawn for. */
    void compare(SequenceName sequence, List<Account> open, OpenNumbers.Findings findings)
            throws SQLException;

    /** See {@code DocumentTable.store}. */
    Map<Object, String> store(List<Draw> draws) throws SQLException;

    /** How many rows the next pass may take. */
    default int rowsMax() {
        return Batches.ROWS_MAX;
    }

    /** Begins a pass, and returns the rows that still need it. */
    default List<Object> begin(List<Object> ids, ReadStart start) throws SQLException {
        return ids;
    }

    /** Whether it remembers a number that it has drawn for the row and not stored. */
    default boolean hasDrawn(Object id) {
        return false;
    }

    /** Called before each search. */
    default void searchBegins() {}

    /** Drops what it remembers of rows that no longer wait. */
    default void tidy() {}

    /** Does, while no row waits, what would otherwise delay the next row. It reports no failure. */
    default void prepare() {}
}

package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;

import java.sql.SQLException;
import java.util.List;

/** A listener that takes all documents of a pass in one call. Must be thread-safe. */
public interface BatchListener extends Numberer.Listener {
    /**
     * Learns of documents before their numbers are settled. After an exception, all stay open.
     *
     * @throws DocumentTable.RowRefusal if only some of them are the cause; the others are then
     *     passed again
     */
    void numbered(List<Document> documents) throws SQLException;

    @Override
    default void numbered(Document document) throws SQLException {
        numbered(List.of(document));
    }

    /** Whether readers wait for the numbers to be settled, which then happens without delay. */
    boolean hasReaders();

    /**
     * Called after numbers were settled, or given back to their rows, if {@link #hasReaders}. A
     * call that fails is not repeated.
     */
    void wakeReaders() throws SQLException;
}

package io.nextval.numbering.workers;

import io.nextval.numbering.Document;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The documents of one table in one database, as a {@link Settler} needs them. Thread-safe. Each
 * method returns its connection before it ends.
 */
public interface CommittedRows {
    /** For messages. */
    String name();

    /** Has a place for the tenant if the table holds the documents of several sequences. */
    SequenceName sequence();

    /** The committed rows with these ids, by id. The list has 1 to 256. */
    Map<Object, Document> read(List<Object> ids) throws SQLException;

    /**
     * The rows that should have these open numbers of one sequence. Leaves out those of other
     * tables.
     */
    List<Claim> claims(List<Account> open) throws SQLException;

    /** Called if some of these numbers were already settled, perhaps for another row. */
    default void settledBefore(List<Claim> claims) {}
}

package io.nextval.server.cli.backup;

import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;

import java.io.IOException;
import java.sql.SQLException;

/**
 * Takes the records of sequences, from a dump, a cluster, a stopped node or documents. A counter's
 * position precedes its accounts. A sequence without counters has one position, without a series
 * and a date.
 */
public interface RecordSink {

    /** An import ignores the positions here, because it moves the counters beforehand. */
    default void positions(AdvanceCounters positions) throws SQLException, IOException {}

    void accounts(AddAccounts accounts) throws SQLException, IOException;

    void keys(AddKeys keys) throws SQLException, IOException;
}

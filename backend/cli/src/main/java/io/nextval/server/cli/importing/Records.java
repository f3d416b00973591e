package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.sql.model.QualifiedName;

import java.io.IOException;
import java.sql.SQLException;
import java.util.function.Predicate;

/** The idempotency keys and accounts that an import brings; they can be read repeatedly. */
interface Records {

    /**
     * Sends the records of the wanted sequences to the sink, by their names in the target cluster.
     * A sequence's accounts come in order: after its keys, or before them if it has counters or is
     * summarized.
     */
    void read(Predicate<QualifiedName> wanted, RecordSink to) throws SQLException, IOException;
}

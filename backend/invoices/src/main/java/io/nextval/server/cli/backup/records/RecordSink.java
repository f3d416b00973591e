package io.nextval.server.cli.backup.records;

import io.nextval.sql.statement.Statement;

import java.io.IOException;
import java.io.Writer;
import java.sql.SQLException;
import java.util.List;

/**
 * Takes the records of sequences, from a dump, a cluster, a stopped node or documents. A record is
 * the statement that loads it: ADVANCE COUNTERS, ADD ACCOUNTS, ADD KEYS, or a setting of the
 * counters. {@link RecordBatches} builds them. A counter's position precedes its accounts.
 *
 * <p>A sequence without counters has one position, without a series and a date. SQL cannot load
 * that record, so a script or a cluster gets the position as START.
 */
public interface RecordSink {
    void take(Statement record) throws SQLException, IOException;

    default void takeAll(List<Statement> records) throws SQLException, IOException {
        for (Statement record : records) {
            take(record);
        }
    }

    /** Writes each record as a line of SQL. */
    static RecordSink script(Writer out) {
        return record -> out.write(record.toSql() + ";\n");
    }
}

package io.nextval.server.cli.backup.records;

import java.io.IOException;
import java.sql.SQLException;
import java.util.function.Predicate;

/** The statements of a dump, which can be read repeatedly. */
public interface DumpSource {
    /**
     * Sends the statements to the sink in order.
     *
     * @param needed tests the SQL of a statement, to avoid parsing it; a statement that fails the
     *     test may be omitted
     */
    void read(Predicate<String> needed, RecordSink to) throws SQLException, IOException;

    default void read(RecordSink to) throws SQLException, IOException {
        read(sql -> true, to);
    }
}

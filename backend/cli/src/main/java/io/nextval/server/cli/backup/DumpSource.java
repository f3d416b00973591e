package io.nextval.server.cli.backup;

import java.io.IOException;
import java.sql.SQLException;
import java.util.function.Predicate;

/** The statements of a dump, which can be read repeatedly. */
public interface DumpSource {
    /**
     * Gives the statements in order.
     *
     * @param needed tests the SQL of a statement, to spare the parser; one that fails may be left
     *     out
     */
    void read(Predicate<String> needed, RecordSink to) throws SQLException, IOException;

    default void read(RecordSink to) throws SQLException, IOException {
        read(sql -> true, to);
    }
}

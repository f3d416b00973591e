package io.nextval.benchmarks.comparison;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** One connection to a {@link Port}. One thread at a time may use it. */
interface Client extends AutoCloseable {
    /** An operation that is ready to run. */
    interface Call {
        /** Returns the first column of each row, or the lines of the HTTP response. */
        List<String> run(String... values) throws IOException, SQLException;
    }

    Call prepare(Operation operation) throws SQLException;

    @Override
    void close() throws SQLException;
}

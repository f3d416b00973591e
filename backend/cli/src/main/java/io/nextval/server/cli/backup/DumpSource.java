package io.nextval.server.cli.backup;

import io.nextval.server.cli.console.StatementReader;
import io.nextval.server.text.TextFile;
import io.nextval.sql.Parser;
import io.nextval.sql.SqlException;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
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

    static DumpSource file(Path dump, @Nullable Charset encoding) {
        return (needed, to) -> {
            try (BufferedReader text = TextFile.open(dump, encoding)) {
                StatementReader statements = new StatementReader(text);
                try {
                    for (String sql = statements.next(); sql != null; sql = statements.next()) {
                        if (needed.test(sql)) {
                            to.take(Parser.parseStored(sql));
                        }
                    }
                } catch (SqlException e) {
                    throw new IOException(
                            "the statement that ends in line "
                                    + statements.lines()
                                    + " cannot be read: "
                                    + e.getMessage(),
                            e);
                }
            }
        };
    }
}

package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.DumpedKinds;
import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.cli.console.StatementReader;
import io.nextval.server.text.TextFile;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Predicate;

/** The statements of a dump in a file. Each CREATE SEQUENCE has its sequence's kind. */
public final class DumpScript implements DumpSource {
    private final Path file;
    private final @Nullable Charset encoding;
    private final DumpedKinds kinds = new DumpedKinds();

    public DumpScript(Path file, @Nullable Charset encoding) throws SQLException, IOException {
        this.file = file;
        this.encoding = encoding;
        parse(DumpedKinds::mayMakeOrdered, kinds::take);
    }

    @Override
    public void read(Predicate<String> needed, RecordSink to) throws SQLException, IOException {
        parse(
                needed,
                statement -> {
                    Statement merged = kinds.merged(statement);
                    if (merged != null) {
                        to.take(merged);
                    }
                });
    }

    private void parse(Predicate<String> needed, RecordSink to) throws SQLException, IOException {
        try (BufferedReader text = TextFile.open(file, encoding)) {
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
    }
}

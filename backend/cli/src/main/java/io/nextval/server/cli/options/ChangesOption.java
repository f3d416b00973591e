package io.nextval.server.cli.options;

import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.console.StatementReader;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;

import picocli.CommandLine.Option;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A picocli mixin with the statements that a dump or the surviving logs lack. */
public final class ChangesOption {

    @Option(
            names = "--changes",
            paramLabel = "FILE",
            description =
                    "SQL file with the CREATE SEQUENCE and ALTER SEQUENCE statements that are newer than the dump or the surviving logs, such as a new FORMAT. They are applied before the documents are read.")
    private List<Path> files = new ArrayList<>();

    public SequenceChanges read() throws IOException {
        SequenceChanges changes = new SequenceChanges();
        for (Path file : files) {
            if (!Files.isReadable(file) || Files.isDirectory(file)) {
                throw StartupException.usage(
                        "cannot read the file "
                                + file
                                + "; --changes takes a file with SQL statements");
            }
            try (BufferedReader text = TextFile.open(file)) {
                StatementReader statements = new StatementReader(text);
                for (String sql = statements.next(); sql != null; sql = statements.next()) {
                    changes.add(file + ":" + statements.lines(), sql);
                }
            }
        }
        return changes;
    }
}

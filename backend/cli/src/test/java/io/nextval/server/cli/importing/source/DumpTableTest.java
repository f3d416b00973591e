package io.nextval.server.cli.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.text.NameFilter;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the sequences found in each tool's dumps with {@code found.txt}. With {@code
 * -Dnextval.golden.write=true} the file is written, to be reviewed as a diff.
 */
@Timeout(60)
final class DumpTableTest {
    private static final Path DUMPS =
            Path.of(
                    System.getProperty("basedir", ""),
                    "src/test/resources/io/nextval/server/cli/dumps");
    private static final ReadOptions ALL =
            new ReadOptions(
                    new NameFilter(List.of(), List.of()), ReadOptions.COLUMN_NAMES, true, true);

    @Test
    void findsTheSequencesOfEachTool() throws IOException {
        StringBuilder found = new StringBuilder();
        try (Stream<Path> files = Files.list(DUMPS)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".sql")).sorted().toList()) {
                found.append(describe(file)).append('\n');
            }
        }
        Path golden = DUMPS.resolve("found.txt");
        if (Boolean.getBoolean("nextval.golden.write")) {
            Files.writeString(golden, found);
        }
        assertThat(found.toString()).isEqualTo(Files.readString(golden));
    }

    private static String describe(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            Dump dump = Dump.read(in, file.getFileName().toString(), null, null, true);
            StringBuilder text = new StringBuilder();
            text.append(file.getFileName()).append(" (").append(dump.dialect()).append(")\n");
            for (Finding finding : new FileSource(dump, ALL).read(List.of())) {
                text.append(String.format("  %-32s %-17s ", finding.source(), finding.name()));
                text.append(describe(finding)).append('\n');
            }
            return text.toString();
        }
    }

    private static String describe(Finding finding) {
        if (finding instanceof Unreadable unreadable) {
            return "NOT READ: " + unreadable.reason();
        }
        SourceSequence found = (SourceSequence) finding;
        return String.format(
                        "last %-5s next %-5s start %s, by %s, %s to %s%s%s",
                        found.last() == null ? "-" : found.last(),
                        found.next(),
                        found.start(),
                        found.increment(),
                        found.minimum(),
                        found.maximum(),
                        found.cycle() ? ", cycles" : "",
                        found.type().equals("bigint") ? "" : ", " + found.type())
                + (found.note().isEmpty() ? "" : " (" + found.note() + ")");
    }
}

package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.terminal.Streams;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks that docs/reference/cli.md matches the help texts. With {@code -Dnextval.docs.write=true}
 * among the JVM's options, it rewrites the page.
 */
@Timeout(30)
final class CliDocTest {
    private static final Path PAGE =
            Path.of(System.getProperty("basedir", "."), "../../docs/reference/cli.md");

    @Test
    void docsPageListsEveryCommandAndOption() throws IOException {
        PrintWriter discard = new PrintWriter(Writer.nullWriter());
        Streams streams = new Streams(new BufferedReader(Reader.nullReader()), discard, discard);
        String expected = CliDoc.page(new Launcher(streams).commandLine().getCommandSpec());
        if (Boolean.getBoolean("nextval.docs.write")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readString(PAGE))
                .as("written by this test with -Dtest.argLine=-Dnextval.docs.write=true")
                .isEqualTo(expected);
    }
}

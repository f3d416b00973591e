package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Every command that reads a dump reads a compressed one, and refuses it if it is damaged. */
@Timeout(120)
final class CompressedDumpIT {
    private static final String SOURCE = "jdbc:nextval:mem:compressed";

    @TempDir static Path directory;

    private static Path dump() {
        return directory.resolve("dump.sql.gz");
    }

    @BeforeAll
    static void takeTheDump() {
        Run.of(
                        "sql",
                        SOURCE,
                        "-c",
                        "CREATE SEQUENCE invoices WITH ACCOUNTS; SELECT number_for('invoices', 'a')")
                .done();
        Run.of("dump", SOURCE, "-o", dump().toString(), "--margin=5000").done();
    }

    private static byte[] text() throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(dump()))) {
            return in.readAllBytes();
        }
    }

    private static Run load(String command, Path file, String url) throws IOException {
        return switch (command) {
            case "restore" -> Run.of("restore", url, "--dump", file.toString(), "--margin=*=1000");
            case "import" -> Run.of("import", "--from", file.toString(), "--to", url);
            case "file" -> Run.of("sql", url, "-f", file.toString());
            default -> Run.of("sql", url, "-c", "\\i " + file);
        };
    }

    @Test
    void theNameOfTheOutputSelectsGzip() throws IOException {
        assertThat(new String(text(), StandardCharsets.UTF_8))
                .startsWith(DumpMarks.FIRST)
                .contains(DumpMarks.LAST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "import", "file", "include"})
    void loadsAnIntactDumpAndNothingOfADamagedOne(String command) throws IOException {
        String url = SOURCE + "-" + command;
        Path file = directory.resolve(command + ".gz");
        byte[] intact = Files.readAllBytes(dump());

        Path renamed = Files.write(directory.resolve(command + ".gz.1"), intact);
        assertRefused(load(command, renamed, url), "only a file whose name ends in .gz");

        Files.write(file, Arrays.copyOf(intact, intact.length - 1));
        assertRefused(load(command, file, url), "is a truncated gzip file");

        byte[] damaged = intact.clone();
        damaged[damaged.length - 6] ^= 1;
        Files.write(file, damaged);
        assertRefused(load(command, file, url), "is a damaged gzip file");

        byte[] text = text();
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(text, 0, text.length - 200);
        }
        assertRefused(load(command, file, url), "is a truncated dump");
        assertThat(Run.of("dump", url).done().out()).doesNotContain("invoices");

        Files.write(file, intact);
        load(command, file, url).done();
        assertThat(
                        Run.of("sql", url, "-c", "SELECT key || '=' || number FROM nextval.numbers")
                                .out())
                .contains("a=1");
    }

    private static void assertRefused(Run run, String cause) {
        assertThat(run.err()).contains(cause);
        assertThat(run.exitCode()).isNotZero();
    }
}

package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files that one release has stored. {@code backend/tests/released/README.md} describes them.
 *
 * @param version such as {@code 0.5.0}
 */
public record ReleasedData(String version) {
    private static final Path DIRECTORY = SourceTree.BACKEND.resolve("tests/released");

    /** Returns the data of every release. */
    public static List<ReleasedData> all() {
        try (Stream<Path> directories = Files.list(DIRECTORY)) {
            return directories
                    .filter(Files::isDirectory)
                    .sorted()
                    .map(directory -> new ReleasedData(directory.getFileName().toString()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the path of a file in the source tree, which a test must not change. */
    public Path file(String name) {
        return DIRECTORY.resolve(version).resolve(name);
    }

    public boolean has(String name) {
        return Files.exists(file(name));
    }

    /** Returns the path of the dump, which may be compressed. */
    public Path dump() {
        return file(has("dump.sql") ? "dump.sql" : "dump.sql.gz");
    }

    /** Unpacks an archive of data directories into a directory, and returns that directory. */
    public Path unpack(String archive, Path parent) throws IOException, InterruptedException {
        Files.createDirectories(parent);
        run("tar", "--no-same-owner", "-xzf", file(archive).toString(), "-C", parent.toString());
        return parent;
    }

    /**
     * Creates the table {@code invoice} in a database of a local PostgreSQL server, whose superuser
     * {@code postgres} needs no password.
     *
     * @param psql the path of that program
     * @return the text of the table file, with the URL of that database
     */
    public String loadInvoiceTable(String psql, int port, String database)
            throws IOException, InterruptedException {
        run(
                "sh",
                "-c",
                "gzip -dc \"$1\" | \"$0\" -Xq -vON_ERROR_STOP=1 -h127.0.0.1 -p$2 -Upostgres $3",
                psql,
                file("invoice-table.sql.gz").toString(),
                Integer.toString(port),
                database);
        return Files.readString(file("invoice.table"))
                .replaceFirst("\\d+/postgres", port + "/" + database);
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Override
    public String toString() {
        return version;
    }
}

package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.ImportRun;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the commands for some table files against clusters in this JVM. */
final class DocumentDrill {
    private final Path directory;
    private final List<String> files = new ArrayList<>();
    private final Clusters clusters;
    private String cluster;

    /** Provides the clusters, one at a time. */
    interface Clusters {
        /** Loses the current cluster, and returns the URL of one without sequences. */
        String empty() throws SQLException, InterruptedException;
    }

    DocumentDrill(Path directory, Clusters clusters) throws SQLException, InterruptedException {
        this.directory = directory;
        this.clusters = clusters;
        this.cluster = clusters.empty();
    }

    String cluster() {
        return cluster;
    }

    void sql(String statement) throws SQLException {
        Sql.execute(cluster, statement);
    }

    Path file(String name) {
        return directory.resolve(name + ".table");
    }

    /** Writes or replaces a table file, which all later commands get. Returns its option. */
    String describe(String name, String... lines) throws IOException {
        Path file = Files.write(file(name), List.of(lines));
        String option = "--table-file=" + file;
        if (!files.contains(option)) {
            files.add(option);
        }
        return option;
    }

    /** Runs a command with all table files, and returns what it has printed. */
    String run(int exitCode, String command, String... options) {
        return runWith(
                exitCode,
                command,
                Stream.concat(files.stream(), Stream.of(options)).toArray(String[]::new));
    }

    /** Runs a command with these options only. */
    String runWith(int exitCode, String command, String... options) {
        ImportRun run =
                ImportRun.command(
                        Stream.concat(Stream.of(command, cluster), Stream.of(options))
                                .toArray(String[]::new));
        String text = run.out() + run.err();
        assertThat(run.exitCode()).as("nextval %s: %s", command, text).isEqualTo(exitCode);
        return text;
    }

    /** Numbers the due rows. A table without a key gets its numbers as from an earlier release. */
    void number() {
        List<String> keyed = new ArrayList<>();
        for (String option : files) {
            Path file = Path.of(option.substring(option.indexOf('=') + 1));
            try {
                if (KeylessHistory.table(file).columns().key() == null) {
                    KeylessHistory.number(cluster, file);
                } else {
                    keyed.add(option);
                }
            } catch (IOException | SQLException e) {
                throw new AssertionError(e);
            }
        }
        if (!keyed.isEmpty()) {
            keyed.add("--once");
            runWith(0, "number", keyed.toArray(String[]::new));
        }
    }

    /** Audits without any patience for waiting rows and open numbers. */
    String audit(int exitCode, String... options) {
        return run(
                exitCode,
                "audit",
                Stream.concat(
                                Stream.of("--waiting-seconds=0", "--open-minutes=0"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    void dump() {
        runWith(0, "dump", "-o", dumpFile());
    }

    /** Goes on with a new cluster, into which it restores the last dump and the tables. */
    String restore(int exitCode, String... options) throws SQLException, InterruptedException {
        cluster = clusters.empty();
        return run(
                exitCode,
                "restore",
                Stream.concat(Stream.of("--dump=" + dumpFile()), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** As {@link #restore}, without the tables. */
    void restoreWithMargin() throws SQLException, InterruptedException {
        cluster = clusters.empty();
        runWith(0, "restore", "--dump=" + dumpFile(), "--margin=*=1000");
    }

    /** Restores the dump into a new cluster, without the table files. */
    String restoreWith(int exitCode, String... options) throws SQLException, InterruptedException {
        cluster = clusters.empty();
        return runWith(
                exitCode,
                "restore",
                Stream.concat(Stream.of("--dump=" + dumpFile()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private String dumpFile() {
        return directory.resolve("dump.sql").toString();
    }

    /** Returns each account as {@code number|state|key}. */
    List<String> accounts() throws SQLException {
        return Sql.rows(
                cluster,
                "SELECT number, state, key FROM nextval.numbers ORDER BY series, period_start, number");
    }

    /**
     * Returns the rows of the file of unannounced documents that a verdict names, and deletes it.
     */
    static List<String> listed(String verdict) throws IOException {
        Matcher name = Pattern.compile("listed in (.*unannounced-\\S+\\.csv)").matcher(verdict);
        assertThat(name.find()).as(verdict).isTrue();
        Path file = Path.of(name.group(1));
        List<String> lines = Files.readAllLines(file);
        Files.delete(file);
        return lines.subList(1, lines.size());
    }
}

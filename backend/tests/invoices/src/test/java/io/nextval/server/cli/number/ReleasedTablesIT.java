package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.testkit.ReleasedData;
import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The table that a release has attached is numbered and audited with its own guard and table file.
 * {@link ReleasedKeylessTableIT} tests the table of 0.5.0, which has no key.
 */
@Timeout(240)
@Tag("thorough")
final class ReleasedTablesIT {
    private static final String TABLE_FILE = "invoice.table";

    @TempDir private Path directory = Path.of("");

    @Test
    void anAttachedTableOfEachReleaseIsNumberedWithoutAMigration() throws Exception {
        String psql = System.getProperty("nextval.psql");
        assumeTrue(psql != null, "no psql in -Dnextval.psql");
        List<ReleasedData> releases =
                ReleasedData.all().stream()
                        .filter(each -> each.has(TABLE_FILE) && !each.version().equals("0.5.0"))
                        .toList();
        assertThat(releases).hasSizeGreaterThanOrEqualTo(3);
        try (EmbeddedPostgres postgres =
                EmbeddedPostgres.builder().setPGStartupWait(Duration.ofSeconds(60)).start()) {
            for (ReleasedData release : releases) {
                String name = "release_" + release.version().replace('.', '_');
                Sql.execute(postgres.getJdbcUrl("postgres", "postgres"), "CREATE DATABASE " + name);
                Path file = directory.resolve(name + ".table");
                Files.writeString(file, release.loadInvoiceTable(psql, postgres.getPort(), name));
                assertNumbered(release, postgres.getJdbcUrl("postgres", name), file);
            }
        }
    }

    private static void assertNumbered(ReleasedData release, String database, Path file)
            throws Exception {
        String cluster = "jdbc:nextval:mem:table-" + release;
        String table = "--table-file=" + file;
        run("restore", cluster, table, "--dump=" + release.dump());
        Sql.execute(
                database,
                "UPDATE invoice SET finalized_at = '2026-03-03 09:00Z' WHERE finalized_at IS NULL");

        run("number", cluster, table, "--once");

        assertThat(Sql.rows(database, "SELECT code FROM invoice"))
                .as("%s", release)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, 101).mapToObj(n -> "INV-2026-" + n).toList());
        assertThat(
                        Sql.failure(
                                        database,
                                        "UPDATE invoice SET code = 'INV-2026-500' WHERE id = 101")
                                .getMessage())
                .contains("Nextval guard");
        run("audit", cluster, table);
    }

    private static void run(String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        Streams streams = new Streams(new BufferedReader(Reader.nullReader()), out, out);
        int exitCode = new Launcher(streams).run(arguments);
        assertThat(exitCode).as("%s%n%s", List.of(arguments), text).isZero();
    }
}

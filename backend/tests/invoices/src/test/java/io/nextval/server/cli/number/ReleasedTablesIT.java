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
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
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
    private static final String LOG_FILE = "outbox.table";
    private static final String ID_FILE = "shop.ids";

    /** The restore asks for it, because the database has another address than the dump records. */
    private static final String RANGED_MARGIN = "--margin=customer_id_seq=10000000";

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
                String database = postgres.getJdbcUrl("postgres", name);
                String cluster = "jdbc:nextval:mem:table-" + release;
                List<String> restore =
                        new ArrayList<>(
                                List.of(
                                        "restore",
                                        cluster,
                                        "--table-file=" + file,
                                        "--dump=" + release.dump()));
                if (release.has(ID_FILE)) {
                    String log = "--table-file=" + local(release, LOG_FILE, database);
                    String ids = "--id-file=" + local(release, ID_FILE, database);
                    restore.addAll(List.of(log, ids, RANGED_MARGIN));
                    run(restore.toArray(String[]::new));
                    assertLogAndRangeContinue(cluster, database, log, ids);
                } else {
                    run(restore.toArray(String[]::new));
                }
                assertNumbered(release, cluster, database, file);
            }
        }
    }

    /** Copies a table file or an id file, with the URL of the test's database. */
    private Path local(ReleasedData release, String name, String database) throws IOException {
        String text = Files.readString(release.file(name));
        return Files.writeString(
                directory.resolve(release + name), text.replaceFirst("jdbc:\\S+", database));
    }

    private static void assertLogAndRangeContinue(
            String cluster, String database, String log, String ids) throws SQLException {
        Sql.execute(database, "INSERT INTO outbox (payload) SELECT payload FROM outbox LIMIT 1");
        run("number", cluster, log, "--once");
        assertThat(Sql.rows(database, "SELECT count(*) FROM outbox WHERE number > 50"))
                .containsExactly("1");

        run("ranges", cluster, ids, "--apply");
        assertThat(Sql.next(cluster, "customer_id_seq"))
                .isGreaterThan(Sql.next(database, "customer_id_seq"))
                .isGreaterThan(20_000_000);
    }

    private static void assertNumbered(
            ReleasedData release, String cluster, String database, Path file) throws Exception {
        String table = "--table-file=" + file;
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

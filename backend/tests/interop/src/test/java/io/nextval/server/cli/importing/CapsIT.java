package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** {@code nextval import --caps}, whose statements PostgreSQL then runs. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CapsIT {
    private static final String TO = "jdbc:nextval:mem:import-caps";
    private static final String[] SHARED = {
        "CREATE TABLE owners (id int GENERATED ALWAYS AS IDENTITY)",
        "CREATE SEQUENCE \"it's; \"\"Pets\"\"\" INCREMENT 50",
        "CREATE SEQUENCE down INCREMENT -1",
        "CREATE SEQUENCE wheel MAXVALUE 5000 CYCLE",
        "CREATE SEQUENCE earlier"
    };

    private final SharedPostgres postgres;

    @TempDir private Path directory = Path.of("");

    CapsIT() throws IOException {
        postgres = SharedPostgres.lease();
    }

    @AfterAll
    void stop() throws IOException {
        postgres.close();
    }

    @Test
    void everySourceStopsBeforeTheValuesOfTheCluster() throws Exception {
        Path file = directory.resolve("caps.sql");
        try (Connection cluster = DriverManager.getConnection(TO);
                Connection eu = newDatabase("eu");
                Connection us = newDatabase("us")) {
            Sql.run(eu, SHARED);
            Sql.run(us, SHARED);
            Sql.run(eu, "CREATE SEQUENCE halves MAXVALUE 999", "CREATE SEQUENCE only_eu");
            Sql.run(
                    us,
                    "CREATE SEQUENCE halves MINVALUE 1000",
                    "SELECT setval('owners_id_seq', 7)");
            Sql.run(cluster, "CREATE SEQUENCE earlier");
            String first = url("eu");
            String second = "--from=" + url("us");

            ImportRun dryRun =
                    ImportRun.of(first, TO, second, "--caps=" + file, "--margin=10", "--dry-run");
            assertThat(file).doesNotExist();
            ImportRun run = ImportRun.of(first, TO, second, "--caps=" + file, "--margin=10");

            for (ImportRun each : new ImportRun[] {dryRun, run}) {
                assertThat(each.exitCode()).as(each.out() + each.err()).isEqualTo(1);
                assertThat(each.err())
                        .contains(
                                "earlier: it was on the cluster before",
                                "wheel: it has CYCLE",
                                "halves: its cap is 1008, but",
                                "must keep its MAXVALUE 999");
            }
            assertThat(dryRun.err()).doesNotContain("added");
            assertThat(run.err()).contains("added 4 caps");
            String script = Files.readString(file);
            for (Connection source : new Connection[] {eu, us}) {
                Sql.run(source, script);
                assertThat(lastValue(source, "owners_id_seq")).isEqualTo(16);
                assertThat(lastValue(source, "\"it''s; \"\"Pets\"\"\"")).isEqualTo(401);
                assertThat(lastValue(source, "down")).isEqualTo(-9);
            }
            assertThat(lastValue(eu, "only_eu")).isEqualTo(9);
            assertThat(lastValue(eu, "halves")).isEqualTo(999);
            assertThat(Sql.next(cluster, "owners_id_seq")).isEqualTo(18);
            assertThat(Sql.next(cluster, "down")).isEqualTo(-11);

            // An empty file would look as if the sources had been capped.
            Path empty = directory.resolve("second.sql");
            run = ImportRun.of(first, TO, "--include=earlier", "--caps=" + empty);
            assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
            assertThat(empty).doesNotExist();

            // One source, another schema, and a file that has caps already.
            Sql.run(eu, "CREATE SCHEMA billing", "CREATE SEQUENCE billing.bills");
            run = ImportRun.of(first, TO, "--schema=billing", "--caps=" + file);

            assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
            assertThat(run.err()).contains("added 1 cap ").doesNotContain("overlapping");
            assertThat(file).content().startsWith(script);
            Sql.run(eu, Files.readString(file));
            assertThat(lastValue(eu, "billing.bills")).isEqualTo(999);
        }
    }

    @Test
    void aCapGivesUpBehindAnOpenTransactionAndLeavesNoSetting() throws Exception {
        try (Connection source = newDatabase("busy");
                Connection batch = DriverManager.getConnection(url("busy"))) {
            Sql.run(source, "CREATE SEQUENCE \"a$$; $_$\"", "SET statement_timeout = '20s'");
            String script = caps("busy");
            String timeout = "SELECT setting FROM pg_settings WHERE name = 'lock_timeout'";
            batch.setAutoCommit(false);
            Sql.next(batch, "\"a$$; $_$\"");

            assertThatThrownBy(() -> Sql.run(source, script)).hasMessageContaining("lock timeout");
            assertThat(Sql.number(source, timeout)).isZero();

            batch.commit();
            Sql.run(source, script);
            assertThat(Sql.number(source, timeout)).isZero();
            assertThat(lastValue(source, "\"a$$; $_$\"")).isEqualTo(9);
        }
    }

    @Test
    void capsASequenceThatWasRestartedBeforeItsStart() throws Exception {
        try (Connection source = newDatabase("restarted")) {
            Sql.run(
                    source,
                    "CREATE SEQUENCE rising START 5000",
                    "CREATE SEQUENCE falling INCREMENT -1 START -5000",
                    "SELECT setval('rising', 5), setval('falling', -5)");

            Sql.run(source, caps("restarted"));

            assertThat(lastValue(source, "rising")).isEqualTo(14);
            assertThat(lastValue(source, "falling")).isEqualTo(-14);
        }
    }

    @Test
    void writesNoCapThatEqualsTheOtherBound() throws Exception {
        try (Connection source = newDatabase("narrow")) {
            Sql.run(source, "CREATE SEQUENCE unused");
            String caps = "--caps=" + directory.resolve("narrow.sql");

            ImportRun run = ImportRun.of(url("narrow"), TO, caps, "--margin=2");

            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.err()).contains("unused: its cap would leave it one value");
        }
    }

    @Test
    void aRepeatedImportLeavesACappedSequenceAlone() throws Exception {
        try (Connection source = newDatabase("repeated")) {
            Sql.run(source, "CREATE SEQUENCE visits");
            Sql.run(source, caps("repeated"));
            Sql.next(source, "visits");

            ImportRun inUse = ImportRun.of(url("repeated"), TO, "--margin=10");
            lastValue(source, "visits");
            ImportRun usedUp = ImportRun.of(url("repeated"), TO, "--margin=10");

            assertThat(inUse.line("visits")).contains("| 11 | left alone");
            assertThat(usedUp.line("visits")).contains("| 11 | left alone");
        }
    }

    @Test
    void aCapIsNotCopiedToAnotherCluster() throws Exception {
        String other = TO + "-other";
        try (Connection source = newDatabase("rehearsed")) {
            Sql.run(source, "CREATE SEQUENCE trials");
            Sql.run(source, caps("rehearsed"));
            String caps = "--caps=" + directory.resolve("rehearsed.sql");

            assertThat(ImportRun.of(url("rehearsed"), other, "--margin=10").line("trials"))
                    .contains("failed", "the cap of an earlier import");
            assertThat(ImportRun.of(url("rehearsed"), other, "--margin=5", caps).line("trials"))
                    .contains("failed: its MAXVALUE 9 is the cap of an earlier import");

            Sql.run(source, "ALTER SEQUENCE trials NO MAXVALUE");
            assertThat(ImportRun.of(url("rehearsed"), other, "--margin=5", caps).line("trials"))
                    .endsWith("| 6 | created");
        }
    }

    @Test
    void theGuidesStatementUsesUpSequencesOfBothDirections() throws Exception {
        String statement =
                Files.readAllLines(SourceTree.DOCS.resolve("start/existing-application.md"))
                        .stream()
                        .dropWhile(line -> !line.startsWith("SELECT setval("))
                        .takeWhile(line -> !line.equals("```"))
                        .collect(Collectors.joining("\n"));
        try (Connection source = newDatabase("guide")) {
            Sql.run(
                    source,
                    "CREATE SEQUENCE owners_id_seq MAXVALUE 9",
                    "CREATE SEQUENCE pets_seq INCREMENT -1 MINVALUE -9",
                    statement);

            for (String sequence : List.of("owners_id_seq", "pets_seq")) {
                assertThatThrownBy(() -> Sql.next(source, sequence))
                        .hasMessageContaining("nextval: reached");
            }
        }
    }

    @Test
    void writesAnIdFileThatTheOtherCommandsRead() throws Exception {
        String to = TO + "-ids";
        Path file = directory.resolve("shop.ids");
        try (Connection source = newDatabase("listed");
                Connection cluster = DriverManager.getConnection(to)) {
            Sql.run(
                    source,
                    "CREATE TABLE \"Order # \"\"Lines\"\"\" (\"Id\" serial PRIMARY KEY)",
                    "CREATE TABLE pets (id bigint PRIMARY KEY)",
                    "CREATE SEQUENCE pets_seq",
                    "CREATE SEQUENCE unknown",
                    "CREATE SEQUENCE wheel MAXVALUE 5000 CYCLE",
                    "CREATE TABLE turns (id int DEFAULT nextval('wheel'))");
            String[] options = {"--from-user=postgres", "--write-id-file=" + file};
            String from = url("listed") + "&password=hush";

            ImportRun.of(from, to, options[0], options[1], "--dry-run");
            assertThat(file).doesNotExist();
            ImportRun run = ImportRun.of(from, to, options[0], options[1], "--margin=0");

            assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
            assertThat(file)
                    .content()
                    .contains(
                            "# sequence = public.unknown",
                            "# sequence = public.pets_seq",
                            "# database-password-file")
                    .doesNotContain("wheel", "hush");
            Files.writeString(file, Files.readString(file).replaceAll("# (.*pets)", "$1"));
            Sql.run(
                    source,
                    "INSERT INTO \"Order # \"\"Lines\"\"\" VALUES (7000)",
                    "INSERT INTO pets VALUES (8000)");
            run = ImportRun.command("reconcile", to, "--id-file=" + file);
            assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
            assertThat(Sql.next(cluster, "\"Order # \"\"Lines\"\"_Id_seq\"")).isEqualTo(7001);
            assertThat(Sql.next(cluster, "pets_seq")).isEqualTo(8001);

            Files.writeString(file, "edited");
            assertThat(ImportRun.of(from, to, options[0], options[1], "--margin=0").err())
                    .contains("stays as it is");
            assertThat(file).hasContent("edited");
        }
    }

    /** Imports a database with a margin of 10, and returns its caps. */
    private String caps(String database) throws IOException {
        Path file = directory.resolve(database + ".sql");
        ImportRun run = ImportRun.of(url(database), TO, "--caps=" + file, "--margin=10");
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return Files.readString(file);
    }

    private String url(String database) {
        return postgres.url("postgres", database);
    }

    private Connection newDatabase(String name) throws SQLException {
        try (Connection admin = DriverManager.getConnection(url("postgres"))) {
            Sql.run(admin, "CREATE DATABASE " + name);
        }
        return DriverManager.getConnection(url(name));
    }

    /** Draws from a sequence until PostgreSQL refuses. */
    private static long lastValue(Connection source, String sequence) throws SQLException {
        String draws = "SELECT max(nextval('%s')) FROM generate_series(1, 2000)";
        assertThatThrownBy(() -> Sql.number(source, draws.formatted(sequence)))
                .hasMessageContaining("nextval: reached");
        return Sql.number(source, "SELECT currval('" + sequence + "')");
    }

    @Test
    void refusesBeforeItConnects() {
        String source = "jdbc:postgresql:never-opened";
        String caps = "--caps=" + directory.resolve("caps.sql");

        assertRefused(ImportRun.of(directory.toString(), TO, caps), "only to a database");
        assertRefused(ImportRun.of(source, TO, "--lift-caps"), "jdbc:mysql: URL");
        assertRefused(ImportRun.of(source, TO, caps, "--margin=1"), "--margin of at least 2");
        assertRefused(ImportRun.of(source, TO, "--caps=" + directory), "not a regular file");
        assertRefused(ImportRun.of(source, TO, caps + "/below"), "there is no directory");
    }

    private static void assertRefused(ImportRun run, String reason) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(2);
        assertThat(run.err()).contains(reason);
    }
}

package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;

import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** {@code nextval import --from FOLDER}. Flyway and Liquibase apply the same folders to H2. */
@Timeout(120)
final class FolderImportIT {
    private static final String TO = "jdbc:nextval:mem:import-folder";
    private static final String HEADER = "--liquibase formatted sql\n--changeset ann:1\n";

    private final String database = "jdbc:h2:mem:" + UUID.randomUUID();

    @TempDir private Path folder = Path.of("");

    @BeforeAll
    static void keepLiquibaseOffTheNetwork() {
        System.setProperty("liquibase.analytics.enabled", "false");
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }

    /**
     * The file with index n creates the sequence sn, and draws from all sequences before it. So the
     * positions show how often and in which order the files ran.
     */
    private void writeInOrder(String header, String... names) throws IOException {
        StringBuilder draws = new StringBuilder();
        for (int i = 0; i < names.length; i++) {
            write(names[i], header + draws + "CREATE SEQUENCE s" + i + " START WITH 1 NO CACHE");
            draws.append("SELECT NEXT VALUE FOR s").append(i).append(";\n");
        }
    }

    private ImportRun run(String... options) {
        List<String> all = new ArrayList<>(List.of("--dry-run", "--margin=0", "--assume-unused"));
        all.addAll(List.of(options));
        return ImportRun.of(folder.toString(), TO, all.toArray(String[]::new));
    }

    /** Each sequence with its next value. */
    private static List<String> positions(ImportRun run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run.out()
                .lines()
                .filter(line -> line.contains("would be created") && line.contains("|"))
                .map(line -> line.split("\\s*\\|\\s*", -1))
                .map(cells -> cells[1] + " " + cells[4])
                .sorted()
                .toList();
    }

    private void assertSameAsDatabase(int sequences) {
        assertThat(positions(run("--dialect=h2")))
                .hasSize(sequences)
                .isEqualTo(positions(ImportRun.of(database, TO, "--dry-run", "--margin=0")));
    }

    private void assertSameAsFlyway(int sequences) throws Exception {
        try (Connection open = DriverManager.getConnection(database)) {
            Flyway.configure()
                    .dataSource(open.getMetaData().getURL(), "", "")
                    .locations("filesystem:" + folder)
                    .load()
                    .migrate();
            assertSameAsDatabase(sequences);
        }
    }

    private void assertSameAsLiquibase(Path root, String changelog, int sequences)
            throws Exception {
        try (Liquibase liquibase =
                new Liquibase(
                        changelog,
                        new DirectoryResourceAccessor(root),
                        new JdbcConnection(DriverManager.getConnection(database)))) {
            liquibase.update("");
            assertSameAsDatabase(sequences);
        }
    }

    @Test
    void readsWhatFlywayApplies() throws Exception {
        writeInOrder(
                "",
                "beforeMigrate.sql",
                "V1.sql",
                "z/V1_2__b.sql",
                "V1.10__a.SQL",
                "a/b/V002__c.sql",
                "V10__d.sql",
                "afterVersioned.sql",
                "R__a_z.sql",
                "R__aB.sql",
                "afterMigrateApplied.sql",
                "afterMigrate__1.sql",
                "afterMigrate__2.sql");
        write("afterEachMigrate.sql", "SELECT NEXT VALUE FOR s0");
        write("V11__empty.sql", "-- nothing");
        for (String other : List.of("U10__d.sql", "afterClean.sql", ".old/V12__e.sql")) {
            write(other, "DROP SEQUENCE s1");
        }
        write("README.md", "Migrations");

        assertSameAsFlyway(12);
        assertThat(run().err())
                .contains(
                        "Read 14 files in the order of Flyway, up to afterMigrate__2.sql.",
                        "(undo scripts): U10__d.sql.",
                        "afterClean.sql",
                        "(hidden): .old.")
                .doesNotContain("README");
    }

    @Test
    void beginsAtFlywaysLatestBaseline() throws Exception {
        writeInOrder("", "B3__all.sql", "V3.1__next.sql", "R__views.sql");
        for (String replaced : List.of("V1__a.sql", "B2__b.sql", "V3.0__c.sql")) {
            write(replaced, "CREATE SEQUENCE replaced");
        }

        assertSameAsFlyway(3);
    }

    @Test
    void readsWhatLiquibasesIncludeAllApplies(@TempDir Path root) throws Exception {
        folder = root.resolve("changes");
        writeInOrder(HEADER, "10.sql", "2-a.sql", "2/b.sql", "B.sql", "a.sql");
        write("raw.sql", "SELECT NEXT VALUE FOR s4");
        write(
                "z.sql",
                """

                -- liquibase formatted sql
                -- changeset ann:no-semicolon
                CREATE SEQUENCE a START WITH 10
                --rollback DROP SEQUENCE a;
                --changeset ann:delimiter endDelimiter://
                CREATE SEQUENCE b START WITH 20
                //
                CREATE SEQUENCE c START WITH 30//
                /* liquibase rollback
                DROP SEQUENCE b;
                */
                --changeset ann:ignored ignore:true
                DROP SEQUENCE a;
                --changeset ann:lines context:live
                --ignoreLines:1
                DROP SEQUENCE b;
                --ignoreLines:start
                DROP SEQUENCE c;
                --ignoreLines:end
                CREATE SEQUENCE d START WITH 40;
                """);
        write("../master.yaml", "databaseChangeLog:\n  - includeAll:\n      path: changes/\n");

        assertSameAsLiquibase(root, "master.yaml", 9);
    }

    @Test
    void followsLiquibasesChangelogs() throws Exception {
        writeInOrder(
                HEADER, "db/z first.sql", "db/more/1.sql", "db/more/2.sql", "db/b.sql", "db/a.sql");
        write(
                "db/master.xml",
                """
                <?xml version="1.0" encoding="UTF-8"?>
                <databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
                    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                    xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
                        http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
                  <!-- <include file="db/a.sql"/> -->
                  <include relativeToChangelogFile="true" file="z first.sql"/>
                  <include file="db/second.yaml"/>
                  <include file="db/third.json"/>
                </databaseChangeLog>
                """);
        write(
                "db/second.yaml",
                """
                databaseChangeLog:
                  # - include: {file: db/a.sql}
                  - includeAll:
                      path: db/more/
                  - include: {file: 'b.sql', relativeToChangelogFile: true}
                """);
        write("db/third.json", "{\"databaseChangeLog\":[{\"include\":{\"file\":\"db/a.sql\"}}]}");

        assertSameAsLiquibase(folder, "db/master.xml", 5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "golang-migrate | 1_a.up.sql 2_b.up.sql 10_c.up.sql | 10_c.down.sql",
                "Prisma | 0_init/migration.sql 1_a/migration.sql 10_b/migration.sql | 10_b/down.sql",
                "Supabase | 20240101000000_c.sql 20240102000000_b.sql 20250101000000_a.sql | .a.sql",
                "Supabase | supabase/migrations/20240101120000_a.sql supabase/migrations/20240101_b.sql"
                        + " supabase/migrations/3_c.sql | supabase/migrations/20200101000000_init.sql"
            })
    void ordersTheFilesOfOtherTools(String tool, String files, String leftOut) throws Exception {
        writeInOrder("", files.split(" ", -1));
        write(leftOut, "CREATE SEQUENCE left_out");

        ImportRun run = run();

        assertThat(positions(run)).containsExactly("s0 3", "s1 2", "s2 1");
        assertThat(run.err()).contains("3 files in the order of " + tool, leftOut);
    }

    @Test
    void doesNotDetectMySqlFromBackticksInComments() throws Exception {
        write("1_a/migration.sql", "CREATE TABLE \"User\" (\"id\" SERIAL, \"old\" TEXT);");
        write(
                "2_b/migration.sql",
                "/*\n - You are about to drop `old`.\n*/\nALTER TABLE \"User\" DROP COLUMN \"old\";");
        write("migration_lock.toml", "provider = \"postgresql\"");

        assertThat(positions(run())).containsExactly("User_id_seq 1");
    }

    @Test
    void doesNotChooseBetweenTheDefinitionsOfTwoContexts() throws Exception {
        String changeSet =
                "--changeset ann:%1$s context:%1$s\nCREATE SEQUENCE IF NOT EXISTS a START WITH %2$d;\n";
        write(
                "1.sql",
                "--liquibase formatted sql\n"
                        + changeSet.formatted("test", 1)
                        + changeSet.formatted("prod", 500_000));

        ImportRun run = run();

        assertThat(run.exitCode()).isOne();
        assertThat(run.line("a")).contains("line 5", "runs only under a condition");
    }

    @Test
    void namesTheFileAndLineOfEachCause() throws Exception {
        write(
                "1.sql",
                HEADER
                        + "CREATE SEQUENCE a;\n--rollback DROP SEQUENCE a;\n--changeset ann:2\nSELECT setval('a', 1 + 1)");
        write("2.sql", "CREATE SEQUENCE b;\nSELECT setval('b', 1 + 1)");

        ImportRun run = run();

        assertThat(run.line("a"))
                .contains(folder.resolve("1.sql") + ", line 6: ", "apply the migrations");
        assertThat(run.line("b")).contains(folder.resolve("2.sql") + ", line 2: ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "V1__a.sql | v2__b.sql | | 1 | do not say whether or when these files run: v2__b.sql",
                "V1__a.sql | V2_b.sql | | 1 | V2_b.sql",
                "V1__a.sql | V2__b.sql.gz | | 1 | V2__b.sql.gz",
                "V1__a.sql | afterEachMigrateStatement.sql | | 1 | afterEachMigrateStatement.sql",
                "1_a.up.sql | old/2_b.up.sql | | 1 | old/2_b.up.sql",
                "1_a.sql | seed.sql | | 1 | seed.sql",
                "1_a.sql | 2_b.go | | 1 | 2_b.go",
                "1_a/migration.sql | 2_b/migrate.sql | | 1 | 2_b/migrate.sql",
                "1_a.up.sql | embed.go | | 0 | (not SQL): embed.go",
                "V1__a.sql | V2__B.java | | 2 | V2__B.java is a migration that is not SQL",
                "V1__a.sql | V1__a.sql.conf | shouldExecute=false | 2 | .conf, line 1: shouldExecute",
                "V1__a.sql | mysql/V1.0__b.sql | | 2 | have the same version",
                "V1__a.sql | V2__b.sql | ~DROP TABLE ${name} | 2 | V2__b.sql has the unresolved placeholder \"${name}\" in line 2",
                "1_a_up.sql | 1_a_down.sql | | 2 | have the same version",
                "2_a.sql | 10_b.sql | | 2 | by name, but after it by number",
                "pg/1_a.up.sql | my/1_a.up.sql | | 2 | different sets of migrations",
                "a.sql | b.sql | | 2 | is a directory without SQL migrations",
                "a.sql | m.yaml | databaseChangeLog:~- changeSet: | 2 | m.yaml, line 2: changeSet is not evaluated",
                "a.sql | m.xml | <databaseChangeLog>~~<include file='b.sql'/> | 2 | m.xml, line 3: the folder has no",
                "a.sql | b.sql | --liquibase formatted sql~--include file:c.sql | 1 | b.sql, line 2: the include",
                "rollback/a.sql | b.sql | --liquibase formatted sql | 1 | these files run: rollback/a.sql"
            })
    void reportsEverythingThatItSkips(
            String first, String second, @Nullable String text, int exitCode, String message)
            throws Exception {
        write(first, "CREATE SEQUENCE a");
        write(second, text == null ? "" : text.replace('~', '\n'));

        ImportRun run = run();

        assertThat(run.out() + run.err()).contains(message);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }
}

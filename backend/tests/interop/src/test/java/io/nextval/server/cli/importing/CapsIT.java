package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** {@code nextval import --caps}, whose statements PostgreSQL then runs. */
@Timeout(120)
final class CapsIT {
    private static final String TO = "jdbc:nextval:mem:import-caps";
    private static final String[] SHARED = {
        "CREATE TABLE owners (id int GENERATED ALWAYS AS IDENTITY)",
        "CREATE SEQUENCE \"it's; \"\"Pets\"\"\" INCREMENT 50",
        "CREATE SEQUENCE down INCREMENT -1",
        "CREATE SEQUENCE wheel MAXVALUE 5000 CYCLE",
        "CREATE SEQUENCE earlier"
    };

    @TempDir private Path directory = Path.of("");

    @Test
    void everySourceStopsBeforeTheValuesOfTheCluster() throws Exception {
        Path file = directory.resolve("caps.sql");
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
                Connection cluster = DriverManager.getConnection(TO);
                Connection eu = postgres.getPostgresDatabase().getConnection();
                Connection us = newDatabase(postgres, eu, "us")) {
            Sql.run(eu, SHARED);
            Sql.run(us, SHARED);
            Sql.run(eu, "CREATE SEQUENCE halves MAXVALUE 999", "CREATE SEQUENCE only_eu");
            Sql.run(
                    us,
                    "CREATE SEQUENCE halves MINVALUE 1000",
                    "SELECT setval('owners_id_seq', 7)");
            Sql.run(cluster, "CREATE SEQUENCE earlier");
            String first = postgres.getJdbcUrl("postgres", "postgres");
            String second = "--from=" + postgres.getJdbcUrl("postgres", "us");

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
            assertThat(file)
                    .hasContent(script + "ALTER SEQUENCE \"billing\".\"bills\" MAXVALUE 999;");
        }
    }

    private static Connection newDatabase(EmbeddedPostgres postgres, Connection admin, String name)
            throws SQLException {
        Sql.run(admin, "CREATE DATABASE " + name);
        return postgres.getDatabase("postgres", name).getConnection();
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

        assertRefused(ImportRun.of("jdbc:h2:mem:caps", TO, caps), "jdbc:postgresql: URL");
        assertRefused(ImportRun.of(source, TO, caps, "--margin=1"), "--margin of at least 2");
        assertRefused(ImportRun.of(source, TO, "--caps=" + directory), "not a regular file");
        assertRefused(ImportRun.of(source, TO, caps + "/below"), "there is no directory");
    }

    private static void assertRefused(ImportRun run, String reason) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(2);
        assertThat(run.err()).contains(reason);
    }
}

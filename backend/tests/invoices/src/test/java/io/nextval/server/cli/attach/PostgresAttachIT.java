package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;
import static io.nextval.server.cli.attach.Site.section;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code nextval attach} on PostgreSQL. */
@SuppressWarnings("NullAway.Init")
final class PostgresAttachIT extends AbstractGuardIT {
    private SharedPostgres postgres;

    @Override
    AutoCloseable startServer(Path in) throws IOException {
        postgres = SharedPostgres.lease();
        return postgres;
    }

    @Override
    String createDatabase(String name) throws SQLException {
        Sql.execute(postgres.url("postgres", "postgres"), "CREATE DATABASE " + name);
        return postgres.url("postgres", name);
    }

    @Override
    String[] corrected(String update) {
        return new String[] {"BEGIN", "SET LOCAL nextval.correction = 'on'", update, "COMMIT"};
    }

    @Override
    String caselessText(Site site) throws SQLException {
        site.execute(
                "CREATE COLLATION caseless (provider = icu, locale = 'und@colStrength=secondary', deterministic = false)");
        return "text COLLATE caseless";
    }

    @Override
    String timestamp() {
        return "timestamp";
    }

    @Test
    void rewritesNothingAndStallsNoWriterWhileItIsBlocked() throws Exception {
        Site site = site("busy");
        site.execute(INSERT + "(1, 'acme', 'paid', '2026-01-02', 'INV-2026-1')");
        String storage =
                "SELECT relfilenode, (SELECT xmin FROM invoice WHERE id = 1) FROM pg_class WHERE relname = 'invoice'";
        List<String> before = site.rows(storage);
        CompletableFuture<String> attach;
        try (Connection report = DriverManager.getConnection(site.database());
                Statement statement = report.createStatement()) {
            report.setAutoCommit(false);
            statement.execute("SELECT * FROM invoice");
            assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply", "--timeout=1")))
                    .contains("another transaction has blocked invoice");
            attach = CompletableFuture.supplyAsync(() -> site.apply(YEARLY));
            for (int id = 2; id <= 3; id++) {
                await().atMost(Duration.ofSeconds(60))
                        .pollInterval(Duration.ofMillis(10))
                        .until(
                                () ->
                                        !site.rows(
                                                        "SELECT 1 FROM pg_locks WHERE NOT granted AND relation = 'invoice'::regclass")
                                                .isEmpty());
                site.execute(
                        "SET lock_timeout = '3s'",
                        INSERT + "(" + id + ", 'acme', 'open', '2026-01-02', NULL)");
            }
            assertThat(attach).isNotDone();
        }
        assertThat(attach.get()).contains("is attached");
        assertThat(site.rows(storage)).isEqualTo(before);
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-2", "INV-2026-3");
    }

    @Test
    void repairsAnInvalidIndexAndADisabledGuardAndAllowsAlterColumn() throws Exception {
        Site site = site("repair");
        site.apply(WHEN, YEARLY);
        site.execute(
                "UPDATE pg_index SET indisvalid = false WHERE indexrelid::regclass::text LIKE 'nextval%'",
                "ALTER TABLE invoice DISABLE TRIGGER USER");
        assertThat(site.run(0, "number", "--table-file=" + site.file(), "--dry-run"))
                .contains("because it is invalid", "no guard trigger");
        site.apply(WHEN);
        assertThat(
                        site.rows(
                                "SELECT indisvalid FROM pg_index WHERE indrelid = 'invoice'::regclass"))
                .containsExactly("t", "t", "t", "t");
        assertThat(site.rows("SELECT count(*) FROM pg_proc WHERE proname LIKE 'nextval\\_%'"))
                .containsExactly("3"); // the guard, its strict part and the record
        site.execute(
                "ALTER TABLE invoice ALTER code TYPE varchar(80), ALTER status TYPE text, ALTER tenant TYPE text",
                INSERT + "(1, 'acme', 'open', '2026-01-02', NULL)");
        site.number();
    }

    @Test
    void psqlRunsTheMigration() throws Exception {
        String psql = System.getProperty("nextval.psql");
        assumeTrue(psql != null, "no psql in -Dnextval.psql");
        assertClientRunsMigration(
                psql,
                "-X",
                "-vON_ERROR_STOP=1",
                "-h127.0.0.1",
                "-p" + postgres.port(),
                "-Upostgres");
    }

    @Test
    void theSearchUsesTheIndexOfTheDueRows() throws Exception {
        Site site = site("search", "code text NOT NULL DEFAULT '/'");
        site.execute(
                "INSERT INTO invoice SELECT n, 'acme', 'paid', '2026-01-02', 'INV-2026-' || n FROM generate_series(1, 45000) n");
        site.apply(WHEN, YEARLY, "--placeholder=/");
        assertThat(site.takenOver()).containsExactly("acme|1|45000");
        site.execute("ANALYZE invoice");
        assertThat(
                        site.rows(
                                "EXPLAIN SELECT id FROM invoice WHERE (code IS NULL OR code = '/') AND (status <> 'draft') ORDER BY issued_on, id"))
                .anyMatch(line -> line.contains("nextval_invoice_due_"));
    }

    @Test
    void reusesTheIndexesOfATableAndNeverWritesAPassword() throws Exception {
        Site site = site("reuse", "code text, uid uuid NOT NULL DEFAULT gen_random_uuid() UNIQUE");
        site.execute(
                "CREATE UNIQUE INDEX ON invoice (tenant, code) NULLS NOT DISTINCT WHERE code IS NOT NULL");
        site.execute("CREATE INDEX ON invoice (issued_on, id) WHERE code IS NULL");
        Site secret =
                new Site(
                        site.name(),
                        site.database() + "&password=hunter2&ssl=false",
                        site.cluster(),
                        site.directory());
        assertThat(secret.apply(YEARLY, "--key-column=uid"))
                .doesNotContain("INDEX", "ALTER TABLE", "hunter2")
                .contains("lacks the URL's password");
        assertThat(Files.readString(site.file())).contains("user=postgres&ssl=false\n");
    }

    @Test
    void notifiesOfDueRowsInAPartitionedTableThatWasRenamed() throws Exception {
        Site site = empty("parts");
        site.execute(
                "CREATE SCHEMA \"Sales\"",
                "CREATE TABLE \"Sales\".bill (id bigint, issued_at timestamptz NOT NULL, data jsonb, n integer) PARTITION BY RANGE (issued_at)",
                "CREATE TABLE \"Sales\".old PARTITION OF \"Sales\".bill FOR VALUES FROM (MINVALUE) TO ('2026-01-01')",
                "CREATE TABLE recent PARTITION OF \"Sales\".bill DEFAULT",
                "INSERT INTO \"Sales\".bill VALUES (1, '2025-06-01', '{\"final\": 1}', 1), (2, '2026-06-01', '{}', NULL)");
        String output =
                site.run(
                        0,
                        "attach",
                        "--database=" + site.database(),
                        "--table=parts.s=\"Sales\".bill",
                        "--number-column=n",
                        "--date-column=issued_at",
                        "--when=data ? 'final'",
                        "--sequence-options=PER YEAR TIME ZONE 'Asia/Tokyo'",
                        "--notify",
                        "--apply",
                        "--write-table-file=" + site.file());
        assertThat(output).contains("wait for each other", "covers one partition");
        assertDuplicate(site, "INSERT INTO \"Sales\".bill VALUES (3, '2025-07-01', '{}', 1)");
        site.execute("ALTER TABLE \"Sales\".bill RENAME TO doc");
        try (Connection listener = DriverManager.getConnection(site.database());
                Statement statement = listener.createStatement()) {
            statement.execute("LISTEN nextval_due");
            statement.execute("UPDATE \"Sales\".doc SET data = '{\"final\": 1}', n = NULL");
            statement.execute("UPDATE \"Sales\".doc SET data = '{\"final\": 2}'");
            statement.execute(
                    "INSERT INTO \"Sales\".doc VALUES (4, '2026-06-02', '{}'), (5, '2026-06-02', '{\"final\": 1}')");
            assertThat(listener.unwrap(PGConnection.class).getNotifications())
                    .extracting(PGNotification::getParameter)
                    .containsExactly("Sales.doc:2", "Sales.doc:5");
        }
        Files.writeString(site.file(), Files.readString(site.file()).replace(".bill", ".doc"));
        site.number();
        assertThat(site.rows("SELECT n FROM \"Sales\".doc ORDER BY id"))
                .containsExactly("1", "1", "", "2");
        assertThat(site.run(0, "attach", "--table-file=" + site.file(), "--notify"))
                .contains("The table lacks nothing");
        String without = site.run(0, "attach", "--table-file=" + site.file(), "--apply");
        site.runScript(section(without, "The way back"));
        assertThat(site.rows("SELECT count(*) FROM pg_trigger")).containsExactly("0");
    }

    @Test
    void warnsOfRowLevelSecurityAndNamesAMissingPrivilege() throws Exception {
        Site site = site("policy");
        site.execute(
                "CREATE USER clerk",
                "GRANT SELECT, UPDATE ON invoice TO clerk",
                "ALTER TABLE invoice ENABLE ROW LEVEL SECURITY");
        Site clerk =
                new Site(
                        site.name(),
                        postgres.url("clerk", "policy"),
                        site.cluster(),
                        site.directory());
        assertThat(clerk.run(2, "attach", clerk.invoice(YEARLY, "--apply")))
                .contains("row-level security");
        site.execute("ALTER TABLE invoice DISABLE ROW LEVEL SECURITY");
        assertThat(clerk.run(1, "attach", clerk.invoice(YEARLY, "--apply")))
                .contains("as the table's owner");
        site.apply(YEARLY);
        site.execute("ALTER TABLE invoice ENABLE ROW LEVEL SECURITY");
        assertThat(clerk.run(0, "number", clerk.invoice("--dry-run", "--key-column=nextval_key")))
                .contains("row-level security may hide rows");
    }
}

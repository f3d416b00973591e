package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;
import static io.nextval.server.cli.attach.Site.section;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What {@code nextval attach} does in every database. */
abstract class AbstractAttachIT extends AttachFixture {
    /** The statements of a deliberate correction, around this one. */
    abstract String[] corrected(String update);

    /** A type of text whose comparisons ignore case. */
    abstract String caselessText(Site site) throws SQLException;

    /** A type of timestamp with microseconds and without an offset. */
    abstract String timestamp();

    String quoted(String name) {
        return '"' + name + '"';
    }

    /**
     * Runs a migration with the database's own client, whose arguments are followed by the site's
     * name.
     */
    final void assertClientRunsMigration(String... client) throws Exception {
        Site site = site("client");
        Path file = site.directory().resolve("client.sql");
        site.run(0, "attach", site.invoice(WHEN, YEARLY, "--migration-file=" + file));
        Process process =
                new ProcessBuilder(with(List.of(client), site.name()))
                        .redirectInput(file.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(site.apply(WHEN, YEARLY)).contains("The table lacks nothing");
    }

    @Test
    void pointsToAWrongDateColumnAndAMissingPeriod() throws Exception {
        Site site = site("hints");
        site.execute(
                INSERT + "(1, 'acme', 'paid', '2026-06-02', 'INV-2025-1')",
                INSERT + "(2, 'acme', 'paid', '2026-06-02', 'INV-2026-1')");
        String format = "FORMAT 'INV-{YYYY}-{N}'";

        assertThat(site.run(0, "attach", site.invoice("--sequence-options=PER YEAR " + format)))
                .contains("rows' dates: 1 of 2. Check date-column");
        assertThat(site.run(1, "attach", site.invoice("--sequence-options=" + format)))
                .contains("INV-2025-1 and INV-2026-1 on ids", "check the sequence's PER");
    }

    @Test
    void refusesAWrongPlaceholderOrDateAndNamesAnUnusedKey() throws Exception {
        Site site = site("slips", "code varchar(40) DEFAULT 'DRAFT' NOT NULL");
        site.execute(INSERT + "(1, 'acme', 'paid', '2025-06-02', 'INV-2026-1')");
        String options = "--sequence-options=PER YEAR FORMAT 'INV-{YYYY}-{N}'";

        assertThat(site.run(2, "attach", site.invoice(options, "--placeholder=/")))
                .contains("has the default 'DRAFT'");
        assertThat(site.run(2, "attach", site.invoice(options, "--placeholder=DRAFT")))
                .contains("Check date-column");

        site.execute("UPDATE invoice SET issued_on = '2026-06-02'");
        String unused = site.apply(options, "--placeholder=DRAFT");
        assertThat(site.run(2, "number", site.invoice("--dry-run", "--placeholder=DRAFT")))
                .contains("has no key-column", "nextval attach");
    }

    @Test
    void takesOverEveryCounterAndCatchesUpWhenRepeated() throws Exception {
        Site site = site("takeover");
        site.execute(
                INSERT
                        + "(1, 'acme', 'paid', '2025-12-30', 'INV-2025-1'), (2, 'acme', 'paid', '2026-01-02', 'INV-2026-1'),"
                        + "(3, 'acme', 'paid', '2026-01-02', 'INV-2025-2'), (4, 'o''hara', 'paid', '2026-01-02', 'INV-2026-1'),"
                        + "(5, 'acme', 'draft', '2026-01-03', NULL), (6, 'acme', 'open', '2026-01-03', NULL)");
        assertThat(site.run(0, "attach", site.invoice(WHEN, YEARLY)))
                .contains(
                        "ADD COLUMN",
                        "WITH SERIES WITH ACCOUNTS PROTECTED;",
                        "series => 'o''hara'",
                        "key-column = nextval_key",
                        "has no unique constraint on its number",
                        "Nothing was changed");
        assertThat(site.takenOver()).isEmpty();
        assertRefused(site, "SELECT nextval_key FROM invoice", "nextval_key");

        site.apply(WHEN, YEARLY, LENIENT);
        assertThat(site.takenOver()).containsExactly("acme|1|2", "acme|1|1", "o'hara|1|1");
        assertThat(site.rows("SELECT id FROM invoice WHERE nextval_key IS NOT NULL ORDER BY id"))
                .containsExactly("5", "6");
        assertThat(site.apply(WHEN, YEARLY))
                .contains("The table lacks nothing", "no counter is behind");

        site.execute(INSERT + "(7, 'acme', 'paid', '2026-01-03', 'INV-2026-2')");
        assertThat(site.run(1, "number", "--table-file=" + site.file(), "--dry-run"))
                .contains("id 7 has INV-2026-2, but the next number is 2");
        site.run(0, "attach", "--table-file=" + site.file(), "--apply");
        site.execute(INSERT + "(8, 'acme', 'open', '2025-12-31', NULL)");
        site.number();
        assertThat(site.codes()).endsWith("", "INV-2026-3", "INV-2026-2", "INV-2025-3");
        assertThat(site.apply(WHEN)).contains("The table lacks nothing");
        site.run(0, "audit", "--table-file=" + site.file());
    }

    @Test
    void theGuardUndoesStaleWritesAndRefusesOtherValues() throws Exception {
        Site site = empty("guard");
        String text = caselessText(site);
        site.execute(
                table("invoice", "code " + text).replace("tenant varchar(20)", "tenant " + text));
        site.execute(INSERT + "(1, 'acme', 'paid', '2026-01-02', 'INV-2026-1')");
        site.apply(WHEN, YEARLY, LENIENT);
        site.execute(
                INSERT + "(2, 'acme', 'open', '2026-01-02', NULL)",
                "INSERT INTO invoice (id, status, nextval_key) VALUES (3, 'draft', NULL), (4, 'draft', '00000000-0000-0000-0000-000000000000')");
        assertThat(site.rows("SELECT nextval_key FROM invoice WHERE id > 1"))
                .doesNotHaveDuplicates()
                .allMatch(key -> key.matches(".*[1-9a-f].*"));
        site.execute(
                "UPDATE invoice SET issued_on = '2026-01-02'",
                "UPDATE invoice SET issued_on = NULL");
        assertThat(site.rows("SELECT id FROM invoice WHERE issued_on IS NULL ORDER BY id"))
                .containsExactly("3", "4");
        site.number();
        String all = "SELECT id, tenant, issued_on, code, nextval_key FROM invoice ORDER BY id";
        List<String> before = site.rows(all);
        site.execute(
                "UPDATE invoice SET code = NULL, nextval_key = NULL, issued_on = NULL, status = 'sent' WHERE id <= 2",
                "UPDATE invoice SET code = '', tenant = 'ACME' WHERE id <= 2",
                "UPDATE invoice SET nextval_key = '00000000-0000-0000-0000-000000000000' WHERE id > 1");
        assertThat(site.rows(all)).isEqualTo(before).startsWith("1|acme|2026-01-02|INV-2026-1|");
        assertThat(site.rows("SELECT status FROM invoice WHERE id = 2")).containsExactly("sent");

        String key = "nextval_key = '11111111-1111-4111-8111-111111111111'";
        assertRefused(site, "UPDATE invoice SET " + key + " WHERE id = 3", "a row keeps its key");
        assertRefused(
                site,
                "UPDATE invoice SET code = 'inv-2026-2' WHERE id = 2",
                "keeps its number. For a deliberate correction, first run " + corrected("")[1]);
        assertRefused(site, "UPDATE invoice SET tenant = 'beta' WHERE id = 2", "keeps its series");
        assertRefused(site, "UPDATE invoice SET tenant = NULL WHERE id = 2", "keeps its series");
        assertRefused(
                site,
                "UPDATE invoice SET issued_on = '2026-01-03', code = NULL WHERE id = 2",
                "keeps its date");
        site.execute(
                "UPDATE invoice SET " + key + " WHERE id = 1",
                "UPDATE invoice SET tenant = 'beta', issued_on = '2026-05-05' WHERE id = 3");
        assertDuplicate(site, INSERT + "(5, 'acme', 'paid', '2026-03-03', 'INV-2026-2')");
        assertDuplicate(
                site,
                "INSERT INTO invoice (id, nextval_key) SELECT 5, nextval_key FROM invoice WHERE id = 2");

        List<String> statements =
                new ArrayList<>(List.of(corrected("UPDATE invoice SET code = NULL WHERE id = 2")));
        statements.add("UPDATE invoice SET code = NULL WHERE id = 1");
        site.execute(statements.toArray(String[]::new));
        assertThat(site.codes()).startsWith("INV-2026-1", "");
        site.number();
        assertThat(site.codes()).startsWith("INV-2026-1", "INV-2026-2");
    }

    @Test
    void thePrintedMigrationAndTheWayBackRun() throws Exception {
        Site site = site("printed");
        site.execute(
                INSERT
                        + "(1, 'acme', 'paid', '2026-01-02', 'INV-2026-1'), (2, 'acme', 'open', '2026-01-02', NULL)");
        Path file = site.directory().resolve("printed.sql");
        String plan = site.run(0, "attach", site.invoice(WHEN, YEARLY, "--migration-file=" + file));
        assertThat(Files.readString(file)).isEqualTo(section(plan, "Migration") + "\n");
        site.runScript(Files.readString(file));
        String applied = site.apply(WHEN, YEARLY);
        assertThat(applied).contains("The table lacks nothing");
        assertThat(section(applied, "The way back")).isEqualTo(section(plan, "The way back"));
        site.number();

        site.runScript(section(applied, "The way back"));
        site.execute("UPDATE invoice SET code = 'INV-2026-2'");
        assertThat(site.rows("SELECT id, code FROM invoice WHERE nextval_key IS NOT NULL"))
                .containsExactly("2|INV-2026-2");
        assertThat(site.codes()).containsExactly("INV-2026-2", "INV-2026-2");
    }

    @Test
    void reportsAConditionThatALaterStateNoLongerMeets() throws Exception {
        Site site = site("later");
        site.execute(
                INSERT
                        + "(1, 'acme', 'paid', '2026-01-02', 'INV-2026-1'), (2, 'acme', 'open', '2026-01-02', 'INV-2026-2')");
        String open = "--when=status = 'open'";
        assertThat(site.run(1, "attach", site.invoice(open, YEARLY)))
                .contains("numbered rows whose status is paid do not meet the condition (when): 1");
        site.run(0, "attach", site.invoice(open, YEARLY, "--accept-old-numbers"));
        site.run(0, "attach", site.invoice(WHEN, YEARLY));
        site.run(0, "attach", site.invoice(WHEN + " AND id > 2", YEARLY));
    }

    @Test
    void reportsOldFaultsAndBuildsTheConstraintBesideThem() throws Exception {
        Site site = site("faults");
        site.execute(
                INSERT
                        + "(1, 'acme', 'paid', '2026-01-02', 'INV-2026-1'), (2, 'acme', 'paid', '2026-01-02', 'INV-2026-1'),"
                        + "(3, 'acme', 'paid', '2026-01-02', 'INV-2026-5'), (4, 'acme', 'paid', '2026-01-02', 'R 7'),"
                        + "(5, 'acme', 'cancelled', '2026-01-02', NULL), (6, 'acme', 'draft', NULL, NULL), (7, 'acme', 'draft', NULL, NULL)");
        String output = site.run(1, "attach", site.invoice(WHEN, YEARLY, "--apply"));
        assertThat(output)
                .contains(
                        "gaps in the old numbers: 1 (series acme, 2026: 2 to 4, after INV-2026-1)",
                        "INV-2026-1 on ids 1 and 2",
                        "id 4 has R 7",
                        "rows whose status is cancelled would get numbers: 1")
                .containsPattern(
                        "gets a number +1  status is cancelled\nstays a draft +2  status is draft");
        assertUnchanged(site);
        site.apply(WHEN, YEARLY, "--accept-old-numbers", LENIENT);
        assertThat(site.takenOver()).containsExactly("acme|1|5");
        assertDuplicate(site, INSERT + "(8, 'acme', 'paid', '2026-01-02', 'INV-2026-5')");
        site.execute(INSERT + "(9, NULL, 'paid', '2026-01-02', 'INV-2026-9')");
        assertDuplicate(site, INSERT + "(10, NULL, 'paid', '2026-01-02', 'INV-2026-9')");
        assertThat(site.apply("--when=status IN ('open', 'paid')", "--accept-old-numbers"))
                .contains("- gaps in the old numbers");
        site.number();
    }

    @Test
    void twoSequencesShareATableWithAPlaceholderAndBareNumbers() throws Exception {
        Site site =
                site(
                        "kinds",
                        "code integer NOT NULL DEFAULT 0, kind varchar(10) NOT NULL DEFAULT 'invoice'");
        String insert = "INSERT INTO invoice (id, tenant, issued_on, code, kind) VALUES ";
        site.execute(
                insert
                        + "(1, 'a', '2026-04-05', 1, 'invoice'), (2, 'a', '2026-04-06', 1, 'invoice'), (3, 'a', '2026-04-06', 1, 'credit'), (4, 'a', '2026-04-07', 0, 'invoice'), (5, 'a', '2026-04-07', 0, 'credit')");
        String fiscal = "--sequence-options=PER YEAR STARTING MONTH 4 DAY 6";
        assertThat(site.run(2, "attach", site.invoice(fiscal, "--where=kind = 'invoice'")))
                .contains("placeholder");
        site.apply(fiscal, "--placeholder=0", "--where=kind = 'invoice'", LENIENT);
        site.execute(
                "UPDATE invoice SET code = 2 WHERE id = 3",
                "UPDATE invoice SET code = 1 WHERE id = 3");
        Path credits = site.directory().resolve("credits.table");
        Files.writeString(
                credits,
                Files.readString(site.file())
                        .replace("invoices", "credits")
                        .replace("'invoice'", "'credit'"));
        String second = site.run(0, "attach", "--table-file=" + credits, fiscal, "--apply");
        assertThat(second).doesNotContainPattern("(ADD|DROP) COLUMN (IF .*)?nextval_key");
        site.number();
        site.run(0, "number", "--table-file=" + credits, "--once");
        site.execute("UPDATE invoice SET code = 0");
        assertThat(site.codes()).containsExactly("1", "1", "1", "2", "2");
        assertDuplicate(site, insert + "(6, 'a', '2027-04-05', 2, 'invoice')");
        assertDuplicate(site, insert + "(6, 'a', '2027-04-05', 2, 'credit')");
        site.execute(
                insert
                        + "(6, 'a', '2027-04-06', 0, 'credit'), (7, 'a', '2027-04-06', 0, 'credit'), (8, 'a', '2027-04-06', 1, 'credit')");
        assertRefused(site, "UPDATE invoice SET kind = 'quote' WHERE id = 1", "keeps its sequence");
        assertThat(site.apply("--placeholder=0", "--where=kind = 'invoice'"))
                .contains("The table lacks nothing");
    }

    @Test
    void aTimestampMayComeBackWithLessPrecision() throws Exception {
        Site site = empty("stamps");
        site.execute(
                table("invoice", "code integer")
                        .replace("issued_on date", "issued_on " + timestamp()));
        site.execute(
                INSERT
                        + "(1, 'a', 'paid', '2026-06-30 10:00:00', 1), (2, 'a', 'paid', '2026-12-31 23:30:00.123456', 1), (3, 'a', 'open', '2027-01-01 08:00:00', NULL)");
        assertThat(site.run(2, "attach", site.invoice("--sequence-options=PER YEAR")))
                .contains("TIME ZONE");
        String berlin = "--sequence-options=PER YEAR TIME ZONE 'Europe/Berlin'";
        assertThat(site.run(1, "attach", site.invoice(berlin))).contains("Set timestamp-zone");
        site.apply(berlin, "--timestamp-zone=UTC", LENIENT);
        site.number();
        site.execute(
                "UPDATE invoice SET issued_on = '2026-12-31 23:30:00.123' WHERE id = 2",
                "UPDATE invoice SET issued_on = '2026-12-31 23:30:00' WHERE id = 2");
        assertThat(site.codes()).containsExactly("1", "1", "2");
        assertRefused(
                site,
                "UPDATE invoice SET issued_on = '2026-12-31 23:30:02' WHERE id = 2",
                "keeps its date");
        assertDuplicate(site, INSERT + "(4, 'a', 'paid', '2026-02-02 10:00:00', 1)");
    }

    @Test
    void aRenamedTableKeepsItsGuardAndAClonedRowIsHeld() throws Exception {
        Site site = site("clone");
        site.execute(INSERT + "(1, 'acme', 'open', '2026-01-02', NULL)");
        site.apply(YEARLY);
        site.number();
        site.execute("ALTER TABLE invoice RENAME TO archive", table("invoice", "code varchar(40)"));
        Path archive = site.directory().resolve("archive.table");
        Files.writeString(
                archive,
                Files.readString(site.file()).replace("table = invoice", "table = archive"));
        // Only the trigger that stands in for a unique index names its table.
        assertThat(
                        section(
                                        site.run(0, "attach", "--table-file=" + archive, "--apply"),
                                        "Migration")
                                .lines()
                                .filter(line -> line.startsWith("-- ")))
                .isSubsetOf(
                        "-- The table lacks nothing.",
                        Migration.HEADER.strip(),
                        "-- Two documents cannot have the same number.");
        site.apply("--accept-counters-ahead");
        site.execute(
                "UPDATE archive SET code = NULL",
                "INSERT INTO invoice (id, tenant, issued_on, nextval_key) SELECT 9, tenant, issued_on, nextval_key FROM archive");
        assertThat(site.run(1, "number", "--table-file=" + site.file(), "--held"))
                .contains("another row has that key too", "archive");
        site.run(1, "number", "--table-file=" + site.file(), "--once");
        assertThat(site.codes()).containsExactly("");
        assertThat(site.rows("SELECT code FROM archive")).containsExactly("INV-2026-1");
    }

    @Test
    void takesOddNamesAnExpressionAndTheIdAsKeyAndReplacesTheGuard() throws Exception {
        Site site = empty("names");
        String table = quoted("Sales Documents of the European and the Overseas Branches 2026");
        String number = quoted("Doc No");
        site.execute(
                "CREATE TABLE %s (uid varchar(36) NOT NULL PRIMARY KEY, shop varchar(9) NOT NULL, %s varchar(20))"
                        .formatted(table, number));
        List<String> options =
                new ArrayList<>(
                        List.of(
                                "--database=" + site.database(),
                                "--table=names.\"Odd One\"=" + table,
                                "--id-column=uid",
                                "--order-by=uid",
                                "--key-column=uid",
                                "--number-column=" + number,
                                "--apply",
                                "--write-table-file=" + site.file(),
                                "--series-column=shop"));
        assertThat(site.run(0, "attach", with(options, "--sequence-options=FORMAT 'D{N}'")))
                .doesNotContain("DROP COLUMN", "_key_");
        site.execute("INSERT INTO " + table + " (uid, shop) VALUES ('', 'north')");
        site.number();
        assertRefused(site, "UPDATE " + table + " SET shop = 'northeast'", "keeps its series");

        options.set(options.size() - 1, "--series-column=substr(shop, 1, 5)");
        assertThat(site.run(0, "attach", with(options)))
                .contains("only if an UPDATE of this table causes it");
        site.execute("UPDATE " + table + " SET shop = 'northeast', " + number + " = NULL");
        assertRefused(site, "UPDATE " + table + " SET shop = 'south'", "keeps its series");
        assertThat(site.rows("SELECT " + number + " FROM " + table)).containsExactly("D1");
        assertThat(site.run(0, "attach", with(options))).contains("The table lacks nothing");
    }

    private static String[] with(List<String> options, String... more) {
        return Stream.concat(options.stream(), Stream.of(more)).toArray(String[]::new);
    }

    @Test
    void aRunningTableSwitchesInSteps() throws Exception {
        Site site = site("running", "code varchar(40), uid varchar(36) NOT NULL DEFAULT ''");
        Sql.execute(site.cluster(), "CREATE SCHEMA running");
        Sql.execute(
                site.cluster(),
                "CREATE SEQUENCE running.invoices WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS");
        site.execute(
                INSERT
                        + "(1, 'acme', 'open', '2026-01-02', NULL), (2, 'acme', 'draft', '2026-01-02', NULL)");
        site.drawWithoutKey(1, "acme", "2026-01-02", true);
        assertThat(site.run(2, "attach", site.invoice(WHEN, "--apply", "--key-column=uid")))
                .contains("only to a new one");
        for (int run = 0; run < 2; run++) {
            assertThat(
                            site.run(
                                    1,
                                    "attach",
                                    site.invoice(
                                            WHEN, "--apply", "--write-table-file=" + site.file())))
                    .contains("Steps of the switch")
                    .doesNotContain("TRIGGER", "DEFAULT gen");
        }
        site.execute(INSERT + "(3, 'acme', 'open', '2026-01-02', NULL)");
        String keyed = "SELECT id FROM invoice WHERE nextval_key IS NOT NULL ORDER BY id";
        assertThat(site.rows(keyed)).isEmpty();

        site.drawWithoutKey(3, "acme", "2026-01-02", false);
        site.apply(WHEN, "--switch");
        assertThat(site.rows("SELECT code FROM invoice WHERE id = 3"))
                .containsExactly("INV-2026-2");
        site.execute(
                "UPDATE invoice SET status = 'paid'",
                INSERT + "(4, 'acme', 'open', '2026-01-02', NULL)");
        assertThat(site.rows(keyed)).containsExactly("2", "4");
        site.run(0, "number", "--table-file=" + site.file(), "--once");
        assertThat(site.codes())
                .containsExactlyInAnyOrder("INV-2026-1", "INV-2026-2", "INV-2026-3", "INV-2026-4");
        assertThat(site.takenOver()).isEmpty();
    }

    @Test
    void theChecksNameEachWeakness() throws Exception {
        Site site = site("weak", "code varchar(40), uid varchar(36), other varchar(36)");
        Sql.execute(site.cluster(), "CREATE SCHEMA weak");
        Sql.execute(site.cluster(), "CREATE SEQUENCE weak.invoices WITH SERIES WITH ACCOUNTS");
        String[] dryRun = site.invoice("--dry-run", "--key-column=uid");
        assertThat(site.run(0, "number", dryRun))
                .contains(
                        "no guard trigger",
                        "uid of invoice has no default",
                        "no unique constraint on its number",
                        "no unique index on its key")
                .doesNotContain("every search reads");
        String rows =
                "(SELECT 0 AS n"
                        + IntStream.range(1, 150)
                                .mapToObj(n -> " UNION ALL SELECT " + n)
                                .collect(Collectors.joining())
                        + ")";
        site.execute(
                "CREATE UNIQUE INDEX by_tenant ON invoice (tenant, code)",
                "INSERT INTO invoice (id, status) SELECT a.n * 150 + b.n, 'draft' FROM "
                        + rows
                        + " a, "
                        + rows
                        + " b");
        assertThat(site.run(0, "number", site.invoice("--dry-run", WHEN, "--key-column=uid")))
                .contains(
                        "it ignores the rows whose tenant is NULL",
                        "every search reads all its rows");
        site.execute(
                "DELETE FROM invoice WHERE id >= 1200",
                "CREATE UNIQUE INDEX by_day ON invoice (issued_on, code)",
                "CREATE VIEW shown AS SELECT * FROM invoice");
        assertThat(site.run(0, "number", site.invoice("--dry-run", WHEN, "--key-column=uid")))
                .contains("rows that differ in issued_on may have the same number");
        site.apply(WHEN, "--key-column=other");
        assertThat(site.rows("SELECT count(DISTINCT other) FROM invoice")).containsExactly("1200");
        assertThat(site.run(0, "number", site.invoice("--dry-run", WHEN, "--key-column=uid")))
                .contains("protects the key column other");
        Files.writeString(
                site.file(),
                Files.readString(site.file()).replace("table = invoice", "table = shown"));
        assertThat(site.run(0, "number", "--table-file=" + site.file(), "--dry-run"))
                .contains("shown is a view");
        assertThat(site.run(2, "attach", "--table-file=" + site.file())).contains("it is a view");
    }
}

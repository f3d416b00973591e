package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code nextval attach} on SQLite, and its answers to wrong input. */
final class SqliteAttachIT extends AbstractGuardIT {
    private static final String OF_EARLIER_RELEASE =
            " WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS";

    private Path files = Path.of("");

    @Override
    AutoCloseable startServer(Path in) {
        files = in;
        return () -> {};
    }

    @Override
    String createDatabase(String name) {
        return "jdbc:sqlite:" + files.resolve(name + ".db");
    }

    @Override
    String[] corrected(String update) {
        return new String[] {
            "BEGIN",
            "INSERT INTO nextval_correction DEFAULT VALUES",
            update,
            "DELETE FROM nextval_correction",
            "COMMIT"
        };
    }

    @Override
    String caselessText(Site site) {
        return "text COLLATE NOCASE";
    }

    @Override
    String timestamp() {
        return "datetime";
    }

    @Test
    void theFirstAttachmentNeedsTheWordThatWritersBeginImmediately() throws Exception {
        Site site = site("deferred");
        Site.Result refused = site.launch("attach", site.invoice(YEARLY, "--apply"));
        assertThat(refused.code()).as(refused.text()).isOne();
        assertThat(refused.text()).contains("BEGIN IMMEDIATE", Site.IMMEDIATE);
        assertUnchanged(site);

        site.apply(YEARLY);
        Site.Result repeated = site.launch("attach", site.option(), "--apply");
        assertThat(repeated.code()).as(repeated.text()).isZero();
        assertThat(repeated.text()).contains("BEGIN IMMEDIATE");
    }

    @Test
    void wrongInputChangesNothing() throws Exception {
        Site site = site("wrong");
        site.execute(INSERT + "(1, 'acme', 'paid', '2026-01-02', 'INV-2026-0001')");
        Path precious = Files.writeString(files.resolve("notes.txt"), "my notes");
        Map<List<String>, String> cases =
                Map.ofEntries(
                        Map.entry(List.of(), "give its options"),
                        Map.entry(
                                List.of("--sequence-options=PER CENTURY"),
                                "bad value for --sequence-options"),
                        Map.entry(
                                List.of("--sequence-options=START 1; DROP SEQUENCE x"),
                                "bad value for --sequence-options"),
                        Map.entry(List.of(YEARLY), "id 1 has INV-2026-0001"),
                        Map.entry(List.of(YEARLY, "--notify"), "only PostgreSQL"),
                        Map.entry(List.of(YEARLY, "--key-column=id"), "cannot store a UUID"),
                        Map.entry(List.of(YEARLY, "--key-column=lower(x)"), "plain name"),
                        Map.entry(List.of(YEARLY, "--when=stat = 1"), "stat"),
                        Map.entry(List.of(YEARLY, "--when=1 = 1\n\nAND 1 = 1"), "one line"),
                        Map.entry(List.of(YEARLY, "--timeout=0"), "--timeout"),
                        Map.entry(
                                List.of(YEARLY, "--write-table-file=" + precious), "no table file"),
                        Map.entry(
                                List.of(YEARLY, "--migration-file=" + precious), "has not written"),
                        Map.entry(
                                List.of(YEARLY, "--migration-file=" + files.resolve("no/such")),
                                "cannot write"));
        cases.forEach(
                (options, message) ->
                        assertThat(
                                        site.run(
                                                2,
                                                "attach",
                                                site.invoice(
                                                        Stream.concat(
                                                                        options.stream(),
                                                                        Stream.of("--apply"))
                                                                .toArray(String[]::new))))
                                .contains(message));
        assertThat(site.run(2, "attach")).contains("describe one table");
        assertThat(
                        site.run(
                                2,
                                "attach",
                                "--database=" + site.database(),
                                "--table=s=nothing",
                                "--number-column=n"))
                .contains("no such table");
        site.run(
                4,
                "attach",
                "--database=" + site.database() + "x",
                "--table=s=t",
                "--number-column=n");
        assertThat(
                        site.run(
                                2,
                                "attach",
                                "--database=jdbc:h2:mem:",
                                "--table=s=t",
                                "--number-column=n"))
                .contains("not H2");
        assertThat(site.rows("SELECT count(*) FROM sqlite_master WHERE sql LIKE '%nextval%'"))
                .containsExactly("0");
        assertThat(site.takenOver()).isEmpty();
        assertThat(precious).hasContent("my notes");

        site.apply("--sequence-options=PER YEAR FORMAT 'INV-{YYYY}-{N:4}'");
        assertThat(site.run(2, "attach", site.invoice(YEARLY)))
                .contains("exists with other options");
    }

    @Test
    void reportsACounterThatIsAheadWithoutAccounts() throws Exception {
        Site site = site("ahead");
        site.execute(
                INSERT
                        + "(1, 'acme', 'paid', '2026-01-02', 'INV-2026-1'), (2, 'beta', 'paid', '2026-01-02', 'INV-2026-1')");
        Sql.execute(site.cluster(), "CREATE SCHEMA ahead");
        Sql.execute(
                site.cluster(),
                "CREATE SEQUENCE ahead.invoices WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS");
        String set =
                "SELECT setval('ahead.invoices', %d, series => 'acme', on_date => '2026-01-02')";
        Sql.execute(site.cluster(), set.formatted(2));
        assertThat(site.run(1, "attach", site.invoice("--apply")))
                .contains(
                        "series acme, 2026: the next number is 3, but the last row has INV-2026-1, and none has 2");
        site.execute("ALTER TABLE invoice ADD uid text");
        assertThat(site.run(1, "number", site.invoice("--dry-run", "--key-column=uid")))
                .contains("ahead of the table");
        Sql.execute(site.cluster(), set.formatted(1));
        site.apply();
        Sql.execute(
                site.cluster(),
                "SELECT advance('ahead.invoices', 50, 'paper forms', series => 'beta', on_date => '2026-01-02')");
        site.apply();
    }

    @Test
    void theConstraintTellsThePeriodOfEpochSeconds() throws Exception {
        Site site = empty("epoch");
        site.execute(
                table("invoice", "code integer").replace("issued_on date", "issued_on integer"),
                INSERT + "(1, 'a', 'paid', 1780000000, 1), (2, 'a', 'paid', 1750000000, 1)");
        assertThat(site.apply("--sequence-options=PER YEAR TIME ZONE 'UTC'"))
                .contains("within a day of a period's boundary");
        assertThat(site.takenOver()).containsExactly("a|1|1", "a|1|1");
        assertDuplicate(site, INSERT + "(3, 'a', 'paid', 1781000000, 1)");
    }

    @Test
    void continuesADescendingSequenceWithoutCounters() throws Exception {
        Site site = site("down", "code integer");
        site.execute(
                "INSERT INTO invoice (id, code) VALUES (1, -10), (2, -20), (3, -40), (4, NULL)");
        String[] options = {
            "--database=" + site.database(),
            "--table=down.s=invoice",
            "--number-column=code",
            "--apply",
            "--sequence-options=INCREMENT -10 START -10",
            "--write-table-file=" + site.file()
        };
        assertThat(site.run(1, "attach", options))
                .contains("gaps in the old numbers: 1 (-30, after -20)");
        site.run(
                0,
                "attach",
                Stream.concat(Stream.of(options), Stream.of("--accept-old-numbers"))
                        .toArray(String[]::new));
        site.number();
        assertThat(site.codes()).endsWith("-50");
        assertThat(site.run(1, "attach", options))
                .contains("(-30, after -20)")
                .doesNotContain("ahead of");
    }

    @Test
    void leavesTheCountersOfARunningTableWhereARowHasMoved() throws Exception {
        Site site = site("moved", "code integer");
        Sql.execute(site.cluster(), "CREATE SCHEMA moved");
        Sql.execute(
                site.cluster(),
                "CREATE SEQUENCE moved.invoices WITH SERIES PER YEAR WITH ACCOUNTS");
        site.execute(
                INSERT
                        + "(1, 'a', 'open', '2026-01-02', NULL), (2, 'a', 'open', '2026-01-02', NULL)");
        site.drawWithoutKey(1, "a", "2026-01-02", true);
        site.drawWithoutKey(2, "a", "2026-01-02", true);
        site.execute(
                "UPDATE invoice SET issued_on = '2027-01-02' WHERE id = 2",
                INSERT + "(3, 'a', 'paid', '2020-01-02', 1)");
        site.run(1, "attach", site.invoice("--apply"));
        assertThat(site.run(1, "attach", site.invoice("--apply", "--switch")))
                .contains("Check this row first: id 2");
        assertThat(site.takenOver()).containsExactly("a|1|1");
    }

    @Test
    void aSwitchNeedsTheSequenceThatHasNumberedTheTable() throws Exception {
        Site site = site("misnamed");
        site.execute(INSERT + "(1, 'a', 'paid', '2026-01-02', 'INV-2026-1')");
        String[] options = site.invoice(YEARLY, "--apply", "--switch");
        assertThat(site.run(2, "attach", options)).contains("misnamed.invoices does not exist");
        assertUnchanged(site);

        Sql.execute(site.cluster(), "CREATE SCHEMA misnamed");
        Sql.execute(site.cluster(), "CREATE SEQUENCE misnamed.invoices" + OF_EARLIER_RELEASE);
        assertThat(site.run(2, "attach", site.invoice("--apply", "--switch")))
                .contains("has issued none of its numbers");

        options[1] = "--table=inv_{tenant}=invoice";
        assertThat(site.run(2, "attach", options)).contains("name the sequence of one tenant");
    }

    @Test
    void aKeyColumnThatTheUserHasFilledGivesNoSecondNumber() throws Exception {
        Site site = site("filled", "code varchar(40), uid varchar(36)");
        Sql.execute(site.cluster(), "CREATE SCHEMA filled");
        Sql.execute(site.cluster(), "CREATE SEQUENCE filled.invoices" + OF_EARLIER_RELEASE);
        for (int id = 1; id <= 2; id++) {
            site.execute(INSERT + "(" + id + ", 'a', 'open', '2026-01-02', NULL)");
            site.drawWithoutKey(id, "a", "2026-01-02", true);
        }
        site.execute("UPDATE invoice SET code = NULL, uid = hex(randomblob(16)) WHERE id = 2");

        assertThat(site.run(1, "number", site.invoice("--key-column=uid", "--once")))
                .contains("rows that cannot be numbered as they are: 1");
        assertThat(site.run(1, "attach", site.invoice("--key-column=uid", "--apply", "--switch")))
                .contains("has drawn INV-2026-2", "have keys already", "Nothing was changed");
        assertThat(site.rows("SELECT id FROM invoice WHERE code IS NULL")).containsExactly("2");

        site.execute("UPDATE invoice SET code = 'INV-2026-2' WHERE id = 2");
        site.apply("--key-column=uid", "--switch");
        site.insertDue();
        site.run(0, "number", site.option(), "--once");
        assertThat(site.codes()).hasSize(3).doesNotContain("");
    }

    @Test
    void aSequenceNumbersOneColumnOfATable() throws Exception {
        Site site = site("two_columns", "code varchar(40), cancel_code varchar(40)");
        site.apply(YEARLY);
        String[] options = site.invoice("--apply");
        options[2] = "--number-column=cancel_code";

        assertThat(site.run(2, "attach", options)).contains("already numbers its column code");
    }

    @Test
    void restoresTheTableOfTheCorrections() throws Exception {
        Site site = site("dropped_corrections");
        site.apply(YEARLY);
        site.execute("DROP TABLE nextval_correction");

        site.apply();
        site.insertDue();
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aRebuiltTableGetsItsGuardBackInItsMode(boolean isStrict, boolean migratesFirst)
            throws Exception {
        Site site = site("rebuilt_" + isStrict + migratesFirst);
        site.apply(YEARLY, isStrict ? "--strict-guard" : "--no-strict-guard");
        // Release 0.8.0 refuses the key, and reads the file during a rolling upgrade.
        assertThat(Files.readString(site.file()).contains("strict-guard")).isEqualTo(!isStrict);
        site.insertDue();
        site.number();
        site.execute(
                table("copy", "code varchar(40), nextval_key text"),
                "INSERT INTO copy SELECT * FROM invoice",
                "DROP TABLE invoice",
                "ALTER TABLE copy RENAME TO invoice");
        if (migratesFirst) {
            Path migration = files.resolve(site.name() + ".sql");
            site.run(0, "attach", site.option(), "--migration-file=" + migration);
            site.runScript(Files.readString(migration));
        }

        site.run(0, "attach", site.option(), "--apply");
        assertRefused(site, "UPDATE invoice SET code = 'INV-2026-7'", "keeps its number");
        String foreign = INSERT + "(2, 'acme', 'open', '2026-01-02', 'INV-2026-2')";
        if (isStrict) {
            assertRefused(site, foreign, "only the numbering gives numbers");
        } else {
            site.execute(foreign);
        }
    }

    @Test
    void anOutdatedTableFileDoesNotChangeTheGuardsMode() throws Exception {
        Site site = site("outdated_mode");
        site.apply(YEARLY, "--no-strict-guard");
        assertThat(site.run(0, "attach", site.option(), "--apply", "--strict-guard"))
                .contains("remove strict-guard from the table file");

        site.run(0, "attach", site.option(), "--apply");
        String foreign = INSERT + "(1, 'acme', 'open', '2026-01-02', 'INV-2026-1')";
        assertRefused(site, foreign, "only the numbering gives numbers");
    }

    /** Release 0.6.0 has left its guard newer than the application's triggers. */
    @Test
    void replacesAGuardThatRunsBeforeTheTriggersOfTheApplication() throws Exception {
        Site site = site("too_early");
        site.execute("CREATE TRIGGER changed AFTER UPDATE ON invoice BEGIN SELECT 1; END");
        String migration = site.migration(site.invoice(YEARLY));
        site.runScript(migration.replaceAll("(?m)^(DROP|CREATE) TRIGGER .*changed.*", "SELECT 1"));

        site.apply(YEARLY);
        assertThat(
                        site.rows(
                                "SELECT name FROM sqlite_master WHERE name = 'changed' OR name LIKE '%guard%' ORDER BY rowid"))
                .endsWith("changed");
        assertThat(site.migration(site.option())).isEmpty();
    }

    @Test
    void aFullTextIndexStaysIntact() throws Exception {
        Site site = site("words", "code text, note text");
        site.execute(
                "CREATE VIRTUAL TABLE words USING fts5(note, content = 'invoice', content_rowid = 'id')",
                "CREATE TRIGGER added AFTER INSERT ON invoice BEGIN INSERT INTO words (rowid, note) VALUES (NEW.id, NEW.note); END",
                "CREATE TRIGGER changed AFTER UPDATE ON invoice BEGIN INSERT INTO words (words, rowid, note) VALUES ('delete', OLD.id, OLD.note); INSERT INTO words (rowid, note) VALUES (NEW.id, NEW.note); END",
                "INSERT INTO invoice VALUES (1, 'acme', 'paid', '2026-01-02', 'INV-2026-1', 'one apple')");
        site.apply(YEARLY);
        site.execute(
                "INSERT INTO invoice (id, tenant, issued_on, note) VALUES (2, 'acme', '2026-01-02', 'three red and very ripe plums')");
        site.number();
        site.execute(
                "UPDATE invoice SET code = NULL, note = note || ' sold'",
                "INSERT INTO words (words, rank) VALUES ('integrity-check', 1)");
        assertThat(site.rows("SELECT rowid FROM words('plums sold')")).containsExactly("2");
        site.audit(0);
    }
}

package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;
import static io.nextval.server.cli.attach.Site.section;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The takeover in every database. Each test follows the remedy that it gets, up to a passing audit.
 */
abstract class AbstractTakeoverIT extends AbstractAttachIT {
    /** Returns the first group of a pattern that the output must contain. */
    static String printed(String output, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(output);
        assertThat(found.find()).as("%s in %s", pattern, output).isTrue();
        return found.group(1);
    }

    private static String logOf(Runnable command) {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        try {
            command.run();
        } finally {
            root.detachAppender(log);
        }
        synchronized (log) {
            return log.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .collect(Collectors.joining("\n"));
        }
    }

    private void renumber(Site site, String output, int id) throws SQLException {
        site.execute(
                corrected(printed(output, "correct-a-numbered-row\\): (UPDATE .* = )ID") + id));
    }

    /** Writes the table file of a site that is not attached yet. */
    private static void describe(Site site) throws IOException {
        Files.writeString(
                site.file(),
                section(site.attempt("attach", site.invoice(YEARLY)).text(), "Table file")
                        .replace("key-column = nextval_key\n", ""));
    }

    @Test
    void refusesAUniquePlaceholder() throws Exception {
        Site site = site("once");
        site.execute("CREATE UNIQUE INDEX only_one ON invoice (tenant, code)");
        site.insertOld("acme", 1);
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply", "--placeholder=''")))
                .contains("only_one can refuse a second row that waits", "leave out placeholder");
        assertUnchanged(site);

        site.apply(YEARLY);
        site.insertDue();
        site.insertDue();
        site.number();
        site.audit(0);
    }

    @Test
    void writesToNoRowOutsideTheDescription() throws Exception {
        Site site = site("scope", "code varchar(40), kind varchar(10)");
        site.execute(
                "INSERT INTO invoice (id, tenant, status, issued_on, kind) VALUES (1, 'acme', 'open', '2026-01-02', 'quotation'), (2, 'acme', 'draft', '2026-01-02', 'invoice')");
        site.apply(YEARLY, WHEN, "--where=kind = 'invoice'", "--strict-guard");
        assertThat(site.rows("SELECT id FROM invoice WHERE nextval_key IS NOT NULL"))
                .containsExactly("2");

        site.execute("UPDATE invoice SET kind = 'invoice' WHERE id = 1");
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1", "");
        site.audit(0);
    }

    @Test
    void theAuditPassesAfterTheWayBackAndAnotherTakeover() throws Exception {
        Site site = site("again");
        String back = section(site.apply(YEARLY), "The way back");
        site.insertDue();
        site.insertDue();
        site.number();
        site.runScript(back);
        site.insertOld("acme", 3);

        site.apply();
        site.insertDue();
        site.number();
        site.audit(0);
        assertThat(site.codes()).endsWith("INV-2026-3", "INV-2026-4");
    }

    @Test
    void theNumbersBetweenTwoTakeoversAreNoGap() throws Exception {
        Site site = site("inner_numbers");
        site.insertOld("acme", 1);
        String back = section(site.apply(YEARLY), "The way back");
        site.insertDue();
        site.number();
        site.runScript(back);
        site.insertOld("acme", 3);
        site.apply();
        assertThat(site.audit(0)).doesNotContain("Gaps among");
    }

    @Test
    void theAuditMissesACounterWhoseOldRowsAreAllDeleted() throws Exception {
        Site site = site("purged");
        site.execute(INSERT + "(1, 'acme', 'open', '2025-01-02', 'INV-2025-1')");
        site.apply(YEARLY);
        site.insertDue();
        site.number();
        site.execute("DELETE FROM invoice WHERE id = 1");

        assertThat(site.audit(1)).contains("gap at the takeover", "INV-2025-1");
        site.run(0, "audit", site.option(), "--from=2026-01-01");
    }

    @Test
    void refusesTheSeriesColumnInSingleQuotes() throws Exception {
        Site site = site("quoted");
        site.apply(YEARLY);
        site.insertDue();
        String right = Files.readString(site.file());
        Files.writeString(
                site.file(), right.replace("series-column = tenant", "series-column = 'tenant'"));

        assertThat(site.run(2, "number", site.option(), "--once"))
                .contains("remove the single quotes");
        assertThat(site.run(2, "attach", site.option(), "--apply"))
                .contains("remove the single quotes");

        Files.writeString(site.file(), right);
        site.number();
        site.audit(0);
    }

    @Test
    void replacesASequenceWhoseFormatFitsOnlySomeOldNumbers() throws Exception {
        Site site = site("padded");
        site.execute(
                INSERT
                        + "(1, 'acme', 'open', '2026-01-02', 'INV-2026-09'), (2, 'acme', 'open', '2026-01-02', 'INV-2026-10')");
        String padded = YEARLY.replace("{N}", "{N:2}");
        site.apply(YEARLY, "--strict-guard", "--accept-old-numbers");
        String refusal = site.run(2, "attach", site.invoice(padded, "--apply"));
        Sql.execute(
                site.cluster(), printed(refusal, "instead run (.*), and add --take-over-again"));
        site.apply(padded, "--take-over-again", "--accept-old-numbers");
        site.insertDue();
        site.number();
        assertThat(site.codes()).endsWith("INV-2026-11");
        site.audit(0);
    }

    @Test
    void refusesASecondDescriptionOfOneSequence() throws Exception {
        Site site = site("twice", "code varchar(40), kind varchar(10) DEFAULT 'sale'");
        site.insertDue();
        site.apply(YEARLY, "--where=kind = 'sale'");
        site.number();
        assertThat(site.run(1, "attach", site.invoice("--apply", "--where=kind = 'credit'")))
                .contains("would lose their guard", "with OR");
        assertRefused(site, "UPDATE invoice SET code = 'other'", "keeps its number");

        site.apply("--where=kind = 'sale' OR kind = 'credit'");
        site.execute(
                "INSERT INTO invoice (id, tenant, issued_on, kind) VALUES (2, 'acme', '2026-01-02', 'credit')");
        site.number();
        site.audit(0);
    }

    @Test
    void judgesTwoDatabasesTogether() throws Exception {
        Site eu = site("pair");
        Site us = sibling(eu);
        eu.insertOld("acme", 1, 3, 4);
        us.insertOld("acme", 2, 5);
        us.insertOld("beta", 1);
        describe(eu);
        describe(us);
        assertThat(eu.run(1, "attach", eu.option(), YEARLY))
                .contains("gaps in the old numbers", "give its table file too");

        eu.run(
                0,
                "attach",
                eu.option(),
                us.option(),
                YEARLY,
                "--apply",
                "--strict-guard",
                "--write-table-file=" + eu.file(),
                "--write-table-file=" + us.file());
        assertThat(eu.takenOver()).containsExactly("acme|1|5", "beta|1|1");
        eu.insertDue();
        eu.number();
        assertThat(eu.codes()).endsWith("INV-2026-6");
        assertThat(eu.run(0, "attach", eu.option(), us.option(), "--apply"))
                .contains("no counter is behind");
        eu.audit(0, us);
    }

    @Test
    void aFaultlessSecondDatabaseIsNotInDoubt() throws Exception {
        Site eu = site("second");
        Site us = sibling(eu);
        eu.insertOld("eu", 1, 2, 3);
        us.insertOld("us", 1, 2);
        eu.apply(YEARLY);
        assertThat(us.run(1, "attach", us.invoice("--apply", "--accept-old-numbers")))
                .contains("--accept-counters-ahead");
        assertThat(us.apply("--accept-counters-ahead")).doesNotContain("void");
        eu.run(0, "attach", eu.option(), us.option(), "--apply");
        eu.audit(0, us);
    }

    @Test
    void reportsAnOldNumberThatWasIssuedElsewhere() throws Exception {
        Site eu = site("later_one");
        Site us = sibling(eu);
        eu.insertOld("acme", 1);
        eu.apply(YEARLY);
        eu.insertDue();
        eu.number();
        us.insertOld("acme", 2, 3);

        assertThat(us.run(1, "attach", us.invoice("--apply"))).contains("Nothing was changed");
        us.runScript(section(us.attempt("attach", us.invoice()).text(), "Migration"));
        String output =
                us.run(
                        1,
                        "attach",
                        us.invoice(
                                "--apply",
                                "--accept-old-numbers",
                                "--write-table-file=" + us.file()));
        assertThat(output)
                .contains("has issued their numbers: 1 (series acme, 2026: id 1 has INV-2026-2)");
        eu.audit(1, us);
        renumber(us, output, 1);
        us.number();
        assertThat(us.codes()).containsExactly("INV-2026-4", "INV-2026-3");
        eu.audit(0, us);
        eu.run(0, "attach", eu.option(), us.option(), "--apply");
    }

    @Test
    void aNumberFromAForgottenWorkerFailsTheAudit() throws Exception {
        Site eu = site("worker");
        Site us = sibling(eu);
        eu.insertOld("acme", 1, 2, 3);
        us.insertOld("acme", 1);
        us.apply(YEARLY, LENIENT);
        eu.apply();
        eu.insertDue();
        eu.number();
        eu.audit(0, us);

        us.insertOld("acme", 2);
        String report = eu.audit(1, us);
        assertThat(report).contains("number given after the takeover", "--take-over-again");
        eu.run(
                0,
                "attach",
                eu.option(),
                us.option(),
                "--apply",
                "--take-over-again",
                "--accept-old-numbers");
        eu.audit(0, us);
    }

    @Test
    void theStrictGuardRefusesEveryOtherNumber() throws Exception {
        Site site = site("sole");
        site.insertOld("acme", 1);
        site.apply(YEARLY);
        String refusal = "only the numbering gives numbers";
        assertThatThrownBy(() -> site.insertOld("acme", 2)).hasMessageContaining(refusal);
        site.insertDue();
        assertRefused(site, "UPDATE invoice SET code = 'INV-2026-2' WHERE id = 2", refusal);
        site.number();
        site.execute(
                "UPDATE invoice SET code = code, status = 'sent'",
                "UPDATE invoice SET code = NULL");
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-2");

        assertThat(site.apply()).contains("The table lacks nothing");
        assertThatThrownBy(() -> site.insertOld("acme", 3)).hasMessageContaining(refusal);
        site.audit(0);
        site.apply(LENIENT);
        site.apply();
        site.insertOld("acme", 3);
        site.audit(1);
    }

    @Test
    void theGuardThatAMigrationToolHasAddedBecomesStrict() throws Exception {
        Site site = site("by_tool");
        Path migration = site.directory().resolve("by_tool.sql");
        site.run(0, "attach", site.invoice(YEARLY, "--migration-file=" + migration));
        site.runScript(Files.readString(migration));
        site.insertOld("acme", 1);

        site.apply(YEARLY);
        assertThatThrownBy(() -> site.insertOld("acme", 2))
                .hasMessageContaining("only the numbering gives numbers");
    }

    @Test
    void theManualsStatementClosesAGapUnderTheStrictGuard() throws Exception {
        Site site = site("closed_gap", "code varchar(40) NOT NULL DEFAULT ''");
        site.apply(YEARLY, "--placeholder=''", "--strict-guard");
        site.execute(INSERT + "(917, 'acme', 'open', '2026-01-02', '')");
        String page = Files.readString(SourceTree.ROOT.resolve("docs/reference/disasters.md"));
        String script = printed(page, "(?s)## Close a gap\n.*?```sql\n(.*?)```");

        // The page has PostgreSQL's statements, and links to those of the other databases.
        site.execute(
                site.database().startsWith("jdbc:postgresql:")
                        ? new String[] {script}
                        : corrected(printed(script, "(UPDATE .*);")));
        assertThat(site.codes()).containsExactly("INV-2026-0010");
    }

    @Test
    void acceptsOldRowsThatHaveKeysBecauseTheMigrationRanFirst() throws Exception {
        Site site = site("early");
        site.execute(INSERT + "(1, 'acme', 'paid', '2026-01-02', 'EU-1')");
        site.runScript(
                section(
                        site.run(0, "attach", site.invoice(YEARLY, "--accept-old-numbers")),
                        "Migration"));
        site.execute(INSERT + "(2, 'acme', 'paid', '2026-01-02', 'EU-2')");
        site.apply(YEARLY, "--accept-old-numbers", LENIENT);
        site.insertDue();
        site.number();
        site.audit(0);

        site.execute(INSERT + "(4, 'acme', 'paid', '2026-01-02', 'EU-3')");
        assertThat(site.audit(1)).contains("number given after the takeover");
    }

    @Test
    void aRepeatedRunMovesNoCounter() throws Exception {
        Site site = site("typo");
        site.insertOld("acme", 1);
        site.apply(YEARLY, LENIENT);
        site.insertDue();
        site.number();
        site.insertOld("acme", 9000);

        String output = site.run(1, "attach", site.option(), "--apply");
        assertThat(site.takenOver()).containsExactly("acme|1|1");
        site.audit(1);
        renumber(site, output, 3);
        site.number();
        assertThat(site.codes()).endsWith("INV-2026-3");
        site.apply();
        site.audit(0);
    }

    @Test
    void reportsAGapBeforeTheFirstOldNumber() throws Exception {
        Site site = site("start", "code integer");
        site.execute(
                INSERT + "(1, 'a', 'paid', '2026-06-01', 1), (2, 'a', 'paid', '2027-01-01', 2)");
        String yearly = "--sequence-options=PER YEAR";
        assertThat(site.run(1, "attach", site.invoice(yearly)))
                .contains(
                        "gaps before the first old number of a counter: 1 (series a, 2027: 1, before 2). Check the date");

        site.execute("UPDATE invoice SET issued_on = '2026-12-31' WHERE id = 2");
        site.apply(yearly);
        site.audit(0);
    }

    @Test
    void refusesTwoSpellingsOfOneTenant() throws Exception {
        Site site = empty("spellings");
        site.execute(
                table("invoice", "code varchar(40)")
                        .replace("tenant varchar(20)", "tenant " + caselessText(site)));
        site.insertOld("acme", 1, 2);
        site.insertOld("Acme", 3);
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                .contains("spellings for one series", "Acme and acme");
        assertUnchanged(site);

        site.execute("UPDATE invoice SET tenant = 'acme'");
        site.apply(YEARLY);
        site.insertDue();
        site.number();
        assertThat(site.codes()).endsWith("INV-2026-4");
        site.audit(0);
    }

    @Test
    void theRemedyForATakenNumberEndsWithAPassingAudit() throws Exception {
        Site site = site("taken");
        site.apply(YEARLY, LENIENT);
        site.insertDue();
        site.number();
        site.insertOld("acme", 2);
        site.insertDue();
        String log = logOf(() -> site.run(1, "number", site.option(), "--once", "--timeout=2"));

        Sql.execute(site.cluster(), printed(log, "run in Nextval: (SELECT .*\\))"));
        site.run(0, "number", site.option(), "--once");
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-2", "INV-2026-3");
        site.audit(0);
    }

    @Test
    void namesPlaceholdersAndTenantsStayText() throws Exception {
        Site site = empty("texts");
        String insert = "INSERT INTO rechnungsköpfe (id, tenant, code) VALUES ";
        site.execute(table("rechnungsköpfe", "code varchar(40)"), insert + "(1, 'a\tb', '1')");
        String placeholder = "$nextval$ $step$ o'";
        String[] options = {
            "--database=" + site.database(),
            "--table=texts.s=rechnungsköpfe",
            "--number-column=code",
            "--series-column=tenant",
            "--sequence-options=",
            "--placeholder=a\nwhen = false\n#"
        };
        assertThat(site.run(2, "attach", options)).contains("placeholder on one line");

        options[options.length - 1] = "--placeholder=" + placeholder;
        String plan = site.run(0, "attach", options);
        site.runScript(section(plan, "Migration"));
        for (String statement : section(plan, "Statements for the cluster").lines().toList()) {
            Sql.execute(site.cluster(), statement);
        }
        Files.writeString(site.file(), section(plan, "Table file"));
        assertThat(site.run(0, "attach", site.option(), "--apply", "--strict-guard"))
                .contains("no counter is behind");
        site.execute(insert + "(2, 'a\tb', '" + placeholder.replace("'", "''") + "')");
        site.number();
        assertThat(site.rows("SELECT code FROM rechnungsköpfe ORDER BY id"))
                .containsExactly("1", "2");
        site.audit(0);
    }
}

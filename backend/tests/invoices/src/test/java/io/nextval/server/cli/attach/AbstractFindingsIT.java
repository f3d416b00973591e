package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;
import static io.nextval.server.cli.attach.Site.section;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The findings that stop {@code --apply} in every database, and what the way back undoes. */
abstract class AbstractFindingsIT extends AbstractTakeoverIT {
    @Test
    void anUnrelatedConstraintHidesNoFailure() throws Exception {
        Site site =
                site(
                        "hidden_check",
                        "code varchar(40), total int DEFAULT 1, CONSTRAINT early CHECK (id < 100), CONSTRAINT has_number CHECK (status = 'draft' OR code IS NOT NULL)");
        site.insertOld("acme", 1);
        assertThat(site.run(1, "attach", site.invoice(YEARLY, WHEN, "--apply")))
                .contains("has_number refuses a final row without a number")
                .doesNotContain("early");
        assertUnchanged(site);
    }

    @Test
    void passesConstraintsThatLetARowWait() throws Exception {
        Site site =
                site(
                        "kind_checks",
                        "code varchar(40), note varchar(9) CHECK (note <> 'code, ('), CONSTRAINT shape CHECK (code LIKE 'INV-%'), CONSTRAINT drafts CHECK (code IS NULL OR status <> 'draft'), CONSTRAINT pair UNIQUE (id, code)");
        assertThat(section(site.run(0, "attach", site.invoice(YEARLY, WHEN)), "Summary"))
                .contains("drafts", "shape")
                .doesNotContain("note");
        assertThat(site.run(1, "attach", site.invoice(YEARLY.replace("INV", "R"), WHEN)))
                .contains("shape refuses the number 'R-");
        site.insertOld("acme", 1);
        site.apply(YEARLY, WHEN);
    }

    @Test
    void aConstraintOnAStateThatNoRowHasNeedsAcceptance() throws Exception {
        Site site =
                site(
                        "unseen",
                        "code varchar(40), CONSTRAINT sent_has_number CHECK (status <> 'sent' OR code IS NOT NULL)");
        site.run(1, "attach", site.invoice(YEARLY));
        site.insertOld("acme", 1);
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply", "--accept-triggers")))
                .contains("--accept-constraint sent_has_number");
        assertUnchanged(site);
        site.apply(YEARLY, "--accept-constraint=sent_has_number");
        site.apply();
    }

    @Test
    void judgesAGeneratedColumnOfTheNumber() throws Exception {
        Site site =
                site(
                        "derived",
                        "code varchar(40), size int GENERATED ALWAYS AS (length(code)) STORED, CONSTRAINT sized CHECK (size IS NOT NULL)");
        site.insertOld("acme", 1);
        assertThat(site.run(1, "attach", site.invoice(YEARLY)))
                .contains("sized refuses a final row");
    }

    @Test
    void aMistypedOldNumberMovesNoCounter() throws Exception {
        Site site = site("mistyped");
        site.insertOld("acme", 1, 2, 400);
        site.run(1, "attach", site.invoice(YEARLY, "--apply", "--strict-guard"));
        assertUnchanged(site);
        site.execute("UPDATE invoice SET code = 'INV-2026-3' WHERE id = 3");
        site.apply(YEARLY);
        site.insertDue();
        site.number();
        assertThat(site.codes()).endsWith("INV-2026-4");
    }

    @Test
    void reportsACounterThatATrialOnACopyHasLeftAhead() throws Exception {
        Site site = site("trial");
        Site staging = sibling(site);
        site.insertOld("acme", 1);
        staging.insertOld("acme", 1, 2, 3);
        staging.apply(YEARLY);
        String output = site.run(1, "attach", site.invoice("--apply", "--accept-old-numbers"));
        assertThat(output).contains("the next number is 4, but the last row has INV-2026-1");
        site.run(0, "attach", site.invoice("--accept-counters-ahead"));
        Sql.execute(site.cluster(), printed(output, "to start again, run (.*), and repeat"));
        site.apply(YEARLY);
        site.insertDue();
        site.number();
        assertThat(site.codes()).endsWith("INV-2026-2");
    }

    @Test
    void findsANumberOutsideWhereBeforeAndAfterItIsIssuedAgain() throws Exception {
        Site site = site("soft", "code varchar(40), deleted int");
        site.insertOld("acme", 1, 2);
        site.execute("UPDATE invoice SET deleted = 1 WHERE id = 2");
        String where = "--where=deleted IS NULL";
        assertThat(site.run(1, "attach", site.invoice(YEARLY, where, "--apply")))
                .contains("a row outside where has", "id 2 has INV-2026-2");
        assertUnchanged(site);
        site.apply(YEARLY, where, "--accept-outside-numbers");
        site.audit(0);
        site.insertDue();
        site.number();
        assertThat(site.audit(1)).contains("number also outside where", "so has id 2");
        site.run(0, "audit", site.option(), "--accept-outside-numbers");
    }

    @Test
    void refusesTwoSequencesThatClaimTheSameRows() throws Exception {
        Site site = site("claims", "code varchar(40), kind varchar(10) DEFAULT 'sale'");
        site.apply(YEARLY);
        String[] credits = site.invoice(YEARLY, "--apply", "--where=kind = 'credit'");
        credits[1] = "--table=claims.credits=invoice";
        assertThat(site.run(1, "attach", credits))
                .contains("claims.invoices numbers every row")
                .doesNotContain("The way back");
        site.apply("--where=tenant <> 'test'");
        assertThat(site.run(1, "attach", credits)).contains("the rows with tenant <> 'test'");
        site.apply("--where=kind = 'sale'");
        site.run(0, "attach", credits);
        assertThat(site.run(1, "attach", site.invoice("--apply")))
                .contains("claims.credits numbers the rows with kind = 'credit'");

        // The same text on a row of the other sequence is no repeated number.
        site.execute(
                "INSERT INTO invoice (id, tenant, issued_on, kind) VALUES (1, 'acme', '2026-01-02', 'credit')");
        credits[5] = "--key-column=nextval_key";
        credits[6] = "--once";
        site.run(0, "number", credits);
        site.insertDue();
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-1");
        site.audit(0);
    }

    @Test
    void theWayBackOfTheInspectionEndsTheStrictGuardAndCanBeRepeated() throws Exception {
        Site site = site("rollback_plan");
        String back = section(site.run(0, "attach", site.invoice(YEARLY, LENIENT)), "The way back");
        site.apply(YEARLY, "--strict-guard");
        site.runScript(back);
        site.runScript(back);
        site.insertOld("acme", 1, 1);
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-1");
    }

    @Test
    void anOldInvoiceThatACorrectionInsertsAgainStaysOld() throws Exception {
        Site site = site("reinserted");
        site.insertOld("acme", 1);
        site.apply(YEARLY, "--strict-guard");
        site.execute("DELETE FROM invoice");
        site.execute(
                corrected(
                        "INSERT INTO invoice (id, tenant, issued_on, code, nextval_key) VALUES (1, 'acme', '2026-01-02', 'INV-2026-1', NULL)"));
        site.audit(0);
    }

    @Test
    void doesNotAdviseRenumberingRowsThatHaveLostTheirKeys() throws Exception {
        Site site = site("keyless");
        site.apply(YEARLY);
        site.insertDue();
        site.number();
        site.execute(corrected("UPDATE invoice SET nextval_key = NULL"));
        assertThat(site.run(1, "attach", site.option(), "--apply"))
                .doesNotContain("SET code = NULL")
                .contains("their numbers are right");
        assertThat(site.audit(1)).doesNotContain("a new number");
        String key =
                Sql.rows(
                                site.cluster(),
                                "SELECT key FROM nextval.numbers WHERE sequence_schema = 'keyless'")
                        .get(0);
        site.execute("UPDATE invoice SET nextval_key = '" + key.replace("row@key:", "") + "'");
        site.apply();
        site.audit(0);
    }

    @Test
    void theGuardIsReadable() throws Exception {
        Site site = site("readable");
        String output = site.run(0, "attach", site.invoice(YEARLY, WHEN, "--strict-guard"));
        String migration = section(output, "Migration");
        String guard =
                migration.substring(
                        migration.indexOf("-- The guard"), migration.indexOf("-- Only the rows"));
        assertThat(guard).doesNotContain("NOT (NOT", "translate(");
        assertThat(guard.lines().filter(line -> !line.contains("extval guard:")))
                .allMatch(line -> line.length() <= 130);
    }

    @Test
    void theOutputForAPlainTableFitsOneScreen() throws Exception {
        Site site = site("screen");
        site.insertOld("acme", 1, 2);
        site.insertOld("beta", 1);
        site.insertDue();
        site.execute(INSERT + "(9, 'acme', 'draft', NULL, NULL)");
        String plan =
                """
                == Plan
                Create the sequence screen.invoices.
                Move 2 counters past the existing numbers.
                Add the key column nextval_key, a strict guard trigger and the missing indexes.
                """;
        String strict = "--strict-guard";

        assertThat(screen(site, 0, WHEN, strict))
                .startsWith(plan)
                .contains("gets a number", "== Summary", "Nothing was changed", "--show-sql");
        assertUnchanged(site);
        assertThat(screen(site, 1, strict, "--apply"))
                .contains("WARNING: rows whose status is draft would get numbers");
        assertThat(screen(site, 0, WHEN, strict, "--apply", "--write-table-file=" + site.file()))
                .startsWith(plan)
                .contains("is attached", "--show-sql");
        assertThat(screen(site, 0, WHEN)).startsWith("== Plan\nThe table lacks nothing.\n");
        assertThat(screen(site, 0, WHEN, "--where=id > 0"))
                .contains("Run a step of the migration: The guard");
    }

    /** Returns the output of a command without {@code --show-sql}, which must fit one screen. */
    private static String screen(Site site, int exitCode, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of(YEARLY, Site.IMMEDIATE));
        Site.Result result = site.launch("attach", site.invoice(all.toArray(String[]::new)));
        assertThat(result.code()).as(result.text()).isEqualTo(exitCode);
        assertThat(result.text().lines()).hasSizeLessThanOrEqualTo(24);
        return result.text();
    }

    @Test
    void theWayBackOfTheInspectionDropsOutdatedTriggersAndIndexes() throws Exception {
        Site site = site("outdated");
        site.apply(YEARLY, "--strict-guard");
        String output = site.run(0, "attach", site.invoice(WHEN, "--where=id > 0"));
        site.runScript(section(output, "The way back"));
        site.insertOld("acme", 1, 1);
        site.execute("UPDATE invoice SET code = NULL");
        assertThat(site.codes()).containsExactly("", "");
    }

    @Test
    void reportsTheNumbersThatACopyHasIssuedAtTheFirstAttachmentOnly() throws Exception {
        Site site = site("staged");
        Site staging = sibling(site);
        site.insertOld("acme", 1);
        staging.insertOld("acme", 1);
        staging.apply(YEARLY);
        staging.insertDue();
        staging.number();
        assertThat(site.run(1, "attach", site.invoice("--apply", "--accept-old-numbers")))
                .contains("the next number is 3, but the last row has INV-2026-1");
        site.apply("--accept-counters-ahead");
        site.apply();
    }

    @Test
    void reportsTheNumbersThatACopyHasIssuedBeforeTheGuardBecomesStrict() throws Exception {
        Site site = site("staged_later");
        Site staging = sibling(site);
        site.insertOld("acme", 1);
        staging.insertOld("acme", 1);
        site.apply(YEARLY, LENIENT);
        staging.apply("--accept-old-numbers");
        staging.insertDue();
        staging.number();
        assertThat(site.run(1, "attach", site.invoice("--apply", "--strict-guard")))
                .contains("the next number is 3, but the last row has INV-2026-1");
    }

    @Test
    void anIdleTableBesideABusyOneGetsItsStrictGuard() throws Exception {
        Site idle = site("idle_beside");
        Site busy = sibling(idle);
        idle.apply(YEARLY, LENIENT);
        busy.apply(LENIENT);
        busy.insertDue();
        busy.number();
        idle.run(0, "attach", idle.option(), busy.option(), "--apply", "--strict-guard");
    }

    @Test
    void aConstraintThatAllowsANumberInOnlySomeFinalStatesNeedsAcceptance() throws Exception {
        Site site =
                site(
                        "some_states",
                        "code varchar(40), CONSTRAINT few CHECK (code IS NULL OR status IN ('open', 'paid')), CONSTRAINT issued CHECK (code IS NULL OR status NOT IN ('draft', 'void'))");
        site.insertOld("acme", 1);
        assertThat(site.run(1, "attach", site.invoice(YEARLY, WHEN)))
                .contains("few may refuse the number");
        site.run(0, "attach", site.invoice(YEARLY, "--when=status IN ('paid', 'open')"));
    }

    @Test
    void aConstraintThatTheRowsDoNotDecideNeedsAcceptance() throws Exception {
        Site site =
                site(
                        "undecided",
                        """
                        code varchar(40), sent boolean, numbered_at date, \
                        CONSTRAINT hidden CHECK (coalesce(status, 'draft') <> 'sent' OR code IS NOT NULL), \
                        CONSTRAINT unset CHECK (NOT sent OR code IS NOT NULL), \
                        CONSTRAINT stamped CHECK (code IS NULL OR numbered_at IS NOT NULL), \
                        CONSTRAINT shape CHECK (status = 'draft' OR code LIKE 'INV-%')""");
        site.execute(
                "INSERT INTO invoice VALUES (1, 'acme', 'open', '2026-01-02', 'INV-2026-1', NULL, '2026-01-02')");
        assertThat(site.run(1, "attach", site.invoice(YEARLY)))
                .contains("hidden may refuse", "unset may refuse", "stamped may refuse the number")
                .doesNotContain("the constraint shape");
    }

    @Test
    void aForeignKeyToTheNumberNeedsAcceptance() throws Exception {
        Site site = site("referred", "code varchar(40) UNIQUE");
        site.execute(
                "CREATE TABLE payment (paid varchar(40), CONSTRAINT payment_fkey FOREIGN KEY (paid) REFERENCES invoice (code))");
        assertThat(site.run(1, "attach", site.invoice(YEARLY)))
                .contains("--accept-constraint payment_fkey");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            1 # kind <> 'credit' # kind = 'proforma' # 1 # 1
            2 # kind <> 'credit' # kind NOT IN ('invoice', 'proforma') # 1 # 0
            3 # kind LIKE 'inv%' # kind LIKE '%ce' # 1 # 0
            4 # kind IS NULL OR kind = 'a' # kind IS NULL AND id > 5 # 1 # 0
            5 # kind = 'invoice' AND status IS NOT NULL # kind = 'invoice' AND id > 5 # 1 # 0
            6 # kind = 'invoice' # kind = 'credit' # 0 # 0
            7 # kind <> 'credit' AND status IS NULL # kind = 'credit' AND id > 0 # 0 # 0
            8 # kind IS NULL OR kind IN ('a', 'b') # kind = 'credit' # 0 # 0
            9 # refund # NOT refund # 0 # 0
            """)
    void comparesTheConditionsOfTwoSequencesWithoutRows(
            int id, String first, String second, int exitCode, int whenAccepted) throws Exception {
        Site site = site("overlap" + id, "code varchar(40), kind varchar(10), refund boolean");
        site.apply(YEARLY, "--where=" + first);
        String[] other = site.invoice(YEARLY, "--where=" + second, "--accept-other-sequences");
        other[1] = "--table=" + site.name() + ".others=invoice";
        site.run(exitCode, "attach", Arrays.copyOf(other, other.length - 1));
        site.run(whenAccepted, "attach", other);
    }
}

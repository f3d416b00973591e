package io.nextval.server.cli.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;

/** The sequence, the guard and the findings of an event log, in every database. */
abstract class AbstractEventLogIT extends AbstractFindingsIT {
    private static final String EVENT = "INSERT INTO outbox (kind) VALUES ('sale')";
    private static final String WAITS = "an event without a number cannot be deleted";
    private static final String AGES = "KEEP KEYS '15 minutes'";

    private Site log(String name, String more) throws SQLException {
        Site site = empty(name);
        String id =
                switch (product(site)) {
                    case "postgresql" -> "bigint GENERATED ALWAYS AS IDENTITY";
                    case "sqlite" -> "integer";
                    default -> "bigint AUTO_INCREMENT";
                };
        site.execute(
                "CREATE TABLE account (id bigint PRIMARY KEY)",
                "CREATE TABLE outbox (id %s PRIMARY KEY, kind varchar(9), number bigint%s)"
                        .formatted(id, more));
        return site;
    }

    private static String product(Site site) {
        return site.database().split(":", -1)[1];
    }

    private static String definition(Site site) throws SQLException {
        return Sql.rows(site.cluster(), "SHOW CREATE SEQUENCE " + site.name() + ".events").get(0);
    }

    private static void alter(Site site, String clauses) throws SQLException {
        Sql.execute(site.cluster(), "ALTER SEQUENCE " + site.name() + ".events " + clauses);
    }

    @Test
    void anEventLogKeepsAnEventUntilItHasItsNumber() throws Exception {
        Site site = log("log_deletes", "");
        String output = site.applyLog();
        assertThat(output).contains("refuses to delete an event that has no number");
        assertThat(definition(site))
                .contains(AGES, "SUMMARIZE AFTER '15 minutes'")
                .doesNotContain("PROTECTED");
        assertThat(Files.readString(site.file())).contains("event-log = true");
        assertThat(site.migration(site.option())).isEmpty();

        site.execute(EVENT, EVENT);
        site.number();
        site.execute(EVENT, EVENT);
        assertRefused(site, "DELETE FROM outbox", WAITS);
        site.execute("DELETE FROM outbox WHERE number = 1");
        site.execute(corrected("DELETE FROM outbox WHERE id = 3"));
        assertThat(site.rows("SELECT id FROM outbox ORDER BY id")).containsExactly("2", "4");

        assertThat(site.run(2, "attach", site.outbox("--apply")))
                .contains("it is attached as an event log");
        site.runScript(Site.section(output, "The way back"));
        site.execute("DELETE FROM outbox");
    }

    @Test
    void eachCommandNoticesATableFileThatContradictsTheGuard() throws Exception {
        Site site = log("log_old_file", "");
        site.run(
                0,
                "attach",
                site.outbox("--sequence-options=", "--apply", "--write-table-file=" + site.file()));
        String[] old = site.outbox("--key-column=nextval_key");
        String early = "--table-file=" + site.directory().resolve("early.table");
        Files.writeString(
                site.directory().resolve("early.table"),
                Files.readString(site.file()) + "event-log = true\n");
        assertThat(site.run(0, "number", early, "--once")).contains("not attached as an event log");

        String refusal = "it is attached as an event log";
        site.applyLog();
        assertThat(site.run(0, "number", early, "--once")).doesNotContain("as an event log");
        site.execute(EVENT);
        for (String job : List.of("--dry-run", "--once")) {
            assertThat(site.run(2, "number", site.outbox("--key-column=nextval_key", job)))
                    .contains(refusal);
        }
        assertThat(site.rows("SELECT count(number) FROM outbox")).containsExactly("0");
        assertThat(site.run(2, "audit", old)).contains(refusal);
        assertThat(site.run(2, "reconcile", old)).contains(refusal);
        assertThat(site.planRestore(2, old)).contains(refusal);
    }

    @Test
    void anEventLogGuardsOnlyItsOwnRows() throws Exception {
        Site site = log("log_scope", "");
        if (product(site).matches("mysql|mariadb")) {
            assertThat(site.refusedLog("--where=kind = 'sale'"))
                    .contains("an index that begins with (number, kind)");
            site.execute("CREATE INDEX sales ON outbox (number, kind)");
        }
        site.runScript(site.migration(site.outbox("--event-log", "--where=kind = 'sale'")).strip());
        site.execute(
                EVENT, EVENT.replace("sale", "note"), "DELETE FROM outbox WHERE kind = 'note'");
        assertRefused(site, "DELETE FROM outbox", WAITS);
        site.applyLog("--where=kind = 'sale'");
        assertThat(site.migration(site.option())).isEmpty();

        site.applyLog();
        site.execute(EVENT.replace("sale", "note"));
        assertRefused(site, "DELETE FROM outbox WHERE kind = 'note'", WAITS);
    }

    @Test
    void convertsALogThatWasAttachedAsInvoices() throws Exception {
        Site site = log("log_converted", "");
        String plain = "--sequence-options=SUMMARIZE AFTER '30 days'";
        assertThat(
                        site.run(
                                0,
                                "attach",
                                site.outbox(plain, "--apply", "--write-table-file=" + site.file())))
                .doesNotContain("refuses to delete");
        site.execute(EVENT);
        site.number();
        site.execute(EVENT);
        assertThat(site.run(0, "attach", site.outbox("--event-log")))
                .contains("which cannot be undone");
        assertThat(definition(site)).contains("PROTECTED", "30 days");

        site.applyLog();
        assertThat(definition(site)).contains(AGES).doesNotContain("PROTECTED", "30 days");
        assertRefused(site, "DELETE FROM outbox", WAITS);
        site.number();
        assertThat(site.rows("SELECT number FROM outbox ORDER BY id")).containsExactly("1", "2");

        alter(site, "KEEP KEYS '1 day' SUMMARIZE AFTER '1 day'");
        assertThat(site.applyLog()).contains("holds about 43 events a second");
        assertThat(definition(site)).contains("SUMMARIZE AFTER '1 day'");
    }

    @Test
    void anEventLogNeedsAnOrderThatTheDatabaseCounts() throws Exception {
        Site site = empty("log_order");
        site.execute(
                "CREATE TABLE outbox (id varchar(36) PRIMARY KEY, place bigint, created_at %s, number bigint)"
                        .formatted(timestamp()));
        String byId = "--order-by=id";
        assertThat(site.refusedLog()).contains("created_at", "in one transaction", "Set order-by");
        assertThat(site.refusedLog(byId)).contains("by id, which does not get its values");
        assertThat(site.refusedLog("--order-by=place")).contains("by place, which does not get");
        assertThat(site.run(0, "attach", site.outbox("--sequence-options=")))
                .contains("Set order-by");
        site.run(0, "attach", site.outbox("--event-log", "--order-by=place", "--accept-order"));

        String counted = "ALTER TABLE outbox ADD insert_order bigint ";
        switch (product(site)) {
            case "postgresql" -> site.execute(counted + "GENERATED ALWAYS AS IDENTITY");
            case "sqlite" -> {}
            default -> site.execute(counted + "AUTO_INCREMENT UNIQUE");
        }
        String order = "--order-by=" + (product(site).equals("sqlite") ? "rowid" : "insert_order");
        assertThat(site.refusedLog(order + " DESC")).contains("no column in ascending order");
        site.applyLog(order);
        site.execute("INSERT INTO outbox (id) VALUES ('c'), ('a'), ('b')");
        site.number();
        assertThat(site.rows("SELECT id FROM outbox ORDER BY number"))
                .containsExactly("c", "a", "b");
    }

    @Test
    void aCascadeIntoAnEventLogIsAFinding() throws Exception {
        Site site =
                log(
                        "log_cascade",
                        ", owner bigint, CONSTRAINT owner FOREIGN KEY (owner) REFERENCES account (id) ON DELETE CASCADE");
        assertThat(site.refusedLog()).contains("the foreign key owner has ON DELETE CASCADE");
        site.applyLog("--accept-constraint=owner");
    }

    @Test
    void anAppendOnlyTriggerIsAFindingUntilItLetsTheNumberPass() throws Exception {
        Site site = log("log_append_only", "");
        String create = "CREATE TRIGGER append_only BEFORE UPDATE%s ON outbox FOR EACH ROW ";
        String always;
        String limited;
        if (product(site).equals("postgresql")) {
            site.execute(
                    "CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RAISE 'final'; END$$");
            create += "EXECUTE FUNCTION refuse()";
            always = create.formatted(" OR DELETE");
            limited = create.formatted(" OF kind");
        } else if (product(site).equals("sqlite")) {
            create += "BEGIN SELECT RAISE(ABORT, 'final'); END";
            always = create.formatted("");
            limited = create.formatted(" OF kind");
        } else {
            String signal = "SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'final'";
            always = create.formatted("") + signal;
            limited =
                    create.formatted("")
                            + "IF NOT (NEW.kind <=> OLD.kind) THEN "
                            + signal
                            + "; END IF";
        }
        String drop =
                "DROP TRIGGER append_only"
                        + (product(site).equals("postgresql") ? " ON outbox" : "");
        String finding = "the trigger append_only refuses every UPDATE";
        site.execute(always);
        assertThat(site.refusedLog()).contains(finding);
        assertThat(site.run(1, "attach", site.outbox("--sequence-options="))).contains(finding);

        site.execute(drop, limited);
        site.applyLog();
        site.execute(EVENT);
        site.number();
        site.execute(drop, always);
        assertThat(site.refusedLog()).as("an attached table").contains(finding);
    }
}

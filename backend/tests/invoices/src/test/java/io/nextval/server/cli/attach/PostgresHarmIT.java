package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;
import static io.nextval.server.cli.attach.Site.section;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.cli.number.PgBouncer;
import io.nextval.testkit.ReleasedData;
import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** {@code nextval attach} beside what PostgreSQL's users add to their tables. */
@SuppressWarnings("NullAway.Init")
final class PostgresHarmIT extends AttachFixture {
    private EmbeddedPostgres postgres;

    @Override
    AutoCloseable startServer(Path in) throws IOException {
        postgres =
                EmbeddedPostgres.builder()
                        .setServerConfig("wal_level", "logical")
                        .setPGStartupWait(Duration.ofSeconds(60))
                        .start();
        return postgres;
    }

    @Override
    String createDatabase(String name) throws SQLException {
        Sql.execute(postgres.getJdbcUrl("postgres", "postgres"), "CREATE DATABASE " + name);
        return postgres.getJdbcUrl("postgres", name);
    }

    private static void trigger(Site site, String name, String events, String body)
            throws SQLException {
        site.execute(
                "CREATE FUNCTION %s() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN %s; RETURN NEW; END$$"
                        .formatted(name, body),
                "CREATE TRIGGER %1$s %2$s ON invoice FOR EACH ROW EXECUTE FUNCTION %1$s()"
                        .formatted(name, events));
    }

    private static void assertWorks(Site site, String... options) throws SQLException {
        site.apply(options);
        site.insertDue();
        site.number();
        site.audit(0);
    }

    @Test
    void refusesToBreakAHistoryTrigger() throws Exception {
        Site site = site("history");
        site.execute("CREATE TABLE history (operation text, LIKE invoice)");
        trigger(
                site,
                "keep_history",
                "AFTER INSERT OR UPDATE",
                "INSERT INTO history SELECT TG_OP, NEW.*");
        site.insertOld("acme", 1);
        assertThat(site.run(1, "attach", site.invoice(YEARLY))).contains("keep_history");
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                .contains("first add the column nextval_key uuid to the table that gets them");
        assertUnchanged(site);
        assertThat(site.rows("SELECT id FROM history")).containsExactly("1");

        site.execute("ALTER TABLE history ADD COLUMN nextval_key uuid");
        assertWorks(site, YEARLY, "--accept-triggers");
    }

    @Test
    void announcesWhatATriggerChangesAndRefusesAnotherDate() throws Exception {
        Site site =
                site(
                        "touch",
                        "code text, kind text DEFAULT 'invoice', updated_at date DEFAULT '2020-01-01'");
        site.insertDue();
        site.insertDue();
        site.execute("UPDATE invoice SET kind = 'quotation' WHERE id = 1");
        trigger(site, "touch", "BEFORE UPDATE", "NEW.updated_at := current_date");
        trigger(site, "redate", "BEFORE UPDATE", "NEW.issued_on := current_date");
        String where = "--where=kind = 'invoice'";
        assertThat(site.run(1, "attach", site.invoice(YEARLY, where, "--apply")))
                .contains("the trigger redate sets issued_on");
        assertUnchanged(site);

        site.execute("DROP TRIGGER redate ON invoice");
        assertThat(site.run(0, "attach", site.invoice(YEARLY, where)))
                .contains("giving keys to 1 rows", "what these triggers do: touch");
        assertWorks(site, YEARLY, where);
        assertThat(site.rows("SELECT id FROM invoice WHERE updated_at = '2020-01-01'"))
                .containsExactly("1");
    }

    @Test
    void reportsATriggerThatGivesNumbersAndLeavesItsSequenceAlone() throws Exception {
        Site site = site("own");
        site.execute("CREATE SEQUENCE counter");
        trigger(site, "give", "BEFORE INSERT", "NEW.code := 'INV-2026-' || nextval('counter')");
        site.insertDue();
        assertThat(site.run(1, "attach", site.invoice(YEARLY)))
                .contains("the trigger give may set code");
        site.run(1, "attach", site.invoice(YEARLY, "--apply", "--strict-guard"));
        assertUnchanged(site);
        site.insertDue();
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-2");

        site.execute("DROP TRIGGER give ON invoice");
        assertWorks(site, YEARLY, "--strict-guard");
    }

    @Test
    void refusesAParentUntilItsChildrenAreAttached() throws Exception {
        Site site = site("family");
        site.execute(
                "CREATE TABLE child () INHERITS (invoice)",
                "INSERT INTO child VALUES (1, 'acme', 'paid', '2026-01-02', 'INV-2026-1')");
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                .contains("inherit from invoice", "child. Attach each of them first");
        assertUnchanged(site);

        String[] child = site.invoice(YEARLY, "--apply");
        child[1] = "--table=family.invoices=child";
        site.run(0, "attach", child);
        assertWorks(site);
        site.execute("UPDATE invoice SET code = NULL");
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-2");
    }

    @Test
    void aSubscriberGetsTheColumnFirst() throws Exception {
        Site site = site("published");
        Site reports = sibling(site);
        site.execute(
                "CREATE PUBLICATION for_reports FOR TABLE invoice",
                "SELECT pg_create_logical_replication_slot('copy', 'pgoutput')");
        reports.execute(
                "CREATE SUBSCRIPTION copy CONNECTION 'host=127.0.0.1 port=%d user=postgres dbname=published' PUBLICATION for_reports WITH (create_slot = false)"
                        .formatted(postgres.getPort()));
        String output = site.run(1, "attach", site.invoice(YEARLY, "--apply"));
        assertThat(output).contains("the publication for_reports");
        assertUnchanged(site);

        String column =
                AbstractTakeoverIT.printed(output, "run the command again: (ALTER TABLE .*)");
        reports.execute(column);
        site.execute(column);
        assertWorks(site, YEARLY);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> reports.codes().equals(List.of("INV-2026-1")));
    }

    @Test
    void changesNothingIfAnIndexCannotBeBuilt() throws Exception {
        Site site = empty("enums");
        site.execute(
                "CREATE TYPE region AS ENUM ('acme')",
                table("invoice", "code text").replace("tenant varchar(20)", "tenant region"));
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                .contains("plain types and NOT NULL");
        assertUnchanged(site);

        site.execute("ALTER TABLE invoice ALTER tenant SET NOT NULL");
        assertWorks(site, YEARLY);
    }

    @Test
    void aUserWhoMayOnlyReadCanInspect() throws Exception {
        Site site = site("glance");
        site.insertOld("acme", 1);
        site.execute("CREATE USER reader", "GRANT SELECT ON invoice TO reader");
        Site reader =
                new Site(
                        site.name(),
                        postgres.getJdbcUrl("reader", "glance"),
                        site.cluster(),
                        site.directory());
        assertThat(reader.run(0, "attach", reader.invoice(YEARLY)))
                .contains("SELECT advance(", "There is no finding");
        assertThat(reader.run(1, "attach", reader.invoice(YEARLY, "--apply")))
                .contains("as the table's owner");
        assertUnchanged(site);
    }

    /** The pool has one connection, which the application therefore gets next. */
    @Test
    void leavesNoSettingOnAPooledConnection() throws Exception {
        Site direct = site("pooled");
        direct.insertDue();
        try (PgBouncer pooler =
                new PgBouncer(direct.directory(), postgres.getPort(), "transaction", 1)) {
            Site site =
                    new Site(
                            direct.name(),
                            direct.database()
                                    .replace(
                                            "localhost:" + postgres.getPort(),
                                            "127.0.0.1:" + pooler.port()),
                            direct.cluster(),
                            direct.directory());
            assertThat(site.database()).isNotEqualTo(direct.database());
            String settings = "SELECT name, setting FROM pg_settings WHERE name LIKE '%timeout'";
            List<String> before = site.rows(settings);
            String output = site.apply(YEARLY);
            assertThat(site.rows(settings)).isEqualTo(before);
            site.runScript(section(output, "The way back"));
            assertThat(site.rows(settings)).isEqualTo(before);
        }
    }

    @Test
    void theWayBackGivesUpBehindAReader() throws Exception {
        Site site = site("back");
        String back = section(site.apply(YEARLY), "The way back");
        try (Connection report = DriverManager.getConnection(site.database());
                Statement statement = report.createStatement()) {
            report.setAutoCommit(false);
            statement.execute("SELECT * FROM invoice");
            assertThatThrownBy(() -> site.runScript("SET statement_timeout = '10s'\n\n" + back))
                    .hasMessageContaining("lock timeout");
        }
        site.runScript(back);
        assertThat(site.rows("SELECT tgname FROM pg_trigger")).isEmpty();
    }

    @Test
    void warnsThatNotificationsRuleOutTwoPhaseCommit() throws Exception {
        Site site = site("phases");
        assertThat(site.run(0, "attach", site.invoice(YEARLY, "--notify")))
                .contains("do not use --notify with two-phase commit");
    }

    @Test
    void givesNoKeyToARowThatATriggerWouldRedate() throws Exception {
        Site site = site("backfill");
        site.insertDue();
        trigger(site, "shift", "BEFORE UPDATE", "NEW.issued_on := NEW.issued_on + 400");
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply", "--accept-triggers")))
                .contains("these rows were left as they were");
        assertThat(site.rows("SELECT issued_on, nextval_key FROM invoice"))
                .containsExactly("2026-01-02|");
    }

    @Test
    void anAuditorWithUsageFindsANumberOutsideWhere() throws Exception {
        Site site = empty("usage");
        site.execute(
                "CREATE TABLE invoice (id serial PRIMARY KEY, code text, deleted int)",
                "INSERT INTO invoice (code, deleted) VALUES ('INV-1', NULL), ('INV-2', 1)");
        Files.writeString(
                site.file(),
                "database = %s\nsequence = public.with_usage\ntable = invoice\nnumber-column = code\nwhere = deleted IS NULL\n"
                        .formatted(site.database()));
        site.run(
                0,
                "attach",
                site.option(),
                "--sequence-options=FORMAT 'INV-{N}'",
                "--apply",
                "--accept-outside-numbers",
                "--write-table-file=" + site.file());
        Sql.execute(
                site.cluster(),
                "CREATE USER auditor; GRANT USAGE ON SEQUENCE with_usage TO auditor");
        site.run(0, "audit", site.option(), "--user=auditor");

        site.execute("INSERT INTO invoice DEFAULT VALUES");
        site.number();
        assertThat(site.run(1, "audit", site.option(), "--user=auditor"))
                .contains("number also outside where");
    }

    @Test
    void aNewGuardWithTheSameConditionAcceptsARowThatHasLeftIt() throws Exception {
        Site site = site("departed");
        site.execute("ALTER TABLE invoice ADD deleted int");
        site.apply(YEARLY, "--where=deleted IS NULL");
        site.insertDue();
        site.number();
        site.execute("SET nextval.correction = 'on'", "UPDATE invoice SET deleted = 1");

        List<String> before = AbstractGuardIT.guards(site);
        site.apply("--where=deleted IS NULL", WHEN);
        assertThat(AbstractGuardIT.guards(site)).isNotEqualTo(before);
    }

    @Test
    void namesTheRemedyForADateThatARowOutsideWhereLacks() throws Exception {
        Site site = site("undated");
        site.execute("ALTER TABLE invoice ADD info text");
        site.insertOld("acme", 1);
        site.execute("UPDATE invoice SET tenant = 'note', info = 'see above'");
        String[] options = site.invoice(YEARLY, "--where=tenant <> 'note'");
        options[4] = "--date-column=CAST(info AS date)";
        assertThat(site.attempt("attach", options).text()).contains("valid for every row");
    }

    @Test
    void aUserWhoOwnsNothingRepeatsTheCommandOnTheTriggersOfAnEarlierRelease() throws Exception {
        Site site = empty("earlier");
        site.loadTriggersOf070();
        site.run(
                0,
                "attach",
                site.asIn070("--apply", "--notify", "--write-table-file=" + site.file()));
        site.execute("CREATE USER earlier", "GRANT SELECT, UPDATE ON invoice TO earlier");
        String described = Files.readString(site.file()).replace("user=postgres", "user=earlier");

        Files.writeString(site.file(), described);
        site.run(0, "attach", site.option(), "--apply", "--notify");
        Files.writeString(site.file(), described.replace("essai", "offre"));
        assertThat(site.migration(site.option(), "--notify")).contains("pg_notify");
        assertThat(site.run(1, "attach", site.option(), "--apply", "--notify"))
                .contains("may not run the migration");
    }

    private Site as(String user, Site site) {
        return new Site(
                site.name(),
                postgres.getJdbcUrl(user, site.name()),
                site.cluster(),
                site.directory());
    }

    /** The owner's search path finds the tables through "$user". */
    @Test
    void theApplicationWritesAsAnotherUserThanTheOwner() throws Exception {
        Site site = empty("own_schema");
        site.execute(
                "CREATE USER billing; CREATE USER webapp; ALTER USER webapp SET search_path = billing",
                "CREATE SCHEMA AUTHORIZATION billing");
        Site owner = as("billing", site);
        Site application = as("webapp", site);
        owner.execute(
                table("invoice", "code text"),
                "CREATE TABLE customer AS SELECT text 'acme' AS name",
                "GRANT USAGE ON SCHEMA billing TO webapp; GRANT ALL ON ALL TABLES IN SCHEMA billing TO webapp");
        String where = "--where=tenant IN (SELECT name FROM customer)";
        owner.apply(YEARLY, where);
        application.insertDue();

        // Up to release 0.8.0, the functions stored the setting itself.
        for (String function :
                owner.rows("SELECT proname FROM pg_proc WHERE proname LIKE 'nextval\\_%'")) {
            owner.execute("ALTER FUNCTION " + function + " SET search_path FROM CURRENT");
        }
        assertThatThrownBy(application::insertDue).hasMessageContaining("customer");
        owner.apply(where);
        application.insertDue();
        owner.run(0, "number", owner.option(), "--once");
        application.execute("UPDATE invoice SET status = 'paid'");
        assertThat(owner.codes()).containsExactly("INV-2026-1", "INV-2026-2");
    }

    @Test
    void refusesAConditionThatAWriterCannotEvaluate() throws Exception {
        Site site = site("unreadable");
        site.execute(
                "CREATE TABLE customer AS SELECT text 'acme' AS name",
                "CREATE ROLE writers; GRANT ALL ON invoice TO writers",
                "CREATE USER cashier IN ROLE writers",
                "CREATE ROLE web; GRANT ALL ON invoice TO web",
                "CREATE USER gateway NOINHERIT IN ROLE web");
        String where = "--where=tenant IN (SELECT name FROM customer)";
        assertThat(site.run(1, "attach", site.invoice(YEARLY, where, "--apply")))
                .contains("the guard reads customer", "the writes of cashier, web would fail");
        assertUnchanged(site);

        site.execute("CREATE ROLE readers ROLE cashier, web; GRANT SELECT ON customer TO readers");
        site.apply(YEARLY, where);
        as("cashier", site).insertDue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6.0", "0.7.0"})
    void aTableOfAnEarlierReleaseIsStillNumbered(String version) throws Exception {
        String psql = System.getProperty("nextval.psql");
        assumeTrue(psql != null, "no psql in -Dnextval.psql");
        ReleasedData release = new ReleasedData(version);
        Site site = empty("released_" + version.replace('.', '_'));
        Files.writeString(
                site.file(), release.loadInvoiceTable(psql, postgres.getPort(), site.name()));
        Sql.execute(
                site.cluster(),
                "ALTER SEQUENCE IF EXISTS invoices NO PROTECTED; DROP SEQUENCE IF EXISTS invoices");
        site.run(0, "restore", "--dump=" + release.dump(), site.option());
        assertThat(site.run(0, "attach", site.option())).doesNotContain("WARNING");
        site.execute(
                "UPDATE invoice SET finalized_at = '2026-03-03 09:00Z' WHERE finalized_at IS NULL");
        site.number();
        assertThat(site.codes()).contains("INV-2026-101");
        site.audit(0);

        String user = "app_" + site.name();
        site.execute(
                "CREATE USER " + user,
                "GRANT SELECT, UPDATE ON invoice TO " + user,
                "CREATE FUNCTION idle() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'",
                "CREATE TRIGGER idle AFTER UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION idle()");
        Path ofUser = site.directory().resolve(user + ".table");
        Files.writeString(
                ofUser, Files.readString(site.file()).replace("user = postgres", "user = " + user));
        List<String> guards = AbstractGuardIT.guards(site);
        site.run(0, "attach", "--table-file=" + ofUser, "--apply");
        site.run(0, "attach", site.option(), "--apply");
        assertThat(AbstractGuardIT.guards(site)).isEqualTo(guards);

        site.run(0, "attach", site.option(), "--apply", "--strict-guard");
        String insert =
                "INSERT INTO invoice (tenant, finalized_at, code) VALUES ('acme', '2026-03-04 09:00Z', '%s')";
        assertRefused(site, insert.formatted("INV-2026-102"), "only the numbering gives numbers");
        site.execute(insert.formatted(""));
        site.number();
        assertThat(site.codes()).endsWith("INV-2026-102");
        site.audit(0);
    }

    @Test
    void refusesATriggerThatWouldRedateAnInvoiceIfTheNewestIsOfToday() throws Exception {
        Site site = site("today");
        site.execute(
                INSERT
                        + "(1, 'acme', 'open', current_date, 'INV-' || extract(YEAR FROM current_date) || '-1')",
                "CREATE FUNCTION redate() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.issued_on := current_date; RETURN NEW; END$$",
                "CREATE TRIGGER redate BEFORE UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION redate()");

        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                .contains("the trigger redate sets issued_on");
        assertUnchanged(site);
    }
}

package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.mysql.MySqlServers;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * {@code nextval attach} on the MySQL server in the system property {@code nextval.mysqld}. It has
 * a binary log, with which MySQL refuses some ways to add a default.
 */
@Tag("nightly")
final class MySqlAttachIT extends AbstractMySqlAttachIT implements AbstractDefinerIT {
    @Override
    AutoCloseable startServer(Path in) throws Exception {
        return MySqlServers.mySql(in, port);
    }

    @Override
    String url(String database, String user) {
        return MySqlServers.mySqlUrl(port, database, user);
    }

    @Override
    public Site siteWithoutSuper(String name) throws SQLException {
        Site site = site(name);
        site.execute("SET GLOBAL log_bin_trust_function_creators = 1");
        return site;
    }

    @AfterEach
    void distrustCreators() throws SQLException {
        Sql.execute(url("", "root"), "SET GLOBAL log_bin_trust_function_creators = 0");
    }

    @Test
    void aDefinerHasTheGrantsOfItsDefaultRoles() throws Exception {
        Site site = siteWithoutSuper("by_role");
        site.execute(
                "CREATE ROLE owners, admins",
                "GRANT ALL ON by_role.* TO owners",
                "GRANT owners TO admins",
                "CREATE USER colleague",
                "GRANT ALL ON by_role.* TO colleague",
                "CREATE USER by_role@localhost DEFAULT ROLE admins");
        Site user =
                new Site(site.name(), url("by_role", "by_role"), site.cluster(), site.directory());
        String definers =
                "SELECT DISTINCT definer FROM information_schema.triggers WHERE trigger_schema = 'by_role' AND event_manipulation <> 'DELETE'";

        user.apply(YEARLY);
        site.insertDue();
        site.number();
        user.apply();
        site.apply();
        String colleague = url("by_role", "colleague");
        new Site(site.name(), colleague, site.cluster(), site.directory()).apply();
        assertThat(site.rows(definers)).containsExactly("by_role@localhost");

        site.execute(
                "CREATE ROLE guests",
                "GRANT guests TO by_role@localhost",
                "SET DEFAULT ROLE guests TO by_role@localhost");
        site.execute("SET GLOBAL activate_all_roles_on_login = 1");
        try {
            assertThatThrownBy(site::insertDue).hasMessageContaining("denied");
            assertThat(user.run(1, "attach", user.invoice())).contains("who lacks SELECT");
        } finally {
            site.execute("SET GLOBAL activate_all_roles_on_login = 0");
        }

        site.apply();
        site.insertDue();
    }

    @Test
    void theWarningNamesThePrivilegeThatShowsTheGuard() throws Exception {
        Site site = site("hidden");
        site.apply(YEARLY);
        site.execute("CREATE USER clerk", "GRANT SELECT, UPDATE ON invoice TO clerk");
        Site clerk =
                new Site(site.name(), url("hidden", "clerk"), site.cluster(), site.directory());
        String[] dryRun = clerk.invoice("--dry-run", "--key-column=nextval_key");
        assertThat(clerk.run(0, "number", dryRun)).contains("TRIGGER privilege");
        site.execute("GRANT TRIGGER ON invoice TO clerk");
        assertThat(clerk.run(0, "number", dryRun)).doesNotContain("WARNING");
    }

    @Test
    void namesTheSettingWithoutWhichAUserCreatesNoTrigger() throws Exception {
        Site site = site("binlog");
        site.execute("CREATE USER app IDENTIFIED BY 'made;up7'", "GRANT ALL ON binlog.* TO app");
        String url = url("binlog", "app").replace("//", "//app:made;up7@");
        Site app = new Site(site.name(), url, site.cluster(), site.directory());
        String remedy = "log_bin_trust_function_creators = 1";
        assertThat(app.run(1, "attach", app.invoice(YEARLY))).contains(remedy);
        assertThat(app.run(1, "attach", app.invoice(YEARLY, "--apply")))
                .contains(remedy)
                .doesNotContain("up7");
        assertUnchanged(site);

        site.execute("SET GLOBAL " + remedy);
        assertThat(app.apply(YEARLY) + Files.readString(app.file())).doesNotContain("up7");
        app.run(0, "audit", app.invoice("--key-column=nextval_key"));
    }

    @Test
    void aRestoreThatCannotSeeTheGuardAsksWhetherTheTableIsALog() throws Exception {
        Site site = empty("hidden_log");
        site.execute(
                "CREATE TABLE outbox (id bigint AUTO_INCREMENT PRIMARY KEY, number bigint)",
                "CREATE USER log_reader",
                "GRANT SELECT ON hidden_log.* TO log_reader");
        site.applyLog();
        site.execute("INSERT INTO outbox () VALUES ()");
        site.number();
        String described =
                "database = %s\nsequence = hidden_log.events\ntable = outbox\nnumber-column = number\nkey-column = nextval_key\n"
                        .formatted(url(site.name(), "log_reader"));

        Files.writeString(site.file(), described);
        assertThat(site.planRestore(2, site.option())).contains("TRIGGER", "event-log = false");
        Files.writeString(site.file(), described + "event-log = true");
        assertThat(site.planRestore(0, site.option())).contains("An event log skips a margin");
        Files.writeString(site.file(), described + "event-log = false");
        site.planRestore(0, site.option());
    }

    @Test
    void refusesABinaryLogOfStatements() throws Exception {
        Site site = site("statements");
        site.execute("SET GLOBAL binlog_format = STATEMENT");
        try {
            assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                    .contains("Set binlog_format to ROW");
            assertUnchanged(site);
        } finally {
            site.execute("SET GLOBAL binlog_format = ROW");
        }
        site.apply(YEARLY);
        site.audit(0);
    }

    @Test
    void aUserWithoutSuperKeepsTheTriggersOfAnEarlierRelease() throws Exception {
        Site site = empty("earlier");
        site.loadTriggersOf070();
        site.run(0, "attach", site.asIn070("--apply", "--write-table-file=" + site.file()));
        site.execute("CREATE USER earlier", "GRANT ALL ON earlier.* TO earlier");
        String described = Files.readString(site.file()).replace("user=root", "user=earlier");
        Files.writeString(site.file(), described);
        site.run(0, "attach", site.option(), "--apply");
        Files.writeString(site.file(), described.replace("'sale'", "'refund'"));
        assertThat(site.run(1, "attach", site.option(), "--apply"))
                .contains("refuses this user's triggers");
    }

    @Test
    void aUserWhoMayOnlyReadCanInspect() throws Exception {
        Site site = site("glance");
        site.execute("CREATE USER reader@localhost", "GRANT SELECT ON invoice TO reader@localhost");
        Site reader =
                new Site(site.name(), url("glance", "reader"), site.cluster(), site.directory());
        assertThat(reader.run(1, "attach", reader.invoice(YEARLY)))
                .contains("ADD COLUMN", "Not checked: the triggers");
        String replica = "Not checked: whether the server is a replica";
        assertThat(reader.run(0, "attach", reader.invoice(YEARLY, "--accept-triggers")))
                .contains(replica);
        assertThat(site.run(0, "attach", site.invoice(YEARLY))).doesNotContain(replica);
        assertThat(reader.run(1, "attach", reader.invoice(YEARLY, "--apply")))
                .contains("as the table's owner");
        assertUnchanged(site);
    }

    @Test
    void readsThePrivilegesOfARoleAndOfAPattern() throws Exception {
        Site site = site("role_shop");
        site.execute(
                "CREATE ROLE deploy",
                "GRANT ALL ON `role\\_%`.* TO deploy",
                "GRANT SUPER ON *.* TO deploy",
                "CREATE USER deployer DEFAULT ROLE deploy",
                "GRANT SELECT, UPDATE, TRIGGER ON `role\\_%`.* TO deployer");
        new Site(site.name(), url("role_shop", "deployer"), site.cluster(), site.directory())
                .apply(YEARLY);
        site.audit(0);
    }

    @Test
    void theAuditOfAUserWhoCannotSeeTheGuardFindsANumberOutsideWhere() throws Exception {
        Site site = site("unseen_guard", "code varchar(40), deleted int");
        site.insertOld("acme", 1);
        site.execute(
                "UPDATE invoice SET deleted = 1",
                "CREATE USER auditor",
                "GRANT SELECT ON invoice TO auditor");
        String where = "--where=deleted IS NULL";
        String back =
                Site.section(site.apply(YEARLY, where, "--accept-outside-numbers"), "The way back");
        site.insertDue();
        site.number();
        Site auditor =
                new Site(
                        site.name(), url(site.name(), "auditor"), site.cluster(), site.directory());
        String[] options = auditor.invoice(where, "--key-column=nextval_key");
        assertThat(auditor.run(1, "audit", options)).contains("number also outside where");

        site.runScript(back);
        auditor.run(0, "audit", options);
    }
}

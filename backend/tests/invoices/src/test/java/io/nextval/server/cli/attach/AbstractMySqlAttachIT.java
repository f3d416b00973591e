package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** What MySQL and MariaDB have in common. */
abstract class AbstractMySqlAttachIT extends AbstractGuardIT {
    final int port = FreePorts.next();

    abstract String url(String database, String user);

    @Override
    final String createDatabase(String name) throws SQLException {
        Sql.execute(url("", "root"), "CREATE DATABASE " + quoted(name));
        return url(name, "root");
    }

    @Override
    final String[] corrected(String update) {
        return new String[] {
            "BEGIN",
            "SET @nextval_correction = 1",
            update,
            "SET @nextval_correction = NULL",
            "COMMIT"
        };
    }

    @Override
    final String caselessText(Site site) {
        return "varchar(40) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci";
    }

    @Override
    final String timestamp() {
        return "datetime(6)";
    }

    @Override
    final String quoted(String name) {
        return '`' + name + '`';
    }

    @Test
    void anEscapedQuoteDoesNotTurnATriggersCodeIntoAComment() throws Exception {
        Site site = site("escaped_quote");
        site.execute(
                "CREATE TRIGGER stamp BEFORE UPDATE ON invoice FOR EACH ROW BEGIN"
                        + " SET @note = 'it''s #1'; SET NEW.issued_on = CURRENT_DATE; END");
        assertThat(site.run(1, "attach", site.invoice(YEARLY))).contains("stamp", "issued_on");
    }

    @Test
    void takesABinaryKeyAndLongTextsAndCompletesHalfAGuard() throws Exception {
        Site site = site("bytes", "code text, uid binary(16)");
        site.execute(
                "ALTER TABLE invoice MODIFY tenant char(9) NOT NULL",
                INSERT + "(1, 'acme', 'open', '2026-01-02', NULL)");
        site.apply(YEARLY, "--key-column=uid", LENIENT);
        String onInsert =
                "SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema = 'bytes' AND event_manipulation = 'INSERT'";
        site.execute("DROP TRIGGER " + site.rows(onInsert).get(0));
        site.apply("--key-column=uid");
        site.execute("INSERT INTO invoice VALUES (2, 'acme', 'open', '2026-01-02', NULL, NULL)");
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-2");
        assertThat(site.apply("--key-column=uid")).contains("The table lacks nothing");
    }

    @Test
    void statementsWithoutAColumnListStillWork() throws Exception {
        Site site = site("lists");
        site.execute("CREATE TABLE archive LIKE invoice");
        site.apply(YEARLY);
        site.execute(
                "INSERT INTO invoice VALUES (1, 'acme', 'open', '2026-01-02', NULL)",
                "INSERT INTO archive SELECT * FROM invoice");
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1");
    }

    private Site withForeignKey(String name, String column) throws SQLException {
        Site site = site(name);
        site.execute(
                "ALTER TABLE invoice MODIFY tenant varchar(20) NOT NULL",
                "CREATE TABLE parent (name varchar(40) PRIMARY KEY)",
                "ALTER TABLE invoice ADD CONSTRAINT `to-parent` FOREIGN KEY ("
                        + column
                        + ") REFERENCES parent (name)");
        return site;
    }

    private static List<String> indexes(Site site) throws SQLException {
        return site.rows(
                "SELECT index_name, GROUP_CONCAT(column_name ORDER BY seq_in_index) FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'invoice' GROUP BY index_name");
    }

    private static void assertWayBackRestores(Site site, String output, String index)
            throws SQLException {
        for (int run = 0; run < 2; run++) {
            site.runScript(Site.section(output, "The way back"));
            assertThat(indexes(site)).containsExactlyInAnyOrder("PRIMARY|id", index);
        }
    }

    @Test
    void theForeignKeyOfTheSeriesKeepsItsIndex() throws Exception {
        Site site = withForeignKey("series_key", "tenant");
        String output = site.apply(YEARLY);
        assertThat(indexes(site)).contains("to-parent|tenant");
        assertWayBackRestores(site, output, "to-parent|tenant");
    }

    @Test
    void theWayBackGivesAForeignKeyOfTheNumberItsIndexBack() throws Exception {
        Site site = withForeignKey("number_key", "code");
        String output = site.apply(YEARLY, "--accept-constraint=to-parent");
        assertWayBackRestores(site, output, "to-parent|code");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForeignKeyGetsTheIndexBackThatAnEarlierReleaseDisplaced(boolean applies)
            throws Exception {
        Site site = withForeignKey("displaced_" + applies, "tenant");
        // Up to release 0.8.0, the unique index began with the series.
        site.runScript(
                site.migration(site.invoice(YEARLY)).replace("(code, tenant)", "(tenant, code)"));
        assertThat(indexes(site)).doesNotContain("to-parent|tenant");

        String output = applies ? site.apply(YEARLY) : site.run(0, "attach", site.invoice(YEARLY));
        assertThat(indexes(site).contains("to-parent|tenant")).isEqualTo(applies);
        assertWayBackRestores(site, output, "to-parent|tenant");
    }

    @ParameterizedTest
    @CsvSource({
        "1, tenant, ON DELETE SET NULL, 1",
        "2, tenant, ON DELETE RESTRICT ON UPDATE CASCADE, 1",
        "3, status, ON UPDATE SET NULL, 1",
        "4, uid, ON DELETE CASCADE ON UPDATE CASCADE, 1",
        "5, tenant, ON DELETE CASCADE, 0",
        "6, note, ON DELETE SET NULL, 0"
    })
    void aReferentialActionThatPassesTheGuardIsAFinding(
            int id, String column, String action, int exitCode) throws Exception {
        Site site = site("action" + id, "code varchar(40), uid varchar(36), note varchar(20)");
        site.execute(
                "CREATE TABLE parent (name varchar(36) PRIMARY KEY)",
                "ALTER TABLE invoice ADD CONSTRAINT of_parent FOREIGN KEY (%s) REFERENCES parent (name) %s"
                        .formatted(column, action));
        String where = "--where=status <> 'quote'";
        String key = "--key-column=uid";
        String output = site.run(exitCode, "attach", site.invoice(YEARLY, where, key));
        if (exitCode != 0) {
            assertThat(output)
                    .contains("can change " + column + " of a numbered row", "runs no trigger");
            site.run(
                    0, "attach", site.invoice(YEARLY, where, key, "--accept-constraint=of_parent"));
        }
    }

    @Test
    void namesTheErrorOfATransactionThatIsOlderThanAnIndex() throws Exception {
        Site site = site("older");
        site.insertOld("acme", 1);
        site.execute("CREATE TABLE customer (id int)");
        try (Connection application = DriverManager.getConnection(site.database());
                Statement statement = application.createStatement()) {
            statement.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
            statement.execute("SELECT id FROM customer");
            assertThat(site.apply(YEARLY)).contains("error 1412");
            assertThatThrownBy(
                            () ->
                                    statement.execute(
                                            "SELECT nextval_key FROM invoice WHERE nextval_key = 'x'"))
                    .isInstanceOfSatisfying(
                            SQLException.class, e -> assertThat(e.getErrorCode()).isEqualTo(1412));
        }
        assertThat(site.apply()).doesNotContain("1412");
    }

    @Test
    void retriesAStepAfterAConflictOfSnapshots() throws Exception {
        Site site = site("snapshots");
        site.insertDue();
        site.execute(
                """
                CREATE TRIGGER conflict BEFORE UPDATE ON invoice FOR EACH ROW \
                IF @has_failed IS NULL THEN SET @has_failed = 1; \
                SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1020; END IF""");
        assertThatThrownBy(() -> site.execute("UPDATE invoice SET status = 'paid'"))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getErrorCode()).isEqualTo(1020));
        site.apply(YEARLY);
        assertThat(site.rows("SELECT id FROM invoice WHERE nextval_key IS NOT NULL"))
                .containsExactly("1");
    }

    @Test
    void refusesATimestampZoneThatATimestampColumnWouldIgnore() throws Exception {
        Site site = empty("local_times");
        site.execute(
                table("invoice", "code varchar(40)")
                        .replace("issued_on date", "issued_on timestamp NULL"),
                INSERT + "(1, 'acme', 'open', '2026-01-01 00:05', NULL)");
        String options = YEARLY + " TIME ZONE 'Pacific/Marquesas'";
        String zone = "--timestamp-zone=Pacific/Marquesas";
        assertThat(site.run(2, "attach", site.invoice(options, zone, "--apply")))
                .contains("timestamp-zone", "DATETIME");
        assertUnchanged(site);

        assertThat(site.apply(options)).contains("Not checked: that the application's");
        Files.writeString(
                site.file(), "timestamp-zone = Pacific/Marquesas\n", StandardOpenOption.APPEND);
        assertThat(site.run(2, "number", site.option(), "--once")).contains("DATETIME");
        assertThat(site.audit(2)).contains("DATETIME");

        site.execute("ALTER TABLE invoice MODIFY issued_on datetime");
        site.run(0, "attach", site.option(), "--apply");
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1");
        site.audit(0);
    }

    @Test
    void redatesNoInvoice() throws Exception {
        Site site = empty("dates");
        String automatic = "timestamp NOT NULL DEFAULT '2025-12-20' ON UPDATE CURRENT_TIMESTAMP";
        site.execute(
                table("invoice", "code varchar(40), updated_at " + automatic)
                        .replace("issued_on date", "issued_on " + automatic),
                "INSERT INTO invoice (id, tenant) VALUES (1, 'acme')");
        String options = YEARLY + " TIME ZONE 'UTC'";
        String dates = "SELECT date(issued_on), date(updated_at) FROM invoice";
        assertThat(site.run(1, "attach", site.invoice(options, "--apply")))
                .contains("issued_on has ON UPDATE CURRENT_TIMESTAMP", "Remove that attribute");
        assertUnchanged(site);

        site.execute(
                "ALTER TABLE invoice MODIFY issued_on timestamp NOT NULL DEFAULT '2025-12-20'");
        site.apply(options);
        assertThat(site.rows(dates)).containsExactly("2025-12-20|2025-12-20");
        site.number();
        assertThat(site.codes()).containsExactly("INV-2025-1");
        site.audit(0);
    }

    @Test
    void aSessionInAnotherZoneCorruptsNoIndex() throws Exception {
        Site site = empty("zones");
        site.execute(
                table("invoice", "code integer")
                        .replace("issued_on date", "issued_on timestamp NULL"),
                "SET time_zone = '+00:00'",
                INSERT
                        + "(1, 'a', 'paid', '2026-01-02 02:00:00', 1), (2, 'a', 'paid', '2026-01-02 03:00:00', 2), (3, 'a', 'paid', '2026-03-01 12:00:00', 3)");
        site.apply("--sequence-options=PER YEAR TIME ZONE 'America/New_York'", LENIENT);
        site.execute("SET time_zone = '-05:00'", "DELETE FROM invoice WHERE code = 1");
        assertThat(site.rows("CHECK TABLE invoice"))
                .containsExactly("zones.invoice|check|status|OK");
        assertDuplicate(site, INSERT + "(4, 'a', 'paid', '2026-03-02 12:00:00', 3)");
    }

    @Test
    void refusesATableThatCannotBeChangedOnline() throws Exception {
        Site site = site("engine");
        site.execute("ALTER TABLE invoice ENGINE = MyISAM");
        site.insertOld("acme", 1);
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                .contains("It must be an InnoDB table");
        assertUnchanged(site);
        assertThat(site.rows("SHOW TABLES")).containsExactly("invoice");

        site.execute("ALTER TABLE invoice ENGINE = InnoDB");
        site.apply(YEARLY);
        site.audit(0);
    }
}

package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** {@code nextval audit} on the description of a table that is numbered after the commit. */
@Timeout(120)
final class TableAuditIT {
    private static final String CLUSTER = "jdbc:nextval:mem:TableAuditIT";
    private static final String DAY = "2026-12-30";
    private static final String AGREE = "The documents agree with the accounts.";

    private final String database = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

    @BeforeEach
    void create() throws SQLException {
        Sql.execute(
                CLUSTER,
                "CREATE SEQUENCE inv WITH SERIES PER YEAR FORMAT '{YYYY}-{N}' WITH ACCOUNTS");
        Sql.execute(
                database,
                "CREATE TABLE invoice (id BIGINT PRIMARY KEY, tenant VARCHAR(9), issued DATE, code VARCHAR(20), posted BOOLEAN)");
        issue(11);
    }

    @AfterEach
    void drop() throws SQLException {
        Sql.execute(CLUSTER, "DROP SEQUENCE IF EXISTS inv");
        Sql.execute(database, "DROP ALL OBJECTS");
    }

    /** Does for a new or a waiting row what the numbering does. */
    private void issue(int id) throws SQLException {
        String key = "series => 'acme', key => 'invoice.code@shop:" + id + "'";
        String code =
                Sql.rows(CLUSTER, "SELECT nextcode('inv', on_date => '" + DAY + "', " + key + ")")
                        .get(0);
        store(id + ", 'acme', '" + DAY + "', '" + code + "', TRUE");
        Sql.execute(CLUSTER, "SELECT settle('inv', " + key + ")");
    }

    private void store(String values) throws SQLException {
        Sql.execute(database, "MERGE INTO invoice VALUES (" + values + ")");
    }

    private String[] command(String... words) {
        return Stream.concat(
                        Stream.of(words),
                        Stream.of(
                                CLUSTER,
                                "--database=" + database,
                                "--table=inv=invoice",
                                "--number-column=code",
                                "--series-column=tenant",
                                "--date-column=issued",
                                "--when=posted"))
                .toArray(String[]::new);
    }

    private String run(int exitCode, String... words) {
        ImportRun run = ImportRun.command(command(words));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out();
    }

    @Test
    void comparesEverythingAndStatesItsQuery() throws SQLException {
        store("12, 'acme', NULL, NULL, FALSE");

        assertThat(run(0, "audit"))
                .contains("\nNo gaps: 1 settled. " + AGREE + "\n", "texts: 1; dates: 1; keys: 1.")
                .containsPattern(
                        "Query on .*: SELECT id .*, code .*, tenant .*, issued .* FROM invoice");
    }

    @Test
    void twoRowsWithOneNumberAreNeverLineItems() throws SQLException {
        store("12, 'acme', '" + DAY + "', '2026-1', TRUE");

        assertThat(run(1, "audit", "--line-items"))
                .contains("duplicate", "(id=11)", "(id=12)", "with another id");
    }

    @Test
    void aFinalRowThatGetsNoNumberIsADiscrepancy() throws SQLException {
        store("12, 'acme', '" + DAY + "', NULL, TRUE");

        for (String limit : new String[] {"--waiting-seconds=0", "--waiting-seconds=1"}) {
            assertThat(run(1, "audit", limit))
                    .contains("discrepancies: 1.", "final document without a number", "(id=12)");
        }
        run(0, "audit", "--to=2026-12-29");
        store("13, 'acme', '" + DAY + "', NULL, TRUE");
        assertThat(run(1, "audit", "--waiting-seconds=0"))
                .contains("(id=12)", "(id=13)")
                .containsOnlyOnce("read in its log");
    }

    @Test
    void aBackdatedRowThatGetsItsNumberMeanwhileIsNone() throws Exception {
        store("12, 'acme', '" + DAY + "', NULL, TRUE");
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Launcher launcher =
                new Launcher(
                        new Streams(
                                new BufferedReader(Reader.nullReader()),
                                new PrintWriter(out),
                                new PrintWriter(err)));
        FutureTask<Integer> audit = new FutureTask<>(() -> launcher.run(command("audit")));
        new Thread(audit).start();
        await().atMost(Duration.ofSeconds(60))
                .until(() -> audit.isDone() || err.toString().contains("--waiting-seconds"));

        issue(12);
        store("13, 'acme', '" + DAY + "', NULL, TRUE");

        assertThat(audit.get()).as("%s%s", out, err).isZero();
        assertThat(out.toString()).contains("Not compared: 1 document that still waited");
    }

    @Test
    void rowsFromBeforeTheAccountsAreNamedAndNotCompared() throws SQLException {
        store("1, 'acme', '2024-05-05', '2024-1', TRUE");
        store("2, 'acme', '2024-05-06', 'OLD', TRUE");
        store("3, 'acme', '2024-05-07', 'OLD', TRUE");

        assertThat(run(0, "audit")).contains("Not compared: 3 rows from before the first account");
        store("12, 'acme', '" + DAY + "', '2026-2', TRUE");
        assertThat(run(1, "audit")).contains("discrepancies: 1.", "(id=12)");
    }

    @Test
    void aNumberThatWasDrawnForAnotherRowIsADiscrepancy() throws SQLException {
        Sql.execute(database, "UPDATE invoice SET id = 40");

        assertThat(run(1, "audit"))
                .contains("(id=40): the number was drawn with the key invoice.code@shop:11");
        assertThat(run(0, "audit", "--ignore-keys"))
                .contains("Not compared: the keys of 1 document")
                .doesNotContain(AGREE);
    }

    @Test
    void explainsTheNumbersThatARestoreLeavesOpen(@TempDir Path directory) throws SQLException {
        String dump = directory.resolve("dump.sql").toString();
        assertThat(ImportRun.command("dump", CLUSTER, "-o", dump).exitCode()).isZero();
        issue(12);
        issue(13);
        Sql.execute(CLUSTER, "DROP SEQUENCE inv");
        run(0, "restore", "--dump", dump);

        assertThat(run(0, "audit"))
                .contains(
                        "1 settled, 2 open.",
                        "The accounts of 2 numbers come from documents",
                        "A restore has left 2 numbers of stored documents open");
        assertThat(run(1, "audit", "--open-minutes=0")).contains("waits to be announced");
    }
}

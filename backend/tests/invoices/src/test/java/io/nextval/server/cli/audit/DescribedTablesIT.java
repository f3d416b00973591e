package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.server.cli.importing.ImportRun;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Restores of tables that are numbered after the commit, from descriptions and from exports. */
@Timeout(120)
final class DescribedTablesIT {
    private static final String CLUSTER = "jdbc:nextval:mem:DescribedTables";
    private static final String NAME = "invoice.code@shop";
    private static final String DAY = "2026-12-30";

    private final String database = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

    private final Set<String> keyed = new HashSet<>();

    @TempDir private Path directory = Path.of("");

    @BeforeEach
    void create() throws SQLException {
        Sql.execute(CLUSTER, "DROP SEQUENCE IF EXISTS inv");
        Sql.execute(
                CLUSTER,
                "CREATE SEQUENCE inv WITH SERIES PER YEAR FORMAT '{YYYY}-{N}' WITH ACCOUNTS");
        for (String table : List.of("invoice", "refund")) {
            Sql.execute(
                    database,
                    "CREATE TABLE "
                            + table
                            + " (id BIGINT PRIMARY KEY, tenant VARCHAR(9), issued DATE, code VARCHAR(20), posted BOOLEAN DEFAULT TRUE)");
        }
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        Sql.execute(database, "DROP ALL OBJECTS");
    }

    @Test
    void theListenerHearsOfEveryDocumentThatItMayHaveMissed() throws Exception {
        settled(1, "acme");
        insert("invoice", 2, "acme", DAY, draw(NAME + ":2", "acme", DAY));
        insert("invoice", 3, "beta", DAY, "");
        Sql.execute(database, "INSERT INTO invoice VALUES (9, 'acme', NULL, NULL, FALSE)");
        dump();
        settled(4, "acme");
        insert("refund", 4, "acme", DAY, draw("refund.code@shop:4", "acme", DAY));
        insert("invoice", 5, "acme", DAY, "");

        ImportRun restore = done(restore(table("invoice"), table("refund")));

        assertThat(restore.out())
                .contains("wait for their numbers: 2", "drafts, left out: 1")
                .doesNotContain("must be drafts", "without an idempotency key");
        assertThat(accounts())
                .satisfiesExactly(
                        row -> assertThat(row).isEqualTo("acme|1|settled|" + NAME + ":1"),
                        row -> assertThat(row).isEqualTo("acme|2|open|" + NAME + ":2"),
                        row -> assertThat(row).isEqualTo("acme|3|open|" + NAME + ":4"),
                        row -> assertThat(row).matches("acme\\|4\\|open\\|refund.code@\\w+:4"));
        done(run("restore", "--dump", dumpFile(), table("invoice"), table("refund")));
        assertThat(announced("refund", 1)).containsExactly("4 2026-4");
        assertThat(announced("invoice", 4))
                .containsExactlyInAnyOrder("2 2026-2", "3 2026-1", "4 2026-3", "5 2026-5");
        done(run("audit", "--open-minutes=0", table("invoice"), table("refund")));
    }

    @Test
    void theLastNumberOfACounterMayBeOpenForARowThatWaits() throws Exception {
        settled(1, "acme");
        insert("invoice", 2, "acme", DAY, "");
        insert("invoice", 3, "beta", DAY, "");
        assertThat(draw(NAME + ":2", "acme", DAY)).isEqualTo("2026-2");
        assertThat(draw(NAME + ":3", "beta", DAY)).isEqualTo("2026-1");
        dump();

        assertThat(done(restore(table("invoice"))).out())
                .contains("rows still wait: 2. The numbering stores them");

        assertThat(accounts()).endsWith("acme|2|open|" + NAME + ":2", "beta|1|open|" + NAME + ":3");
    }

    @Test
    void aLostNumberIsNotGivenToAWaitingRowOnAGuess() throws Exception {
        settled(1, "acme");
        dump();
        insert("invoice", 2, "acme", DAY, "");
        assertThat(draw(NAME + ":2", "acme", DAY)).isEqualTo("2026-2");
        settled(3, "acme");

        assertThat(done(restore(table("invoice"))).out())
                .contains("To close a gap", "2 of series \"acme\" in 2026");
        assertThat(accounts()).contains("acme|2|skipped|");

        Sql.execute(database, "UPDATE invoice SET code = '2026-2' WHERE id = 2");
        done(run("reconcile", table("invoice")));
        assertThat(announced("invoice", 2)).containsExactlyInAnyOrder("2 2026-2", "3 2026-3");
    }

    @Test
    @Tag("nightly")
    void summarizedNumbersShowTheNameOfTheirTableAndMatchBareIds() throws Exception {
        StringBuilder rows = new StringBuilder("series,on_date,code,key\n");
        for (int id = 1; id <= 3; id++) {
            settled(id, "acme");
            rows.append("acme,%s,2026-%d,%d\n".formatted(DAY, id, id));
        }
        Sql.execute(CLUSTER, "ALTER SEQUENCE inv KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        await().atMost(Duration.ofSeconds(Timeouts.seconds(60)))
                .until(() -> accounts().stream().allMatch(row -> row.contains("summarized")));
        dump();
        settled(4, "acme");

        done(restore(export(rows.toString())));
        done(run("audit", export(rows.toString())));
        done(restore(table("invoice")));

        assertThat(accounts()).endsWith("acme|4|open|" + NAME + ":4");
    }

    @Test
    void reconcileDoesNotAnnounceTheDocumentsOfAnEarlierSystem() throws Exception {
        Sql.execute(
                CLUSTER,
                "SELECT advance('inv', 1, 'the previous system', series => 'acme', on_date => '"
                        + DAY
                        + "')");
        insert("invoice", 1, "acme", DAY, "2026-1");

        done(run("reconcile", table("invoice")));

        assertThat(accounts()).singleElement().asString().startsWith("acme|1|settled|");
    }

    @Test
    void aTableThatTheDumpDoesNotKnowIsAnnouncedToo() throws Exception {
        String today = LocalDate.now(ZoneOffset.UTC).toString();
        dump();
        String code = draw("Invoice/Credit.code@6f926464caec:1", "acme", today);
        insert("invoice", 1, "acme", today, code);

        done(restore(table("invoice"), table("refund")));

        assertThat(announced("invoice", 1)).containsExactly("1 " + code);
    }

    @Test
    void aNewerDocumentGetsALaterKeyIfItsFirstNumberIsVoid() throws Exception {
        settled(1, "acme");
        assertThat(draw(NAME + ":2", "acme", DAY)).isEqualTo("2026-2");
        Sql.execute(
                CLUSTER,
                "SELECT void('inv', 2, 'redated', series => 'acme', on_date => '" + DAY + "')");
        dump();
        insert("invoice", 2, "acme", DAY, draw(NAME + ":2 [attempt 2]", "acme", DAY));

        done(restore(table("invoice")));

        assertThat(accounts()).endsWith("acme|3|open|" + NAME + ":2 [attempt 2]");
    }

    @Test
    void anOpenNumberOfAnotherTableWithTheSameIdIsStillADoubt() throws Exception {
        settled(1, "acme");
        insert("refund", 2, "acme", DAY, draw("refund.code@shop:2", "acme", DAY));
        insert("invoice", 2, "acme", DAY, "");
        dump();

        ImportRun run = restore(table("invoice"));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("has issued number 2");
    }

    @Test
    void oldRowsAreNeitherRefusedNorAnnounced() throws Exception {
        Sql.execute(
                CLUSTER,
                "ALTER SEQUENCE inv ADVANCE COUNTERS ('acme', '2026-01-01', 3), ('idle', '2026-01-01', 1)");
        insert("invoice", 1, "acme", "2026-02-01", "R1/26");
        insert("invoice", 2, "idle", "2026-02-01", "R1/26");
        insert("invoice", 3, "acme", "2026-02-02", "2026-2");
        insert("invoice", 4, "acme", "2026-02-03", "2026-2");
        insert("invoice", 5, "acme", "2025-02-02", "2025-500");
        settled(6, "acme");
        dump();
        settled(7, "acme");

        String out = done(restore(table("invoice"))).out();

        assertThat(listed(out)).singleElement().asString().contains("2025-500");
        assertThat(announced("invoice", 1)).containsExactly("7 2026-5");
        String old = "series,on_date,code\nacme,2026-02-01,R1/26\nidle,2026-02-01,R1/26\n";
        String rows = "acme," + DAY + ",2026-4\n";
        done(restore(export(old + rows), "--dry-run"));
        done(restore(export("series,on_date,code\n" + rows), "--dry-run"));
        assertThat(restore(export(old + rows + "acme," + DAY + ",2026/5\n")).exitCode())
                .isNotZero();
    }

    @Test
    void anExportKeepsOpenNumbersOpenAndListsTheNewerDocuments() throws Exception {
        settled(1, "acme");
        assertThat(draw(NAME + ":2", "acme", DAY)).isEqualTo("2026-2");
        assertThat(draw(NAME + ":3", "beta", DAY)).isEqualTo("2026-1");
        dump();
        String rows =
                "series,on_date,code,key\nacme,%1$s,2026-1,1\nacme,%1$s,2026-2,2\nbeta,%1$s,,3\nacme,%1$s,2026-3,4\n"
                        .formatted(DAY);

        for (String csv : List.of(rows, rows.replaceAll(",\\w+\n", "\n"))) {
            String out = done(restore(export(csv))).out();

            assertThat(listed(out)).singleElement().asString().contains("2026-3");
            assertThat(accounts())
                    .containsExactly(
                            "acme|1|settled|" + NAME + ":1",
                            "acme|2|open|" + NAME + ":2",
                            "acme|3|settled|",
                            "beta|1|open|" + NAME + ":3");
            done(run("audit", export(csv)));
        }
        assertThat(restore(export(rows.replace("2026-2,2", "2026-2,7"))).err())
                .contains("was drawn with the key");
    }

    @Test
    void reconcileAnnouncesTheDocumentsWithinAMargin() throws Exception {
        settled(1, "acme");
        dump();
        settled(2, "acme");
        settled(3, "beta");
        done(restore("--margin=inv=1000"));

        done(run("reconcile", table("invoice")));

        assertThat(announced("invoice", 2)).containsExactlyInAnyOrder("2 2026-2", "3 2026-1");
    }

    private void settled(long id, String tenant) throws SQLException {
        String key = NAME + ":" + id;
        insert("invoice", id, tenant, DAY, draw(key, tenant, DAY));
        Sql.execute(
                CLUSTER,
                "SELECT settle('inv', series => '%s', key => '%s')".formatted(tenant, key));
    }

    private static String draw(String key, String tenant, String day) throws SQLException {
        return Sql.rows(
                        CLUSTER,
                        "SELECT nextcode('inv', series => '%s', on_date => '%s', key => '%s')"
                                .formatted(tenant, day, key))
                .get(0);
    }

    private void insert(String table, long id, String tenant, String day, String code)
            throws SQLException {
        Sql.execute(
                database,
                "INSERT INTO %s VALUES (%d, '%s', '%s', NULLIF('%s', ''), TRUE)"
                        .formatted(table, id, tenant, day, code));
    }

    private static List<String> accounts() throws SQLException {
        return Sql.rows(
                CLUSTER,
                "SELECT series, number, state, key FROM nextval.numbers ORDER BY series, number");
    }

    /**
     * Gives a table its key, and runs the numbering until the listener has heard of this many
     * documents.
     */
    private Set<String> announced(String table, int count) throws SQLException {
        Sql.execute(
                database,
                "ALTER TABLE %1$s ADD nextval_key UUID; UPDATE %1$s SET nextval_key = RANDOM_UUID() WHERE code IS NULL"
                        .formatted(table));
        keyed.add(table);
        Set<String> heard = ConcurrentHashMap.newKeySet();
        JdbcDataSource source = new JdbcDataSource();
        source.setURL(database);
        DocumentNumberer numberer =
                DocumentNumberer.of(source, table, "id", "code")
                        .series("tenant")
                        .date("issued")
                        .when("posted")
                        .listener(row -> heard.add(row.id() + " " + row.number()))
                        .start(CLUSTER, "inv");
        try {
            await().atMost(Duration.ofSeconds(Timeouts.seconds(40)))
                    .until(() -> heard.size() >= count);
        } finally {
            numberer.close();
        }
        return heard;
    }

    /** The rows of the file that a verdict names, which is then deleted. */
    private static List<String> listed(String out) throws IOException {
        Matcher name = Pattern.compile("listed in (.*unannounced-\\S+\\.csv)").matcher(out);
        assertThat(name.find()).as(out).isTrue();
        Path file = Path.of(name.group(1));
        List<String> lines = Files.readAllLines(file);
        Files.delete(file);
        return lines.subList(1, lines.size());
    }

    private String table(String name) throws IOException {
        return "--table-file="
                + Files.writeString(
                        directory.resolve(name + ".table"),
                        """
                        database = %s
                        sequence = inv
                        table = %s
                        number-column = code
                        series-column = tenant
                        date-column = issued
                        when = posted
                        """
                                        .formatted(database, name)
                                + (keyed.contains(name) ? "key-column = nextval_key" : ""));
    }

    private String export(String rows) throws IOException {
        return "--documents=inv=" + Files.writeString(directory.resolve("inv.csv"), rows);
    }

    private String dumpFile() {
        return directory.resolve("dump.sql").toString();
    }

    private void dump() {
        done(run("dump", "-o", dumpFile()));
    }

    /** Loses the sequence, and restores it. */
    private ImportRun restore(String... options) throws SQLException {
        Sql.execute(CLUSTER, "DROP SEQUENCE IF EXISTS inv");
        return run(
                "restore",
                Stream.concat(Stream.of("--dump", dumpFile()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static ImportRun run(String command, String... options) {
        return ImportRun.command(
                Stream.concat(Stream.of(command, CLUSTER), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static ImportRun done(ImportRun run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run;
    }
}

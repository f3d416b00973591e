package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** {@code nextval import} from a real PostgreSQL into an embedded node. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PostgresImportIT {
    private static final String TO = "jdbc:nextval:mem:import-postgres";

    private SharedPostgres postgres;
    private Connection source;
    private Connection cluster;
    private String from = "";

    PostgresImportIT() throws Exception {
        postgres = SharedPostgres.lease();
        source = postgres.connect();
        cluster = DriverManager.getConnection(TO);
    }

    @BeforeAll
    void name() {
        from = postgres.url("postgres", "postgres");
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
        source.close();
        postgres.close();
    }

    private ImportRun run(String schema, String... more) {
        String[] args = new String[more.length + 2];
        args[0] = "--schema";
        args[1] = schema;
        System.arraycopy(more, 0, args, 2, more.length);
        return ImportRun.of(from, TO, args);
    }

    @TempDir private Path files = Path.of("");

    private String caps() {
        return "--caps=" + files.resolve("caps.sql");
    }

    @Test
    void readsDocuments(@TempDir Path directory) throws SQLException {
        Sql.run(source, "CREATE SCHEMA books");
        DatabaseDocuments.assertReads(from + "&currentSchema=books", "UUID", directory);
    }

    @Test
    void theQueryOfTheManualGivesTheDigestsOfASummary() throws Exception {
        Sql.run(
                source,
                "CREATE SCHEMA audited",
                "CREATE TABLE audited.invoice AS SELECT 'acme' AS tenant, n::bigint AS number, DATE '2026-04-01' + n / 20 AS issued, 'Auftrag für ' || n AS order_id FROM generate_series(1, 500) AS n");
        Sql.run(
                cluster,
                "CREATE SCHEMA audited",
                "CREATE SEQUENCE audited.inv WITH ACCOUNTS WITH SERIES PER YEAR STARTING MONTH 4 KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        for (int n = 1; n <= 500; n++) {
            String key =
                    "series => 'acme', key => 'Auftrag für " + n + (n == 7 ? " [attempt 2]'" : "'");
            Sql.run(
                    cluster,
                    "SELECT nextcode('audited.inv', on_date => '"
                            + LocalDate.of(2026, 4, 1).plusDays(n / 20)
                            + "', "
                            + key
                            + ")",
                    "SELECT settle('audited.inv', " + key + ")");
        }
        String manual = Files.readString(SourceTree.DOCS.resolve("operate/audit.md"));
        int start = manual.indexOf("WITH terms AS");
        String database = from + "&currentSchema=audited";
        List<String> computed =
                io.nextval.testkit.Sql.rows(
                        database, manual.substring(start, manual.indexOf(';', start)));

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () ->
                                assertThat(
                                                io.nextval.testkit.Sql.rows(
                                                        TO,
                                                        "SELECT count, date_digest, key_digest FROM nextval.numbers WHERE sequence_schema = 'audited'"))
                                        .isEqualTo(computed));
        Sql.run(source, "UPDATE audited.invoice SET issued = '2026-04-20' WHERE number = 100");
        ImportRun audit =
                ImportRun.command(
                        "audit",
                        TO,
                        "--documents=audited.inv=" + database,
                        "--query=SELECT tenant AS series, number, issued AS on_date, order_id AS key FROM invoice");
        assertThat(audit.out())
                .as(audit.err())
                .contains(
                        "discrepancies: 1.",
                        "keys: 500.",
                        "dated 2026-04-20, but the number was drawn for 2026-04-06");
    }

    @Test
    void importsEverySequenceWithTheMarginIdempotently() throws Exception {
        Sql.run(
                source,
                "CREATE SCHEMA a",
                "CREATE SEQUENCE a.plain",
                "SELECT nextval('a.plain') FROM generate_series(1, 41)",
                "CREATE SEQUENCE a.fresh START 7",
                "CREATE SEQUENCE a.put",
                "SELECT setval('a.put', 90, false)",
                "CREATE SEQUENCE a.tens INCREMENT 10 START 5 MAXVALUE 100000 CACHE 5",
                "SELECT nextval('a.tens')",
                "CREATE SEQUENCE a.down INCREMENT -2 MAXVALUE 500 MINVALUE -500 START 500",
                "SELECT nextval('a.down')",
                "CREATE SEQUENCE a.ring AS smallint MAXVALUE 300 CYCLE",
                "SELECT setval('a.ring', 300)",
                "CREATE TABLE a.serials (id serial, n bigint GENERATED ALWAYS AS IDENTITY)",
                "INSERT INTO a.serials DEFAULT VALUES",
                "CREATE TABLE a.given (id bigint GENERATED BY DEFAULT AS IDENTITY)",
                "INSERT INTO a.given VALUES (5000)",
                "CREATE SEQUENCE a.shared",
                "CREATE TABLE a.uses (id bigint DEFAULT nextval('a.shared'))",
                "INSERT INTO a.uses VALUES (77)");

        ImportRun dry = run("a", "--margin", "10", "--dry-run");
        assertThat(dry.exitCode()).as(dry.err()).isZero();
        assertThat(dry.err()).contains("Dry run: nothing was written.");
        assertThat(dry.line("plain")).endsWith("| plain | 41 | | 52 | would be created");
        assertThat(
                        Sql.number(
                                cluster,
                                "SELECT count(*) FROM pg_sequences WHERE sequencename = 'plain'"))
                .isZero();

        ImportRun first = run("a", "--margin", "10", caps());
        assertThat(first.exitCode()).as(first.out() + first.err()).isOne();
        assertThat(first.err()).contains("ring: it has CYCLE");
        assertThat(first.line("plain")).isEqualTo("sequence a.plain | plain | 41 | | 52 | created");
        assertThat(first.out()).contains("10 sequences: 10 created");
        assertThat(Sql.next(cluster, "plain")).isEqualTo(52);
        assertThat(Sql.next(cluster, "fresh")).isEqualTo(17);
        assertThat(Sql.next(cluster, "put")).isEqualTo(100);
        assertThat(Sql.next(cluster, "tens")).isEqualTo(55 + 100);
        assertThat(Sql.next(cluster, "down")).isEqualTo(498 - 20);
        assertThat(Sql.next(cluster, "ring")).isEqualTo(11);
        assertThat(Sql.next(cluster, "serials_id_seq")).isEqualTo(12);
        assertThat(Sql.next(cluster, "serials_n_seq")).isEqualTo(12);
        assertThat(Sql.next(cluster, "given_id_seq")).isEqualTo(5011);
        assertThat(Sql.next(cluster, "shared")).isEqualTo(88);
        assertThat(
                        Sql.number(
                                cluster,
                                "SELECT count(*) FROM pg_sequences WHERE sequencename = 'ring' AND"
                                        + " cycle AND max_value = 300 AND data_type = 'smallint'"))
                .isOne();

        ImportRun second = run("a", "--margin", "10");
        assertThat(second.exitCode()).as(second.out()).isZero();
        assertThat(second.out()).contains("10 sequences: 10 left alone");
        assertThat(second.line("plain")).endsWith("| plain | 41 | 52 | 53 | left alone");
        assertThat(Sql.next(cluster, "plain")).isEqualTo(53);

        Sql.run(source, "SELECT nextval('a.plain') FROM generate_series(1, 9)");
        ImportRun moved = run("a", "--margin", "10", caps());
        assertThat(moved.line("plain")).endsWith("| plain | 50 | 53 | 61 | moved on");
        assertThat(moved.out()).contains("10 sequences: 1 moved on, 9 left alone");
        assertThat(Sql.next(cluster, "plain")).isEqualTo(61);
    }

    @Test
    void restartUsesTheStartValueOfTheSource() throws Exception {
        Sql.run(
                source,
                "CREATE SCHEMA yearly",
                "CREATE SEQUENCE yearly.bills START 5",
                "SELECT setval('yearly.bills', 900)");
        assertThat(run("yearly", caps()).line("bills")).endsWith("| 1901 | created");
        assertThat(Sql.next(cluster, "bills")).isEqualTo(1901);
        Sql.run(cluster, "ALTER SEQUENCE bills RESTART");
        assertThat(Sql.next(cluster, "bills")).isEqualTo(5);
    }

    @Test
    void advancesByAnyDistanceInOneStep() throws Exception {
        Sql.run(
                source,
                "CREATE SCHEMA far",
                "CREATE SEQUENCE far.away",
                "SELECT setval('far.away', 900000000000000000)");
        Sql.run(cluster, "CREATE SEQUENCE away");
        assertThat(run("far", "--margin", "0").line("away"))
                .endsWith("| 1 | 900000000000000001 | moved on");
        assertThat(Sql.next(cluster, "away")).isEqualTo(900_000_000_000_000_001L);
    }

    @Test
    void failsASequenceThatIsExhaustedInTheSource() throws Exception {
        Sql.run(
                source,
                "CREATE SCHEMA ends",
                "CREATE SEQUENCE ends.worn MAXVALUE 5",
                "SELECT setval('ends.worn', 5)");
        ImportRun run = run("ends", "--margin", "0");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.line("worn"))
                .endsWith("failed: it is exhausted in the source, at MAXVALUE 5");
    }

    @Test
    void onlySourcesThatAlreadyLeaveGapsBecomeOrdered() throws Exception {
        String script =
                """
                CREATE SCHEMA kinds;
                CREATE SEQUENCE kinds.invoices;
                CREATE SEQUENCE kinds.pooled INCREMENT 50;
                CREATE SEQUENCE kinds.down INCREMENT -1;
                CREATE TABLE kinds.t (a serial, b bigint GENERATED ALWAYS AS IDENTITY,
                    number bigint DEFAULT nextval('kinds.invoices'), known serial);
                """;
        Sql.run(source, script);
        Path file = Files.writeString(files.resolve("kinds.sql"), script);
        List<String> byDefault =
                List.of(
                        "down|strict|1",
                        "invoices|strict|1",
                        "pooled|ordered|1000",
                        "t_a_seq|ordered|1000",
                        "t_b_seq|ordered|1000",
                        "t_known_seq|strict|1");

        assertThat(kinds("live", from)).isEqualTo(byDefault);
        assertThat(kinds("file", file.toString(), "--dialect=postgresql", "--assume-unused"))
                .isEqualTo(byDefault);
        assertThat(kinds("strict", from, "--cache=1"))
                .hasSize(6)
                .allMatch(row -> row.endsWith("|strict|1"));
        assertThat(kinds("cached", from, "--cache=9"))
                .contains("invoices|cached|9", "t_a_seq|cached|9", "t_known_seq|strict|1");
    }

    /** Imports into a cluster that has one of the sequences, and returns the kind of each. */
    private static List<String> kinds(String name, String origin, String... options)
            throws SQLException {
        String to = "jdbc:nextval:mem:import-kinds-" + name;
        io.nextval.testkit.Sql.execute(to, "CREATE SEQUENCE t_known_seq");
        List<String> arguments = new ArrayList<>(List.of("--schema=kinds", "--margin=0"));
        arguments.addAll(List.of(options));
        ImportRun run = ImportRun.of(origin, to, arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(run.out() + run.err()).doesNotContain("CACHE", "leader");
        return io.nextval.testkit.Sql.rows(
                to, "SELECT name, strictness, cache FROM nextval.sequences ORDER BY name");
    }

    @Test
    void advancesASequenceWhoseDriversHoldBlocks() throws Exception {
        Sql.run(source, "CREATE SCHEMA blocks", "CREATE SEQUENCE blocks.cached START 100");
        ImportRun created = run("blocks", "--margin", "0", "--cache", "500");
        assertThat(created.line("cached")).endsWith("created");
        assertThat(Sql.next(cluster, "cached")).isEqualTo(100);
        assertThat(Sql.next(cluster, "cached")).isEqualTo(101);
        Sql.run(source, "SELECT setval('blocks.cached', 40000)");
        assertThat(run("blocks", "--margin", "0").exitCode()).isZero();
        assertThat(Sql.next(cluster, "cached")).isGreaterThan(40_000);
    }

    @Test
    void reportsMissingPrivilegesAndContinues() throws Exception {
        Sql.run(
                source,
                "CREATE SCHEMA rights",
                "CREATE SEQUENCE rights.hidden",
                "CREATE SEQUENCE rights.open",
                "CREATE TABLE rights.secret (id serial)",
                "CREATE TABLE rights.rows (id serial)",
                "INSERT INTO rights.rows DEFAULT VALUES",
                "ALTER TABLE rights.rows ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY none ON rights.rows USING (false)",
                "CREATE USER reader",
                "GRANT USAGE ON SCHEMA rights TO reader",
                "GRANT SELECT ON rights.open, rights.secret_id_seq, rights.rows_id_seq TO reader",
                "GRANT SELECT ON rights.rows TO reader");
        String as = postgres.url("reader", "postgres");
        ImportRun run = ImportRun.of(as, TO, "--schema", "rights", caps());
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.line("hidden"))
                .contains(
                        "failed: not read: this user lacks the SELECT privilege on it;"
                                + " grant it in the source");
        assertThat(run.line("secret_id_seq"))
                .contains("rights.secret.id cannot be compared")
                .contains("permission denied")
                .contains("use --no-columns");
        assertThat(run.line("rows_id_seq")).contains("row-level security");
        assertThat(run.line("open")).endsWith("created");
        assertThat(run.out()).contains("4 sequences: 1 created, 3 failed");
        ImportRun again = ImportRun.of(as, TO, "--schema", "rights", "--no-columns", caps());
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.out()).contains("4 sequences: 2 created, 1 left alone, 1 failed");
        assertThat(again.line("secret_id_seq")).endsWith("created");
    }

    @Test
    void reportsConnectionErrors() {
        ImportRun schema = run("nowhere");
        assertThat(schema.exitCode()).isEqualTo(2);
        assertThat(schema.err()).contains("the source has no schema 'nowhere'");
        ImportRun database = ImportRun.of(postgres.url("postgres", "none"), TO);
        assertThat(database.exitCode()).isEqualTo(4);
        assertThat(database.err()).contains("cannot connect to").contains("(3D000)");
        ImportRun away = ImportRun.of("jdbc:postgresql://127.0.0.1:1/x?password=hush", TO);
        assertThat(away.exitCode()).isEqualTo(4);
        assertThat(away.err())
                .contains("cannot connect to jdbc:postgresql://127.0.0.1:1/x: ")
                .contains("(08001)")
                .doesNotContain("hush");
        ImportRun target =
                ImportRun.of(from, "jdbc:nextval://127.0.0.1:1/public?connectTimeout=1000");
        assertThat(target.exitCode()).isEqualTo(4);
        assertThat(target.err()).contains("cannot connect to jdbc:nextval://127.0.0.1:1/public");
    }

    /** Values that clients draw during the import are unique and increasing. */
    @Test
    void clientsDrawWhileTheImportAdvancesTheSequence() throws Exception {
        Sql.run(source, "CREATE SCHEMA busy", "CREATE SEQUENCE busy.drawn");
        Sql.run(cluster, "CREATE SEQUENCE drawn");
        Set<Long> values = new ConcurrentSkipListSet<>();
        AtomicBoolean done = new AtomicBoolean();
        CountDownLatch drawing = new CountDownLatch(4);
        ExecutorService clients = Executors.newFixedThreadPool(4);
        try {
            List<Future<Integer>> drawn =
                    IntStream.range(0, 4)
                            .mapToObj(i -> clients.submit(() -> draw(values, done, drawing)))
                            .toList();
            drawing.await();
            long last = 0;
            for (int i = 1; i <= 20; i++) {
                last = 50_000L * i;
                Sql.run(source, "SELECT setval('busy.drawn', " + last + ")");
                ImportRun run = run("busy", "--margin", "100", caps());
                assertThat(run.line("drawn")).endsWith("moved on");
                assertThat(Sql.next(cluster, "drawn")).isGreaterThan(last + 100);
            }
            done.set(true);
            int total = 0;
            for (Future<Integer> client : drawn) {
                total += client.get();
            }
            assertThat(values).as("no value twice").hasSize(total);
        } finally {
            done.set(true);
            clients.shutdownNow();
        }
    }

    private static int draw(Set<Long> values, AtomicBoolean done, CountDownLatch drawing)
            throws SQLException {
        int count = 0;
        long last = 0;
        try (Connection client = DriverManager.getConnection(TO)) {
            while (!done.get()) {
                long value = Sql.next(client, "drawn");
                assertThat(value).isGreaterThan(last);
                last = value;
                values.add(value);
                if (count++ == 0) {
                    drawing.countDown();
                }
            }
        }
        return count;
    }
}

package io.nextval.server.cli.importing;

import static io.nextval.testkit.Sql.execute;
import static io.nextval.testkit.Sql.failure;
import static io.nextval.testkit.Sql.next;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.ids.ClusterMark;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.server.postgres.SharedPostgres;
import io.nextval.sql.model.QualifiedName;
import io.nextval.testkit.FreePorts;
import io.nextval.wire.optimizers.RangeMark;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** No way to load a cluster issues a range that a database still holds. */
@Timeout(240)
final class RangeRestoreIT {
    private static final String OLD = "jdbc:nextval:mem:RangeRestoreIT-old";
    private static final String NEW = "jdbc:nextval:mem:RangeRestoreIT-new";
    private static final String ORDERS = "orders_id_seq";
    private static final QualifiedName NAME = new QualifiedName("public", ORDERS);

    /** Of the later range. It is beyond every default margin, and far beyond the stored ids. */
    private static final long END = 900_000_000;

    private static final long MARGIN = 10_000_000;

    @TempDir private Path directory = Path.of("");
    private final SharedPostgres postgres = SharedPostgres.lease();
    private final String eu = postgres.url("postgres", "eu");
    private final String us = postgres.url("postgres", "us");

    RangeRestoreIT() throws IOException {}

    @BeforeEach
    void giveRanges() throws SQLException {
        for (String name : List.of("eu", "us")) {
            execute(postgres.url("postgres", "postgres"), "CREATE DATABASE " + name);
            execute(postgres.url("postgres", name), "CREATE TABLE orders (id bigserial)");
        }
        give(eu, 1_000, 2_000);
        give(us, 3_000, END);
    }

    @AfterEach
    void drop() throws Exception {
        postgres.close();
        for (String cluster : List.of(OLD, NEW)) {
            execute(cluster, "DROP SEQUENCE IF EXISTS orders_id_seq, renamed");
        }
    }

    private static void give(String database, long first, long last) throws SQLException {
        RangeRecord record = new RangeRecord(first, last, NAME, "lost", "a", 1, Instant.EPOCH);
        execute(
                database,
                """
                ALTER SEQUENCE orders_id_seq MINVALUE %1$s MAXVALUE %2$s START %1$s RESTART;
                COMMENT ON SEQUENCE orders_id_seq IS '%3$s'; INSERT INTO orders DEFAULT VALUES
                """
                        .formatted(first + 1, last - 1, record.note()));
    }

    private static void createMarked(String cluster) throws SQLException {
        execute(cluster, "CREATE SEQUENCE " + ORDERS);
        try (Connection connection = DriverManager.getConnection(cluster)) {
            ClusterMark.set(connection, NAME, RangeMark.UNKNOWN);
        }
    }

    private static boolean isMarked(String cluster) throws SQLException {
        try (Connection connection = DriverManager.getConnection(cluster)) {
            return ClusterMark.isSet(connection, NAME);
        }
    }

    private static void assertEmpty(String cluster) throws SQLException {
        assertThat(rows(cluster, "SELECT name FROM nextval.sequences")).isEmpty();
    }

    private String idFile(String lines, String... databases) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String database : databases) {
            text.append("database = ").append(database).append('\n').append(lines).append('\n');
        }
        return "--id-file=" + Files.writeString(directory.resolve("shop.ids"), text);
    }

    private String idFile() throws IOException {
        return idFile("sequences = *", eu, us);
    }

    private static String run(int exitCode, String command, String... words) {
        ImportRun run =
                ImportRun.command(
                        Stream.concat(Stream.of(command), Stream.of(words)).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    private String dump(String margin) {
        String dump = directory.resolve("dump.sql").toString();
        run(0, "dump", OLD, "-o", dump, "--margin=" + margin);
        return dump;
    }

    private String restore(int exitCode, String option) {
        return run(exitCode, "restore", NEW, "--dump", dump("1000"), option);
    }

    @ParameterizedTest
    @ValueSource(strings = {"marked", "older than the switch", "without the sequence"})
    void aRestoreContinuesBeyondEveryRangeAndKeepsTheMark(String dump) throws Exception {
        if (dump.equals("marked")) {
            createMarked(OLD);
        } else if (dump.startsWith("older")) {
            execute(OLD, "CREATE SEQUENCE " + ORDERS);
        }
        execute(eu, "CREATE TABLE unserved (id serial)");

        assertThat(restore(0, idFile())).contains("its range ends at " + END);

        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
        assertThat(isMarked(NEW)).isTrue();
        assertThat(rows(NEW, "SELECT name FROM nextval.sequences")).containsExactly(ORDERS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER SEQUENCE orders_id_seq NO MINVALUE NO MAXVALUE",
                "COMMENT ON SEQUENCE orders_id_seq IS 'replaced'",
                "ALTER SEQUENCE orders_id_seq RENAME TO purchases_id_seq",
                "ALTER SEQUENCE orders_id_seq OWNED BY NONE"
            })
    @Tag("nightly")
    void aMigrationDoesNotHideTheEndOfARange(String migration) throws Exception {
        createMarked(OLD);
        execute(us, migration);

        restore(0, idFile());

        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
    }

    @Test
    void aMarginThatTheRangesHaveInflatedMustBeChosen() throws Exception {
        createMarked(OLD);
        execute(OLD, "SELECT nextval('orders_id_seq') FROM generate_series(1, " + END + ")");

        assertThat(restore(1, idFile())).contains("--margin public.orders_id_seq=" + MARGIN);
        assertEmpty(NEW);

        run(
                0,
                "restore",
                NEW,
                "--dump",
                dump("1000"),
                idFile(),
                "--margin=orders_id_seq=" + MARGIN);
        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
    }

    @Test
    @Tag("nightly")
    void aRenamedSequenceIsCreatedUnderTheNameInItsRecord() throws Exception {
        execute(us, "ALTER SEQUENCE orders_id_seq RENAME TO purchases_id_seq");

        restore(0, idFile("sequences = *", us));

        assertThat(rows(NEW, "SELECT name FROM nextval.sequences")).containsExactly(ORDERS);
        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
    }

    @Test
    @Tag("nightly")
    void aFileWithoutAPatternFindsTheRangesToo() throws Exception {
        restore(0, idFile("sequence = orders_id_seq\ncolumns = orders.id", eu, us));

        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
    }

    @Test
    @Tag("nightly")
    void theMarginStaysWithinAForeignKey() throws Exception {
        execute(
                us,
                "TRUNCATE orders; ALTER TABLE orders ADD PRIMARY KEY (id); CREATE TABLE line (order_id integer REFERENCES orders)");
        give(us, 3_000, Integer.MAX_VALUE - 1_000);

        assertThat(restore(0, idFile())).contains("Widen the column public.line.order_id");

        assertThat(next(NEW, ORDERS)).isBetween(Integer.MAX_VALUE - 999L, Integer.MAX_VALUE - 500L);
    }

    @Test
    @Tag("nightly")
    void boundsAloneAreTheUsersOwn() throws Exception {
        execute(OLD, "CREATE SEQUENCE " + ORDERS);
        execute(us, "COMMENT ON SEQUENCE orders_id_seq IS NULL");

        restore(0, idFile("sequences = *", us));

        assertThat(next(NEW, ORDERS)).isEqualTo(3_001 + MARGIN + 1);
        assertThat(isMarked(NEW)).isFalse();
    }

    @Test
    void onlyTheFileOrAMarginByNameCoversRanges() throws Exception {
        createMarked(OLD);
        execute(us, "DROP TABLE orders; CREATE TABLE orders (id bigserial)");

        for (String option :
                List.of("--lost-rows", "--margin=5", "--margin=*=5", idFile("sequences = *", us))) {
            assertThat(restore(1, option))
                    .contains(
                            "nothing was written", "--id-file", "--margin public.orders_id_seq=N");
        }
        assertThat(restore(4, idFile("sequences = *", eu, postgres.url("postgres", "gone"))))
                .contains("line 3: cannot connect");
        assertEmpty(NEW);

        restore(0, "--margin=orders_id_seq=" + END);
        assertThat(next(NEW, ORDERS)).isEqualTo(END + 1);
        assertThat(isMarked(NEW)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1000", "5000000000"})
    void noOtherCommandLoadsADumpWithRanges(String margin) throws Exception {
        createMarked(OLD);
        String dump = dump(margin);

        assertThat(
                        List.of(
                                run(1, "import", "--from", dump, "--to", NEW),
                                run(1, "import", "--from", dump, "--to", NEW, "--margin=5"),
                                run(1, "sql", NEW, "-f", dump)))
                .allMatch(text -> text.contains("with nextval restore, because databases hold"));
        assertThat(run(1, "restore", NEW, "--dump", dump)).contains("databases hold ranges");
        assertEmpty(NEW);

        run(0, "restore", NEW, "--dump", dump, idFile());
        run(0, "import", "--from", dump, "--to", NEW, "--with-privileges");
        assertThat(next(NEW, ORDERS)).isGreaterThan(END);
    }

    /** As with psql, which no check precedes. */
    @Test
    @Tag("nightly")
    void theStatementsOfADumpLeaveTheSequenceLoading() throws Exception {
        createMarked(OLD);
        String dump = dump("1000");
        for (String line : Files.readAllLines(Path.of(dump))) {
            if (line.contains("SEQUENCE") && !line.startsWith("--")) {
                execute(NEW, line);
            }
        }

        assertThat(failure(NEW, "SELECT nextval('orders_id_seq')").getSQLState())
                .isEqualTo("55000");
        run(1, "import", "--from", dump, "--to", NEW);
        run(0, "restore", NEW, "--dump", dump, idFile());
        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
    }

    @Test
    @Tag("nightly")
    void aSequenceThatWasCreatedAgainMovesAndGetsTheMark() throws Exception {
        execute(NEW, "CREATE SEQUENCE " + ORDERS);

        restore(0, idFile());

        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
        assertThat(isMarked(NEW)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("nightly")
    void reconcileMovesOrCreatesTheSequenceOnce(boolean exists) throws Exception {
        execute(eu, "CREATE TABLE unserved (id serial)");
        if (exists) {
            execute(NEW, "CREATE SEQUENCE " + ORDERS);
        }

        assertThat(run(0, "reconcile", NEW, idFile(), "--dry-run")).contains("would be");
        assertThat(isMarked(NEW)).isFalse();
        run(0, "reconcile", NEW, idFile());

        assertThat(run(0, "reconcile", NEW, idFile())).contains("is already past");
        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
        assertThat(isMarked(NEW)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reconcileAddsTheMarginPastRangesThatNoMarkNames(boolean marksOthers) throws Exception {
        execute(
                NEW,
                "CREATE SEQUENCE %1$s; SELECT setval('%1$s', %2$s)".formatted(ORDERS, END + 5));
        if (marksOthers) {
            try (Connection connection = DriverManager.getConnection(NEW)) {
                ClusterMark.set(connection, NAME, RangeMark.naming(List.of("asia")));
            }
        }

        String output = run(marksOthers ? 1 : 0, "reconcile", NEW, idFile());

        assertThat(output.contains("the file lacks a database")).isEqualTo(marksOthers);
        assertThat(run(marksOthers ? 1 : 0, "reconcile", NEW, idFile())).contains("already past");
        assertThat(next(NEW, ORDERS)).isEqualTo(END + 5 + MARGIN + 1);
    }

    @Test
    void reconcileNamesASequenceThatOnlyAMissingDatabaseUses() throws Exception {
        execute(NEW, "CREATE SEQUENCE renamed");
        try (Connection connection = DriverManager.getConnection(NEW)) {
            QualifiedName other = new QualifiedName("public", "renamed");
            ClusterMark.set(connection, other, RangeMark.naming(List.of("asia")));
        }

        assertThat(run(1, "reconcile", NEW, idFile())).contains("public.renamed may still repeat");
    }

    @Test
    void theMarkSurvivesACommentARenameAndAnImport() throws Exception {
        execute(OLD, "CREATE SEQUENCE renamed INCREMENT 50");
        execute(OLD, "COMMENT ON SEQUENCE renamed IS 'It''s ours'");
        try (Connection cluster = DriverManager.getConnection(OLD)) {
            ClusterMark.set(cluster, new QualifiedName("public", "renamed"), RangeMark.UNKNOWN);
        }
        execute(OLD, "ALTER SEQUENCE renamed ADD OPTIMIZER 'pooled 50'");
        String comment = "SELECT comment FROM nextval.sequences";
        assertThat(rows(OLD, comment))
                .containsExactly("It's ours [has ranges] [optimizers: none, pooled 50]");

        execute(OLD, "COMMENT ON SEQUENCE renamed IS NULL");
        execute(OLD, "ALTER SEQUENCE renamed RENAME TO " + ORDERS);
        run(0, "import", "--from", OLD, "--to", NEW, "--margin=0");

        assertThat(rows(OLD, comment))
                .containsExactly("[has ranges] [optimizers: none, pooled 50]");
        assertThat(isMarked(NEW)).isTrue();
    }

    @Test
    void noOptimizerMayMultiplyTheValuesOfASequenceWithRanges() throws Exception {
        createMarked(OLD);
        String claim = "ALTER SEQUENCE orders_id_seq ADD OPTIMIZER 'hilo 50' INSTEAD OF 'none'";

        assertThat(failure(OLD, claim).getMessage()).contains("databases that hold ranges");
    }

    @Test
    @Tag("nightly")
    void anImportOfDatabasesLeavesTheirRangesAlone() throws Exception {
        Path caps = directory.resolve("caps.sql");
        String[] both = {"--from", eu, "--from", us, "--to", NEW, "--margin=9", "--caps=" + caps};
        String record = rows(eu, "SELECT obj_description('orders_id_seq'::regclass)").get(0);
        Path script =
                Files.writeString(
                        directory.resolve("eu.sql"),
                        """
                        CREATE SEQUENCE orders_id_seq MINVALUE 1001 MAXVALUE 1999;
                        COMMENT ON SEQUENCE orders_id_seq IS '%s';
                        SELECT pg_catalog.setval('orders_id_seq', 1001, true);
                        """
                                .formatted(record));

        assertThat(
                        List.of(
                                run(1, "import", both),
                                run(1, "import", "--from", eu, "--to", NEW, "--margin=0"),
                                run(1, "import", "--from=" + script, "--to", NEW, "--margin=0")))
                .allMatch(text -> text.contains("holds a range"));
        assertEmpty(NEW);

        run(0, "reconcile", NEW, idFile());
        assertThat(run(0, "import", both)).contains("left alone");
        assertThat(Files.exists(caps) ? Files.readString(caps) : "").doesNotContain(ORDERS);
        assertThat(next(NEW, ORDERS)).isEqualTo(END + MARGIN + 1);
    }

    @Test
    @Tag("nightly")
    void aStandbyDoesNotShowTheRangesEvenAfterLostRows() throws Exception {
        Path data = Files.createDirectory(directory.resolve("data"));
        EmbeddedPostgres.Builder server =
                EmbeddedPostgres.builder()
                        .setDataDirectory(data)
                        .setCleanDataDirectory(false)
                        .setPGStartupWait(Duration.ofSeconds(60));
        try (EmbeddedPostgres primary = server.start()) {
            execute(primary.getJdbcUrl("postgres", "postgres"), "CREATE TABLE orders (id serial)");
            give(primary.getJdbcUrl("postgres", "postgres"), 1_000, 2_000);
        }
        Files.createFile(data.resolve("standby.signal"));
        try (EmbeddedPostgres standby = server.start()) {
            String file = idFile("sequences = *", standby.getJdbcUrl("postgres", "postgres"));

            assertThat(run(2, "restore", NEW, "--dump", dump("1000"), file, "--lost-rows"))
                    .contains("is a standby");
        }
    }

    /** The driver has its own reader of the record. */
    @Test
    void theWrappingDriverReportsAColumnOnlyWithoutTheRecord() throws Exception {
        createMarked(OLD);
        execute(us, "COMMENT ON SEQUENCE orders_id_seq IS NULL");

        try (Connection ranged = wrapping(eu);
                Connection local = wrapping(us)) {
            assertThat((Throwable) ranged.getWarnings()).isNull();
            assertThat((Throwable) local.getWarnings()).hasMessageContaining("DUPLICATE NUMBERS");
        }
    }

    private static Connection wrapping(String database) throws SQLException {
        return DriverManager.getConnection(
                "%s&nextval.cluster=%s&nextval.sequences=%s"
                        .formatted(
                                database.replace("jdbc:", "jdbc:nextval:"),
                                OLD.replace("jdbc:nextval:", ""),
                                ORDERS));
    }

    private static HostPort free() {
        return new HostPort("127.0.0.1", FreePorts.next());
    }

    private Node start(String id, HostPort raft, Map<String, HostPort> voters) {
        return Node.start(
                new NodeConfig(id, directory.resolve(id), free(), null, raft, free(), voters));
    }

    private static String url(Node node) throws InterruptedException {
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
        return "jdbc:nextval://" + node.clientAddress();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("nightly")
    void aRecoveryContinuesBeyondEveryRangeAndKeepsTheMark(boolean hasSequence) throws Exception {
        HostPort one = free();
        HostPort two = free();
        Map<String, HostPort> peers = Map.of("n1", one, "n2", two);
        CompletableFuture<Node> other =
                CompletableFuture.supplyAsync(() -> start("n2", two, peers));
        try (Node first = start("n1", one, peers);
                Node second = other.get()) {
            assertThat(second.awaitReady(Duration.ofSeconds(90))).isTrue();
            execute(url(first), "CREATE SEQUENCE other");
            if (hasSequence) {
                createMarked(url(first));
            }
        }
        String data = "--data=" + directory.resolve("n1");

        if (hasSequence) {
            assertThat(run(1, "recover", data, "--yes", "--margin=5"))
                    .contains("databases hold ranges");
        }
        run(0, "recover", data, "--yes", idFile());

        try (Node recovered = start("n1", one, Map.of())) {
            assertThat(next(url(recovered), ORDERS)).isEqualTo(END + MARGIN + 1);
            assertThat(isMarked(url(recovered))).isTrue();
        }
    }
}

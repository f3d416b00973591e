package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.testkit.FreePorts;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** {@code nextval import --caps} and {@code --lift-caps} for AUTO_INCREMENT columns. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractMySqlCapsIT {
    private static final String TABLE = "CREATE TABLE %s (id %s AUTO_INCREMENT PRIMARY KEY)";

    final int port = FreePorts.next();

    private final String to = "jdbc:nextval:mem:" + getClass().getSimpleName();
    private AutoCloseable server = () -> {};

    @TempDir private Path directory = Path.of("");

    abstract AutoCloseable startServer(Path in) throws Exception;

    abstract String url(String database);

    @BeforeAll
    @Timeout(240)
    void start(@TempDir Path in) throws Exception {
        server = startServer(in);
    }

    @AfterAll
    void stop() throws Exception {
        server.close();
    }

    @Test
    void oldAndNewInstancesOfTwoShardsNeverShareAnId() throws Exception {
        try (Connection cluster = DriverManager.getConnection(to);
                Connection east = database("east", TABLE.formatted("parcel", "int"));
                Connection west = database("west", TABLE.formatted("parcel", "int"))) {
            List<Long> ids = new ArrayList<>(List.of(insertOld(east, "parcel")));
            String second = "--from=" + url("west");

            ImportRun run = importFrom("east", second, caps());
            assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
            assertThat(run.err()).contains("caps-2.sql in", "--lift-caps");
            assertThat(importFrom("east", second, caps()).err()).contains("caps-1.sql exists");
            ids.add(insertOld(east, "parcel"));
            runFile("east", "caps-1.sql");
            runFile("west", "caps-2.sql");

            // Each writer uses up its whole range.
            for (int i = 0; i < 10; i++) {
                for (Connection shard : List.of(east, west)) {
                    ids.add(insertNew(cluster, shard));
                    ids.add(insertOld(shard, "parcel"));
                }
            }
            assertThat(ids).doesNotHaveDuplicates();
            assertThatThrownBy(() -> insertNew(cluster, east)).hasMessageContaining("maximum");
            assertThat(importFrom("east", second).line("parcel_id_seq"))
                    .contains("failed", "--lift-caps");
            importFrom("east", second, "--lift-caps", "--dry-run");
            assertThatThrownBy(() -> insertNew(cluster, east)).hasMessageContaining("maximum");

            for (int repetition = 0; repetition < 2; repetition++) {
                run = importFrom("east", second, "--lift-caps");
                assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
                assertThat(run.err()).contains("The import found no overlapping ids.");
                long id = insertNew(cluster, east);
                assertThat(id).isGreaterThan(Collections.max(ids));
                ids.add(id);
            }
            String maximum = "SELECT max_value FROM nextval.sequences WHERE name = 'parcel_id_seq'";
            assertThat(Sql.number(cluster, maximum)).isEqualTo(Integer.MAX_VALUE);
        }
    }

    @Test
    void liftingTheCapsFailsOnlyForIdsThatWereRepeatedDuringTheCutOver() throws Exception {
        String[] tables = {TABLE.formatted("busy", "int"), TABLE.formatted("calm", "int")};
        try (Connection north = database("north", tables);
                Connection south = database("south", tables)) {
            for (Connection shard : List.of(north, south)) {
                insertOld(shard, "busy");
                insertOld(shard, "calm");
            }
            String second = "--from=" + url("south");
            assertThat(importFrom("north", second, caps()).exitCode()).isZero();
            runFile("north", "caps-1.sql");
            runFile("south", "caps-2.sql");
            insertOld(north, "calm");
            insertOld(south, "calm");
            long repeated = insertOld(south, "busy");
            while (insertOld(north, "busy") < repeated) {
                // The first shard passes the end of its range.
            }

            ImportRun unchecked = importFrom("north", second, "--lift-caps", "--no-columns");
            ImportRun calm = importFrom("north", second, "--lift-caps", "--include=calm*");
            ImportRun busy = importFrom("north", second, "--lift-caps");

            assertThat(unchecked.exitCode()).isEqualTo(2);
            assertThat(calm.exitCode()).as(calm.err()).isZero();
            assertThat(busy.exitCode()).isEqualTo(1);
            assertThat(busy.line("busy_id_seq")).contains("moved on");
            assertThat(busy.err())
                    .containsPattern(
                            "during the cut-over.*\\R  busy_id_seq: 1 id .*\\(" + repeated);
        }
    }

    @Test
    void liftingTheCapsAgainKeepsAMaxvalueOfTheUser() throws Exception {
        try (Connection cluster = DriverManager.getConnection(to);
                Connection source = database("finished", TABLE.formatted("bill", "bigint"))) {
            assertThat(importFrom("finished", caps()).exitCode()).isZero();
            runFile("finished", "caps.sql");
            long old = insertOld(source, "bill");
            assertThat(importFrom("finished", "--lift-caps").line("bill_id_seq"))
                    .endsWith("moved on: MAXVALUE " + Long.MAX_VALUE);
            Sql.run(cluster, "ALTER SEQUENCE bill_id_seq MAXVALUE 2147483647");

            ImportRun again = importFrom("finished", "--lift-caps");

            assertThat(Sql.next(cluster, "bill_id_seq")).isEqualTo(old + 11);
            assertThat(again.exitCode()).isZero();
            assertThat(again.line("bill_id_seq"))
                    .contains("keeps its MAXVALUE 2147483647", "Action is needed unless");
        }
    }

    @Test
    void theFileGivesUpBehindAnOpenTransactionAndCanBeRepeated() throws Exception {
        String table = "`it's; ``a\\`";
        try (Connection source = database("busy", TABLE.formatted(table, "bigint"))) {
            assertThat(importFrom("busy", caps()).exitCode()).isZero();
            source.setAutoCommit(false);
            insertOld(source, table);

            assertThatThrownBy(() -> runFile("busy", "caps.sql"))
                    .hasMessageContaining("Lock wait timeout");

            source.setAutoCommit(true);
            runFile("busy", "caps.sql");
            assertThat(insertOld(source, table)).isEqualTo(21);
            Sql.run(source, "DELETE FROM " + table);
            runFile("busy", "caps.sql");
            assertThat(insertOld(source, table)).isEqualTo(22);
        }
    }

    @Test
    void theFileFailsIfACounterHasPassedTheBoundary() throws Exception {
        try (Connection source = database("late", TABLE.formatted("visit", "int"))) {
            assertThat(importFrom("late", caps()).line("visit_id_seq")).contains("| 11 | created");
            Sql.run(source, "INSERT INTO visit VALUES (11)");

            assertThatThrownBy(() -> runFile("late", "caps.sql"))
                    .hasMessageContaining("the margin was too small");
        }
    }

    @Test
    void saysThatOldInstancesMustStopWhereACounterIsNotMoved() throws Exception {
        database(
                        "unmoved",
                        TABLE.formatted("copied", "int") + " ENGINE = MyISAM",
                        TABLE.formatted("tiny", "tinyint") + " AUTO_INCREMENT = 100",
                        TABLE.formatted("earlier", "int"))
                .close();

        ImportRun plain = importFrom("unmoved", "--include=earlier*");
        ImportRun stopped = ImportRun.of(url("unmoved"), to, "--include=earlier*", "--margin=0");
        ImportRun run = importFrom("unmoved", caps());

        assertThat(plain.exitCode()).isOne();
        assertThat(plain.err()).contains("nothing was written", "--margin 0");
        assertThat(stopped.exitCode()).isZero();
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.line("tiny_id_seq")).contains("failed", "stop the old instances first");
        assertThat(run.err())
                .containsPattern("copied_id_seq: .*InnoDB.*stop the old instances first")
                .containsPattern("earlier_id_seq: .*stop the old instances first");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theNarrowestColumnOfAllShardsMustTakeTheNextValue() throws Exception {
        database("small", TABLE.formatted("item", "smallint")).close();
        database("large", TABLE.formatted("item", "bigint") + " AUTO_INCREMENT = 40000").close();

        assertThat(importFrom("small", "--from=" + url("large")).line("item_id_seq"))
                .contains("failed", "small.item.id (-32768 to 32767)");
    }

    private Connection database(String name, String... statements) throws SQLException {
        Connection connection = DriverManager.getConnection(url(""));
        Sql.run(connection, "CREATE DATABASE " + name, "USE " + name);
        Sql.run(connection, statements);
        return connection;
    }

    private String caps() {
        return "--caps=" + directory.resolve("caps.sql");
    }

    private ImportRun importFrom(String database, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.add("--margin=10");
        return ImportRun.of(url(database), to, all.toArray(String[]::new));
    }

    /** Runs a file as the command-line client does, in a session of its own. */
    private void runFile(String database, String file) throws IOException, SQLException {
        try (Connection session = DriverManager.getConnection(url(database))) {
            Sql.run(session, Files.readString(directory.resolve(file)).split(";\\R"));
        }
    }

    private static long insertOld(Connection shard, String table) throws SQLException {
        Sql.run(shard, "INSERT INTO " + table + " VALUES (NULL)");
        return Sql.number(shard, "SELECT last_insert_id()");
    }

    private static long insertNew(Connection cluster, Connection shard) throws SQLException {
        long id = Sql.next(cluster, "parcel_id_seq");
        Sql.run(shard, "INSERT INTO parcel VALUES (" + id + ")");
        return id;
    }
}

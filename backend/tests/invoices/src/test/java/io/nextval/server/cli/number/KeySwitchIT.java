package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Follows "Add the key to a numbered table" of docs/reference/attach.md, while an application
 * commits invoices and two instances of a {@link KeylessNumberer} compete for each of them.
 */
@Timeout(600)
final class KeySwitchIT {
    private static final int ROWS_PER_PHASE = Size.of(60, 1_000);
    private static final int WRITERS = 3;
    private static final int INSTANCES = 2;
    private static final String WHEN = "issued";

    /** No constraint hides a duplicate. The check interrupts the numbering of one invoice. */
    private static final String SCHEMA =
            """
            CREATE TABLE invoice (id bigserial PRIMARY KEY, tenant text NOT NULL,
                issued_on date NOT NULL DEFAULT '2026-12-30', issued bool NOT NULL, code text,
                CONSTRAINT interrupt CHECK (code IS NULL OR id <> 20))""";

    private static Servers servers;

    private final List<LoadedNumberer> running = new CopyOnWriteArrayList<>();
    private final List<KeylessNumberer> earlier = new ArrayList<>();
    private final List<HikariDataSource> pools = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean stopped;
    private String name = "";

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        servers = new Servers(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    @AfterEach
    void stopAll() throws Exception {
        stopped = true;
        earlier.forEach(KeylessNumberer::stop);
        threads.shutdownNow();
        for (LoadedNumberer each : running) {
            each.close();
        }
        pools.forEach(HikariDataSource::close);
    }

    @Test
    @Tag("sized")
    void aRunningTableSwitchesWithoutAGapOrASecondNumber() throws Exception {
        create("rolling");
        List<Future<Set<String>>> announced = new ArrayList<>();
        for (int i = 0; i < INSTANCES; i++) {
            KeylessNumberer old =
                    new KeylessNumberer(servers.database(name), servers.cluster(), name);
            earlier.add(old);
            announced.add(threads.submit(old::run));
        }
        List<Future<?>> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            writers.add(threads.submit(this::write));
        }
        work();

        assertThat(run(1, "attach", "--apply")).contains("--switch");
        work();
        for (int i = 0; i < INSTANCES; i++) {
            deploy();
        }
        work();
        Files.writeString(file(), "key-column = nextval_key\n", StandardOpenOption.APPEND);
        assertThat(run(1, "attach", "--apply", "--switch")).contains("still draws for this table");
        assertThat(count("nextval_key IS NOT NULL")).isZero();
        earlier.forEach(KeylessNumberer::stop);
        Set<String> heard = new HashSet<>();
        for (Future<Set<String>> each : announced) {
            heard.addAll(each.get());
        }

        assertThat(run(1, "attach", "--apply", "--switch")).contains("id 20 has drawn");
        work();
        assertThat(count("id = 20 AND nextval_key IS NULL AND code IS NULL")).isOne();
        execute("ALTER TABLE invoice DROP CONSTRAINT interrupt");
        String unusedSuccess = run(0, "attach", "--apply", "--switch");
        work();

        stopped = true;
        for (Future<?> writer : writers) {
            writer.get();
        }
        execute("UPDATE invoice SET issued = true WHERE NOT issued");
        assertComplete(heard);
        assertThat(run(0, "audit")).contains("No gaps");
    }

    private void create(String database) throws Exception {
        name = database;
        Sql.execute(servers.database("postgres"), "CREATE DATABASE " + name);
        Sql.execute(
                servers.cluster(),
                "CREATE SEQUENCE "
                        + name
                        + " WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS");
        execute(SCHEMA);
        Files.writeString(
                file(),
                """
                database = %s
                sequence = %s
                table = invoice
                number-column = code
                series-column = tenant
                date-column = issued_on
                when = %s
                """
                        .formatted(servers.database(name), name, WHEN));
    }

    private Path file() {
        return servers.directory().resolve(name + ".table");
    }

    private void deploy() throws Exception {
        HikariDataSource pool = new HikariDataSource();
        pool.setMaximumPoolSize(3);
        pool.setJdbcUrl(servers.database(name));
        pools.add(pool);
        LoadedNumberer numberer =
                new LoadedNumberer(
                        DocumentNumberer.class.getClassLoader(),
                        pool,
                        servers.cluster(),
                        name,
                        Map.of("when", WHEN));
        running.add(numberer);
    }

    /** Every third invoice stays a draft for a while. All instances hear of each commit. */
    private boolean write() throws Exception {
        Deque<Long> drafts = new ArrayDeque<>();
        try (Connection connection = DriverManager.getConnection(servers.database(name));
                Statement statement = connection.createStatement()) {
            for (int turn = 0; !stopped; turn++) {
                String sql =
                        drafts.size() > 20
                                ? "UPDATE invoice SET issued = true WHERE id = " + drafts.remove()
                                : "INSERT INTO invoice (tenant, issued) VALUES ('t%d', %s OR (SELECT last_value < 40 FROM invoice_id_seq))";
                try (ResultSet row =
                        statement.executeQuery(
                                sql.formatted(turn % 4, turn % 3 > 0) + " RETURNING id, issued")) {
                    assertThat(row.next()).isTrue();
                    if (!row.getBoolean(2)) {
                        drafts.add(row.getLong(1));
                    }
                    for (LoadedNumberer each : running) {
                        each.committed(row.getLong(1));
                    }
                }
                Thread.sleep(40); // limits the load
            }
        }
        return true;
    }

    private void work() throws SQLException {
        long goal = count("code IS NOT NULL") + ROWS_PER_PHASE;
        await().atMost(Duration.ofMinutes(2)).until(() -> count("code IS NOT NULL") >= goal);
    }

    private void assertComplete(Set<String> heardEarlier) throws SQLException {
        String accounts = " FROM nextval.numbers WHERE sequence_name = '" + name + "'";
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () ->
                                assertThat(
                                                Sql.rows(
                                                        servers.cluster(),
                                                        "SELECT state, count(*)"
                                                                + accounts
                                                                + " GROUP BY state"))
                                        .containsExactly("settled|" + count("true")));
        assertThat(
                        Sql.rows(
                                servers.database(name),
                                "SELECT count(*) = count(DISTINCT code) AND count(*) = max(substr(code, 10)::int) FROM invoice GROUP BY tenant"))
                .as("each tenant has the numbers 1 to n")
                .hasSize(4)
                .allMatch(each -> each.startsWith("t"));
        Set<String> heard = new HashSet<>(heardEarlier);
        running.forEach(each -> heard.addAll(each.heard()));
        assertThat(heard)
                .as("announced")
                .isEqualTo(
                        Set.copyOf(
                                Sql.rows(servers.database(name), "SELECT id, code FROM invoice")));
        List<String> keyed =
                Sql.rows(servers.cluster(), "SELECT key" + accounts + " AND key LIKE 'row@key:%'");
        assertThat(keyed).hasSizeGreaterThan(ROWS_PER_PHASE);
        System.out.println(
                name + ": " + count("true") + " invoices, " + keyed.size() + " with keys");
    }

    private void execute(String sql) throws SQLException {
        Sql.execute(servers.database(name), sql);
    }

    private long count(String condition) throws SQLException {
        String query = "SELECT count(*) FROM invoice WHERE " + condition;
        return Long.parseLong(Sql.rows(servers.database(name), query).get(0));
    }

    private String run(int code, String command, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of(command, servers.cluster(), "--table-file=" + file()));
        arguments.addAll(List.of(options));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int exitCode =
                new Launcher(new Streams(new BufferedReader(Reader.nullReader()), out, out))
                        .run(arguments.toArray(String[]::new));
        System.out.println("$ nextval " + arguments + "\n" + text);
        assertThat(exitCode).as("%s", text).isEqualTo(code);
        return text.toString();
    }
}

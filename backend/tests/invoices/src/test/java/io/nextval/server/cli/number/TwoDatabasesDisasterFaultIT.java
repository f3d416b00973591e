package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.server.cli.importing.ImportProcess;
import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * A restore and then a recovery, while two copies of the numbering serve two PostgreSQL databases
 * that share a sequence. The nodes die under load, and the second database gets its first invoice
 * after the dump.
 */
@Timeout(1200)
@Tag("nightly")
final class TwoDatabasesDisasterFaultIT {
    private static final String SHOP = "shop";
    private static final String OUTLET = "outlet";
    private static final List<String> DATABASES = List.of(SHOP, OUTLET);
    private static final int COPIES = 2;
    private static final int BURST = 10;

    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path directory = Path.of("");

    private final List<AutoCloseable> copies = new ArrayList<>();
    private final List<AutoCloseable> servers = new ArrayList<>();
    private final Set<String> heard = ConcurrentHashMap.newKeySet();
    private volatile boolean mailIsDown;
    private int port;

    @BeforeEach
    void createDatabases() throws Exception {
        SharedPostgres postgres = SharedPostgres.lease();
        servers.add(postgres);
        port = postgres.port();
        for (String name : DATABASES) {
            Sql.execute(database("postgres"), "CREATE DATABASE " + name);
            // No unique constraint: a number on two invoices must show.
            Sql.execute(
                    database(name),
                    """
                    CREATE TABLE invoice (id bigserial PRIMARY KEY, tenant text NOT NULL,
                        issued_on date NOT NULL DEFAULT '2026-12-30', code text,
                        status text NOT NULL DEFAULT 'posted',
                        nextval_key uuid UNIQUE DEFAULT gen_random_uuid(),
                        CHECK (status <> 'blocked' OR code IS NULL));
                    INSERT INTO invoice (tenant, status) VALUES ('acme', 'draft')
                    """);
            Files.writeString(
                    directory.resolve(name + ".table"),
                    """
                    database = %s
                    sequence = invoices
                    table = invoice
                    key-column = nextval_key
                    number-column = code
                    series-column = tenant
                    date-column = issued_on
                    when = status <> 'draft'
                    """
                            .formatted(database(name)));
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        close(copies);
        close(servers);
    }

    @Test
    void aListenerHearsOfEveryInvoiceWithItsOneNumber() throws Exception {
        drill();

        List<String> invoices = new ArrayList<>();
        for (String name : DATABASES) {
            Sql.rows(database(name), "SELECT id, code FROM invoice WHERE status <> 'draft'")
                    .forEach(row -> invoices.add(name + "|" + row));
        }
        assertThat(heard).containsExactlyInAnyOrderElementsOf(invoices);
    }

    private DocumentNumberer numberer(String url, String name) throws SQLException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setURL(database(name));
        return DocumentNumberer.of(source, "invoice", "id", "code")
                .series("tenant")
                .date("issued_on")
                .when("status <> 'draft'")
                .searchInterval(Duration.ofSeconds(1))
                .listener(
                        invoice -> {
                            if (mailIsDown) {
                                throw new IOException("the mail server is down");
                            }
                            heard.add(name + "|" + invoice.id() + "|" + invoice.number());
                        })
                .start(url, "invoices");
    }

    private void drill() throws Exception {
        TestCluster first = clusters.start(3, Clusters.DEFAULT_GROUPS);
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            first.url(),
                            "CREATE SEQUENCE invoices WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS PROTECTED");
                    return true;
                });
        resume(first.url());
        work(SHOP);
        leaveOpenNumbers(first.url(), "idle");
        run(first.url(), "dump", "-o", "nextval.sql");
        work(SHOP);
        work(OUTLET);
        disaster(first::killAll);

        TestCluster second = clusters.start(3, Clusters.DEFAULT_GROUPS);
        String plan =
                run(second.url(), withTables("restore", "--dump", "nextval.sql", "--dry-run"));
        closeGapsIfTold(plan);
        assertThat(run(second.url(), withTables("restore", "--dump", "nextval.sql")))
                .contains("announces and settles them", "The numbering stores them at its start")
                .doesNotContain("listed in");
        finish(second.url());

        work(OUTLET);
        leaveOpenNumbers(second.url(), "late");
        NodeAddress survivor = second.leaderOf(second.groupOf("invoices")).address();
        disaster(second::killAll);

        String url = "jdbc:nextval://" + survivor.client() + "/public";
        assertThat(run(url, withTables("recover", "--data", survivor.data().toString(), "--yes")))
                .contains("The numbering stores them at its start");
        NodeProcess recovered = clusters.launch(survivor, survivor.arguments());
        second.awaitAnswering(recovered);
        finish(url);
        close(copies);

        assertThat(numbers())
                .hasSize(4)
                .allSatisfy(
                        (tenant, numbers) ->
                                assertThat(numbers).as(tenant).isEqualTo(oneTo(numbers.size())));
    }

    private void resume(String url) throws Exception {
        for (int i = 0; i < COPIES; i++) {
            for (String name : DATABASES) {
                copies.add(numberer(url, name));
            }
        }
    }

    private void work(String name) throws SQLException {
        insert(name);
        until("the numbers", () -> count(name, "code IS NULL AND status = 'posted'") == 0);
    }

    private void insert(String name) throws SQLException {
        Sql.execute(
                database(name),
                "INSERT INTO invoice (tenant) SELECT (ARRAY['acme', 'beta'])[i % 2 + 1] FROM generate_series(1, "
                        + BURST
                        + ") i");
    }

    /** Leaves invoices that were not announced, and a last number that its row has not stored. */
    private void leaveOpenNumbers(String url, String tenant) throws SQLException {
        mailIsDown = true;
        work(SHOP);
        Sql.execute(
                database(SHOP),
                "INSERT INTO invoice (tenant, status) VALUES ('" + tenant + "', 'blocked')");
        String open =
                "SELECT 1 FROM nextval.numbers WHERE state = 'open' AND series = '" + tenant + "'";
        until("the draw", () -> !Sql.rows(url, open).isEmpty());
    }

    /** Kills the nodes while numbers are drawn. The application commits more before it stops. */
    private void disaster(Callable<List<Integer>> kill) throws Exception {
        long before = count(SHOP, "code IS NOT NULL");
        until(
                "numbers under load",
                () -> {
                    insert(SHOP);
                    insert(OUTLET);
                    return count(SHOP, "code IS NOT NULL") > before;
                });
        assertThat(kill.call()).isNotEmpty();
        insert(SHOP);
        close(copies);
        mailIsDown = false;
        Sql.execute(
                database(SHOP), "UPDATE invoice SET status = 'posted' WHERE status = 'blocked'");
    }

    /** One copy may have stored a number while the other had yet to store an earlier one. */
    private void closeGapsIfTold(String plan) throws SQLException {
        if (!plan.contains("To close a gap")) {
            return;
        }
        for (Map.Entry<String, List<Long>> counter : numbers().entrySet()) {
            List<Long> numbers = counter.getValue();
            List<Long> gaps = new ArrayList<>(oneTo(numbers.get(numbers.size() - 1)));
            gaps.removeAll(numbers);
            for (long gap : gaps) {
                String waits =
                        "code IS NULL AND status = 'posted' AND tenant = '"
                                + counter.getKey()
                                + "'";
                Sql.execute(
                        database(count(SHOP, waits) > 0 ? SHOP : OUTLET),
                        "UPDATE invoice SET code = 'INV-2026-%d' WHERE id = (SELECT min(id) FROM invoice WHERE %s)"
                                .formatted(gap, waits));
            }
        }
    }

    /** The last steps of both runbooks. */
    private void finish(String url) throws Exception {
        run(url, "dump", "-o", "after.sql");
        resume(url);
        until(
                "the end of the backlog",
                () ->
                        count(SHOP, "code IS NULL AND status <> 'draft'") == 0
                                && count(OUTLET, "code IS NULL AND status <> 'draft'") == 0
                                && Sql.rows(
                                                url,
                                                "SELECT 1 FROM nextval.numbers WHERE state = 'open'")
                                        .isEmpty());
        run(url, withTables("audit"));
        assertThat(Sql.rows(url, "SELECT DISTINCT state FROM nextval.numbers"))
                .containsExactly("settled");
    }

    /** The numbers of each tenant in both databases, in ascending order. */
    private Map<String, List<Long>> numbers() throws SQLException {
        Map<String, List<Long>> numbers = new ConcurrentHashMap<>();
        for (String name : DATABASES) {
            for (String row :
                    Sql.rows(
                            database(name),
                            "SELECT tenant, split_part(code, '-', 3) FROM invoice WHERE code IS NOT NULL")) {
                String[] cells = row.split("\\|", 2);
                numbers.computeIfAbsent(cells[0], tenant -> new ArrayList<>())
                        .add(Long.valueOf(cells[1]));
            }
        }
        numbers.values().forEach(each -> each.sort(null));
        return numbers;
    }

    private static List<Long> oneTo(long last) {
        return Stream.iterate(1L, number -> number + 1).limit(last).toList();
    }

    private long count(String name, String condition) throws SQLException {
        return Long.parseLong(
                Sql.rows(database(name), "SELECT count(*) FROM invoice WHERE " + condition).get(0));
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what).atMost(Duration.ofSeconds(Timeouts.seconds(120))).until(condition);
    }

    private String database(String name) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + name + "?user=postgres";
    }

    private static String[] withTables(String... args) {
        return Stream.concat(
                        Stream.of(args),
                        DATABASES.stream().map(name -> "--table-file=" + name + ".table"))
                .toArray(String[]::new);
    }

    private ImportProcess start(String url, String... args) throws IOException {
        return ImportProcess.startCommand(directory, Map.of("NEXTVAL_URL", url), args);
    }

    private String run(String url, String... args) throws Exception {
        try (ImportProcess process = start(url, args)) {
            ImportRun run = process.awaitEnd();
            System.out.println(
                    "$ nextval " + String.join(" ", args) + "\n" + run.out() + run.err());
            assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
            return run.out();
        }
    }

    /** Closes them together, because each copy waits some seconds for a cluster that is lost. */
    private static void close(List<AutoCloseable> all) throws Exception {
        List<Callable<Boolean>> calls = new ArrayList<>();
        for (AutoCloseable each : all) {
            calls.add(
                    () -> {
                        each.close();
                        return true;
                    });
        }
        all.clear();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Boolean> closed : threads.invokeAll(calls)) {
                assertThat(closed.get()).isTrue();
            }
        } finally {
            threads.shutdown();
        }
    }
}

package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.server.cli.importing.ImportProcess;
import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/**
 * Follows docs/operate/upgrade.md from the last release, while a numberer of that release and one
 * of this build serve the same PostgreSQL table.
 */
@Timeout(1200)
@Tag("nightly")
final class NumberingUpgradeFaultIT {
    private static final List<String> TENANTS = List.of("acme", "beta", "gamma");
    private static final int WRITERS_PER_DRIVER = 2;
    private static final int ROWS_PER_PHASE = 10;

    /** Limits the load, so that a node can start beside it on a small machine. */
    private static final long WRITER_PAUSE_MILLIS = 200;

    /** The logger of both drivers. */
    private static final Logger LOG = Logger.getLogger("io.nextval.jdbc");

    /** The trigger records which driver stores a number. No constraint hides a duplicate. */
    private static final String SCHEMA =
            """
            CREATE TABLE invoice (id bigserial PRIMARY KEY, tenant text NOT NULL,
                issued_on date NOT NULL DEFAULT '2026-12-30', code text, phase text NOT NULL);
            CREATE TABLE stored (id bigint, code text, phase text,
                driver text DEFAULT current_setting('application_name'));
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS
                'BEGIN INSERT INTO stored VALUES (NEW.id, NEW.code, NEW.phase); RETURN NULL; END';
            CREATE TRIGGER note AFTER UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION note()
            """;

    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path directory = Path.of("");

    private final Map<String, LoadedNumberer> numberers = new ConcurrentHashMap<>();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<Integer>> writers = new ArrayList<>();
    private volatile String phase = "start";
    private volatile boolean stopped;
    private String database = "";
    private String url = "";

    @AfterEach
    void stopAll() throws Exception {
        stopped = true;
        threads.shutdownNow();
        LOG.setFilter(null);
        for (AutoCloseable each : resources) {
            each.close();
        }
    }

    @Test
    void numberersOfBothReleasesLeaveNoGapWhileTheNodesAreUpgraded() throws Exception {
        Optional<Distribution> release = Distribution.released();
        assumeTrue(release.isPresent(), "no released version in -Dnextval.released");
        TestCluster cluster = clusters.prepare(3, Clusters.DEFAULT_GROUPS);
        cluster.nodes().forEach(node -> cluster.install(release.get(), node));
        cluster.restartAll();
        url = cluster.url();
        createTableAndSequence();
        attachWith(release.get());
        LOG.setFilter(line -> logged.add(line.getMessage()));

        // As in an upgrade, the table has numbers before the new driver starts.
        deploy("released", release.get().driver().getClass().getClassLoader());
        work("only the released driver");
        deploy("latest", DocumentNumberer.class.getClassLoader());
        work("no node upgraded");
        awaitHealth();
        for (NodeProcess node : cluster.nodes()) {
            if (node.equals(cluster.node("n3"))) {
                run("dump", "-o", "nextval.sql");
            }
            assertThat(node.terminate()).isZero();
            work(node.id() + " stopped");
            cluster.install(Distribution.find(), node);
            cluster.restart(node);
            awaitHealth();
            work(node.id() + " upgraded");
        }
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            url,
                            "CREATE SEQUENCE receipts WITH ACCOUNTS SUMMARIZE AFTER '400 days'");
                    return true;
                });
        work("new statements accepted");
        stopped = true;
        for (Future<Integer> writer : writers) {
            assertThat(writer.get()).as("rollbacks of a writer").isPositive();
        }

        assertNumbersAreComplete();
        assertThat(logged).noneMatch(line -> line.contains(" is held"));
        assertThat(run("number", "--table-file=invoice.table", "--held"))
                .contains("no row is held");
        assertThat(run("audit", "--table-file=invoice.table")).contains("No gaps");
    }

    private void createTableAndSequence() throws Exception {
        SharedPostgres postgres = SharedPostgres.lease();
        resources.push(postgres);
        database = "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres?user=postgres";
        Sql.execute(database, SCHEMA);
        Files.writeString(
                directory.resolve("invoice.table"),
                """
                database = %s
                sequence = invoices
                table = invoice
                number-column = code
                series-column = tenant
                date-column = issued_on
                """
                        .formatted(database));
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            url,
                            "CREATE SEQUENCE invoices WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS PROTECTED");
                    return true;
                });
    }

    /** Gives the table the key column and the guard of the release. */
    private void attachWith(Distribution release) throws Exception {
        Process attach =
                new ProcessBuilder(
                                release.directory().resolve("bin/nextval").toString(),
                                "attach",
                                url,
                                "--table-file=invoice.table",
                                "--write-table-file=invoice.table",
                                "--accept-triggers",
                                "--apply")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(attach.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(attach.waitFor()).as(output).isZero();
    }

    /** Starts an instance of the application: a numberer and its writers. */
    private void deploy(String driver, ClassLoader loader) throws ReflectiveOperationException {
        HikariDataSource source = new HikariDataSource();
        source.setMaximumPoolSize(4);
        source.setJdbcUrl(database + "&ApplicationName=" + driver);
        resources.push(source);
        LoadedNumberer numberer =
                new LoadedNumberer(
                        loader, source, url, "invoices", Map.of("keyColumn", "nextval_key"));
        resources.push(numberer::close);
        numberers.put(driver, numberer);
        for (int i = 0; i < WRITERS_PER_DRIVER; i++) {
            writers.add(threads.submit(() -> write(numberer)));
        }
    }

    /** Commits invoices until the test stops it, and returns the count of its rollbacks. */
    private int write(LoadedNumberer own) throws Exception {
        int rollbacks = 0;
        try (Connection connection = DriverManager.getConnection(database)) {
            connection.setAutoCommit(false);
            for (int turn = 0; !stopped; turn++) {
                Thread.sleep(WRITER_PAUSE_MILLIS);
                String insert =
                        "INSERT INTO invoice (tenant, phase) VALUES ('%s', '%s') RETURNING id"
                                .formatted(TENANTS.get(turn % TENANTS.size()), phase);
                long id = io.nextval.server.cli.importing.Sql.number(connection, insert);
                if (turn % 5 == 0) {
                    connection.rollback();
                    rollbacks++;
                    continue;
                }
                connection.commit();
                if (turn % 4 == 0) {
                    // The numberers compete for this row, as they do for those that a search finds.
                    for (LoadedNumberer each : numberers.values()) {
                        each.committed(id);
                    }
                }
                own.await(id, Duration.ofMillis(500));
            }
        }
        return rollbacks;
    }

    /** Waits until each numberer has stored and announced rows that were written in this phase. */
    private void work(String name) {
        phase = name;
        System.out.println(Instant.now() + " phase: " + name);
        for (Map.Entry<String, LoadedNumberer> each : numberers.entrySet()) {
            String stored =
                    "SELECT id, code FROM stored WHERE phase = '%s' AND driver = '%s'"
                            .formatted(name, each.getKey());
            eventually(
                    () -> {
                        for (Future<Integer> writer : writers) {
                            // A writer ends early only with an exception, which get() throws.
                            assertThat(writer.isDone() ? writer.get() : null).isNull();
                        }
                        assertThat(Sql.rows(database, stored))
                                .filteredOn(each.getValue().heard()::contains)
                                .as("%s: stored and announced by %s", name, each.getKey())
                                .hasSizeGreaterThanOrEqualTo(ROWS_PER_PHASE);
                    });
        }
    }

    private void assertNumbersAreComplete() throws SQLException {
        String waiting = "SELECT id FROM invoice WHERE code IS NULL";
        eventually(() -> assertThat(Sql.rows(database, waiting)).as(waiting).isEmpty());
        String open = "SELECT key FROM nextval.numbers WHERE state = 'open'";
        eventually(() -> assertThat(Sql.rows(url, open)).as(open).isEmpty());
        System.out.println(
                "phase|driver|rows stored: "
                        + Sql.rows(
                                database,
                                "SELECT phase, driver, count(*) FROM stored GROUP BY 1, 2 ORDER BY min(id)"));

        for (String tenant : TENANTS) {
            List<String> codes =
                    Sql.rows(
                            database,
                            "SELECT code FROM invoice WHERE tenant = '"
                                    + tenant
                                    + "' ORDER BY length(code), code");
            assertThat(codes)
                    .as(tenant)
                    .isNotEmpty()
                    .isEqualTo(
                            IntStream.rangeClosed(1, codes.size())
                                    .mapToObj(n -> "INV-2026-" + n)
                                    .toList());
        }
        List<String> invoices = Sql.rows(database, "SELECT id, code FROM invoice ORDER BY id");
        assertThat(Sql.rows(database, "SELECT id, code FROM stored ORDER BY id"))
                .as("each row is stored once")
                .isEqualTo(invoices);
        Set<String> heard = new HashSet<>();
        numberers.values().forEach(each -> heard.addAll(each.heard()));
        assertThat(heard).as("announced").isEqualTo(Set.copyOf(invoices));
        assertThat(Sql.rows(url, "SELECT state, count(*) FROM nextval.numbers GROUP BY state"))
                .containsExactly("settled|" + invoices.size());
    }

    private void awaitHealth() {
        eventually(
                () -> {
                    ImportRun status = ImportRun.command("status", url);
                    assertThat(status.exitCode()).as(status.out() + status.err()).isZero();
                });
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(assertion);
    }

    private String run(String... args) throws Exception {
        try (ImportProcess process =
                ImportProcess.startCommand(directory, Map.of("NEXTVAL_URL", url), args)) {
            ImportRun run = process.awaitEnd();
            System.out.println(
                    "$ nextval " + String.join(" ", args) + "\n" + run.out() + run.err());
            assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
            return run.out() + run.err();
        }
    }
}

package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** {@code nextval number} as processes that run until they are stopped. */
@Timeout(240)
@SuppressWarnings("NullAway.Init")
final class NumberServiceIT {
    /** No periodic search runs during a test, so only a notification can lead to a number. */
    private static final String NO_POLLING = "--interval=3600";

    private static final String LISTENING = "nextval_numbering_listening";

    private static Servers servers;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        servers = new Servers(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    @Test
    void notificationsNumberAndAnnounceWithoutPolling() throws Exception {
        Shop shop = Shop.create(servers, "notified");
        shop.insert("acme", "2026-03-02", 1);
        try (Connection application = listening(shop);
                Copy copy = new Copy(shop, NO_POLLING)) {
            assertThat(heard(application))
                    .containsExactly(
                            "{\"table\":\"public.invoice\",\"id\":\"1\",\"number\":\"INV-2026-1\",\"series\":\"acme\",\"date\":\"2026-03-02\"}");
            eventually(() -> assertThat(copy.metric(LISTENING)).containsExactly(1.0));
            String names = "SELECT application_name FROM nextval.clients";
            eventually(
                    () ->
                            assertThat(Sql.rows(servers.cluster(), names))
                                    .contains("nextval number"));
            for (String noise : List.of("", "public.invoice:x", "public.invoice:99", "other:1")) {
                shop.execute("NOTIFY nextval_due, '" + noise + "'");
            }
            shop.execute(
                    "INSERT INTO invoice VALUES (DEFAULT, 'acme', 'c', 'draft', '2026-03-02')");
            shop.execute("NOTIFY nextval_due, 'public.invoice:2'");
            shop.insert("acme", "2026-03-02", 1);
            eventually(() -> assertThat(shop.codes()).endsWith("", "INV-2026-2"));
            shop.execute("UPDATE invoice SET status = 'issued' WHERE id = 2");
            eventually(() -> assertThat(shop.codes()).endsWith("INV-2026-3", "INV-2026-2"));

            // This row sends no notification, and the next connection's search must find it.
            shop.execute("ALTER TABLE invoice DISABLE TRIGGER invoice_inserted");
            shop.insert("acme", "2026-03-02", 1);
            shop.execute("ALTER TABLE invoice ENABLE TRIGGER invoice_inserted");
            shop.execute(
                    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'nextval number' AND datname = 'notified'");
            eventually(() -> assertThat(shop.codes()).endsWith("INV-2026-4"));
            shop.insert("acme", "2026-03-02", 1);
            eventually(() -> assertThat(shop.codes()).endsWith("INV-2026-5"));

            assertThat(copy.get("/health/live")).startsWith("200");
            String check =
                    "NEXTVAL_HTTP=%s sh '%s/backend/distribution/docker/healthcheck' /health/ready"
                            .formatted(copy.address(), Shop.ROOT.toAbsolutePath());
            eventually(() -> assertThat(shell(check).code()).isZero());
            String manual = Files.readString(Shop.ROOT.resolve("docs/operate/number-service.md"));
            for (NumberMetric metric : NumberMetric.values()) {
                assertThat(copy.metric(metric.exposedName())).hasSize(1);
                assertThat(manual).contains("| `" + metric.exposedName() + "` |");
            }
            assertThat(copy.terminate()).as(copy.log()).isZero();
            assertThat(copy.log()).contains("at each notification of its trigger");
        }
        assertThat(shop.accounts()).containsExactly("settled|5");
    }

    @Test
    @Tag("nightly")
    void announcesANumberThatWasLeftOpen() throws Exception {
        Shop shop = Shop.create(servers, "left_open");
        shop.insert("acme", "2026-03-02", 1);
        Sql.execute(
                servers.cluster(),
                "SELECT nextcode('left_open', series => 'acme', on_date => '2026-03-02', key => 'invoice.code@shop:1')");
        shop.execute("UPDATE invoice SET code = 'INV-2026-1'");
        try (Connection application = listening(shop)) {
            assertThat(shop.run("--once").code()).isZero();
            assertThat(heard(application)).singleElement().asString().contains("INV-2026-1");
        }
        assertThat(shop.accounts()).containsExactly("settled|1");
    }

    @Test
    @Tag("nightly")
    void twoCopiesOutlastOutagesAndAKilledCopy() throws Exception {
        Shop shop = Shop.create(servers, "outages");
        shop.insert("acme", "2026-03-02", 20);
        servers.relay().cut(true);
        try (Copy first = new Copy(shop, "--interval=0.5");
                Copy second = new Copy(shop, "--interval=0.5")) {
            eventually(() -> assertThat(first.log()).contains("could not start to number"));
            assertThat(first.get("/health/ready")).startsWith("503").contains("invoice");
            servers.relay().cut(false);
            awaitReady(first, second);
            insertSingly(shop);

            servers.relay().cut(true);
            insertSingly(shop);
            eventually(() -> assertThat(first.get("/health/ready")).startsWith("503"));
            servers.relay().cut(false);
            awaitReady(first, second);

            servers.stopNode();
            insertSingly(shop);
            eventually(() -> assertThat(second.get("/health/ready")).startsWith("503"));
            servers.startNode();
            awaitReady(first, second);

            insertSingly(shop);
            first.kill();
            insertSingly(shop);
            eventually(() -> assertThat(shop.accounts()).containsExactly("settled|120"));
            assertThat(second.terminate()).as(second.log()).isZero();
        } finally {
            servers.relay().cut(false);
        }
        assertThat(shop.codes())
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, 120).mapToObj(n -> "INV-2026-" + n).toList());
    }

    @Test
    @Tag("nightly")
    void pollsATableOfAnotherDriverBesideOneInPostgres() throws Exception {
        Shop shop = Shop.create(servers, "mixed");
        String sqlite = "jdbc:sqlite:" + servers.directory().resolve("till.db");
        Sql.execute(
                sqlite,
                "CREATE TABLE receipt (id integer PRIMARY KEY, n integer, uid text DEFAULT (hex(randomblob(16))))");
        Sql.execute(servers.cluster(), "CREATE SEQUENCE receipts WITH ACCOUNTS");
        Path jar =
                Path.of(
                        org.sqlite
                                .JDBC
                                .class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI());
        try (Copy copy =
                new Copy(
                        shop,
                        "--database=" + sqlite,
                        "--driver-jar=" + jar,
                        "--table=receipts=receipt",
                        "--key-column=uid",
                        "--number-column=n")) {
            awaitReady(copy);
            Sql.execute(sqlite, "INSERT INTO receipt (id) VALUES (7), (9)");
            shop.insert("acme", "2026-03-02", 1);
            eventually(
                    () ->
                            assertThat(copy.metric("nextval_documents_announced_total"))
                                    .containsExactly(1.0, 2.0));
            assertThat(copy.terminate()).as(copy.log()).isZero();
        }
        assertThat(Sql.rows(sqlite, "SELECT id, n FROM receipt")).containsExactly("7|1", "9|2");
    }

    @Test
    @Tag("nightly")
    void exitsWithTwoIfTheTableIsWrongAtTheStart() throws Exception {
        Shop shop = Shop.create(servers, "mistyped");
        shop.edit("= code", "= cdoe");
        try (Copy copy = new Copy(shop)) {
            assertThat(copy.awaitExit()).as(copy.log()).isEqualTo(2);
            assertThat(copy.log()).contains("cdoe");
        }
    }

    @Test
    void systemdUnderstandsTheUnit() throws Exception {
        assumeThat(Path.of("/usr/bin/systemd-analyze")).isExecutable();
        Files.writeString(
                servers.directory().resolve("nextval-number.service"),
                Files.readString(
                                Shop.ROOT.resolve(
                                        "backend/distribution/src/main/assembly/conf/nextval-number.service"))
                        .replace("/opt/nextval", Distribution.find().directory().toString()));
        Shop.Outcome outcome = shell("systemd-analyze --man=no verify ./nextval-number.service");
        assertThat(outcome.code()).as(outcome.text()).isZero();
        assertThat(outcome.text()).doesNotContain("nextval-number");
    }

    private static Shop.Outcome shell(String script) throws IOException, InterruptedException {
        Path output = Files.createTempFile(servers.directory(), "shell-", ".log");
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-ec", "trap 'jobs -p | xargs -r kill' EXIT\n" + script);
        builder.environment()
                .putAll(
                        Map.of(
                                "JAVA_HOME", System.getProperty("java.home"),
                                "PATH", Distribution.find().directory() + "/bin:/usr/bin:/bin",
                                "URL", servers.cluster(),
                                "PGHOST", "127.0.0.1",
                                "PGPORT", Integer.toString(servers.postgresPort())));
        Process process =
                builder.directory(servers.directory().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor(Timeouts.seconds(120), TimeUnit.SECONDS)).isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return new Shop.Outcome(process.exitValue(), Files.readString(output));
    }

    private static void insertSingly(Shop shop) throws SQLException {
        try (Connection connection = DriverManager.getConnection(servers.database(shop.name()));
                Statement insert = connection.createStatement()) {
            for (int i = 0; i < 20; i++) {
                insert.execute(
                        "INSERT INTO invoice VALUES (DEFAULT, 'acme', 'c', 'issued', '2026-03-02')");
            }
        }
    }

    private static Connection listening(Shop shop) throws SQLException {
        Connection connection = DriverManager.getConnection(servers.database(shop.name()));
        try (Statement listen = connection.createStatement()) {
            listen.execute("LISTEN nextval_numbered");
        }
        return connection;
    }

    /** Waits for the next announcements. */
    private static List<String> heard(Connection application) throws SQLException {
        List<String> payloads = new ArrayList<>();
        for (PGNotification each :
                application.unwrap(PGConnection.class).getNotifications(90_000)) {
            payloads.add(each.getParameter());
        }
        return payloads;
    }

    private static void awaitReady(Copy... copies) {
        for (Copy copy : copies) {
            eventually(
                    () -> assertThat(copy.get("/health/ready")).as(copy.log()).startsWith("200"));
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(Timeouts.seconds(40))).untilAsserted(assertion);
    }
}

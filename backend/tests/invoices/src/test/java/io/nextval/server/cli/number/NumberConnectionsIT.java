package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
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

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code nextval number} behind a connection pooler, and while its passwords change. */
@Timeout(240)
@SuppressWarnings("NullAway.Init")
final class NumberConnectionsIT {
    private static final String LISTENING = "nextval_numbering_listening";
    private static final String WAITING = "nextval_documents_waiting";
    private static final String TRIGGER =
            """
            CREATE FUNCTION due() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN PERFORM pg_notify('nextval_due', 'public.invoice:' || NEW.id); RETURN NULL; END $$;
            CREATE TRIGGER due AFTER INSERT ON invoice FOR EACH ROW EXECUTE FUNCTION due()
            """;

    private static Servers servers;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("root.password"), "root");
        servers =
                new Servers(
                        directory,
                        new SecurityConfig(
                                Auth.SCRAM,
                                SecurityConfig.SUPERUSER,
                                password,
                                false,
                                TlsConfig.OFF));
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    @Test
    @Tag("nightly")
    void numbersThroughPgBouncerInTransactionModeBesideOtherClients() throws Exception {
        Shop shop = KeyedShops.create(servers, "pooled", "");
        shop.execute(TRIGGER);
        try (PgBouncer pooler = new PgBouncer(servers, "transaction", 3)) {
            shop.edit(":" + servers.postgresPort(), ":" + pooler.port());
            String url = url(pooler, shop);
            try (Copy first = new Copy(shop);
                    Copy second = new Copy(shop)) {
                eventually(() -> assertThat(first.log()).contains("numbering table"));
                eventually(() -> assertThat(second.log()).contains("numbering table"));
                ExecutorService clients = Executors.newFixedThreadPool(3);
                try {
                    List<Callable<Integer>> work =
                            Stream.of("a", "b", "c")
                                    .<Callable<Integer>>map(tenant -> () -> buy(url, tenant, 8))
                                    .toList();
                    for (Future<Integer> notifications : clients.invokeAll(work)) {
                        assertThat(notifications.get()).isZero();
                    }
                } finally {
                    clients.shutdownNow();
                }
                eventually(() -> assertThat(shop.accounts()).containsExactly("settled|24"));
                assertThat(first.metric(LISTENING)).containsExactly(0.0);
                assertThat(first.log()).contains("with a search every 1000 ms");
                assertThat(first.log() + second.log()).doesNotContain("could not");
            }
        }
        assertThat(shop.codes()).hasSameElementsAs(codes(8));
    }

    /** Commits invoices one after the other, and counts the notifications that it gets unasked. */
    private static int buy(String url, String tenant, int count) throws SQLException {
        try (Connection client = DriverManager.getConnection(url);
                Statement statement = client.createStatement()) {
            for (int i = 0; i < count; i++) {
                statement.execute(
                        "INSERT INTO invoice (tenant, issued_on) SELECT '%s', '2026-03-02' FROM pg_sleep(0.1)"
                                .formatted(tenant));
                eventually(
                        () ->
                                assertThat(
                                                Sql.rows(
                                                        url,
                                                        "SELECT id FROM invoice WHERE code IS NULL AND tenant = '%s'"
                                                                .formatted(tenant)))
                                        .isEmpty());
            }
            return client.unwrap(PGConnection.class).getNotifications().length;
        }
    }

    @Test
    void preparesNoNamedStatementUnlessTheUrlAsksForIt() throws Exception {
        Shop shop = KeyedShops.create(servers, "unnamed", "");
        try (PgBouncer pooler = new PgBouncer(servers, "transaction", 1)) {
            shop.edit(":" + servers.postgresPort(), ":" + pooler.port());
            String prepared = "SELECT name FROM pg_prepared_statements";
            shop.insert("acme", "2026-03-02", 2_000);
            assertThat(shop.run("--once").code()).isZero();
            assertThat(Sql.rows(url(pooler, shop), prepared)).isEmpty();

            shop.edit("/unnamed", "/unnamed?prepareThreshold=1");
            shop.run("--held", "--timeout=1");
            assertThat(Sql.rows(url(pooler, shop), prepared)).isNotEmpty();
        }
    }

    @Test
    @Tag("nightly")
    void listensThroughPgBouncerInSessionMode() throws Exception {
        Shop shop = KeyedShops.create(servers, "sessions", "");
        shop.execute(TRIGGER);
        try (PgBouncer pooler = new PgBouncer(servers, "session", 20)) {
            shop.edit(":" + servers.postgresPort(), ":" + pooler.port());
            try (Copy copy = new Copy(shop, "--interval=3600")) {
                eventually(() -> assertThat(copy.metric(LISTENING)).containsExactly(1.0));
                shop.insert("acme", "2026-03-02", 1);
                eventually(() -> assertThat(shop.codes()).isEqualTo(codes(1)));
            }
        }
    }

    @Test
    @Tag("nightly")
    void continuesAfterTheDatabasePasswordIsRotated() throws Exception {
        Shop shop = KeyedShops.create(servers, "rotated", "");
        shop.execute(TRIGGER);
        Path rules = Path.of(Sql.rows(servers.database("rotated"), "SHOW hba_file").get(0));
        Files.writeString(
                rules, "host all rotator 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
        shop.execute(
                "SELECT pg_reload_conf(); CREATE USER rotator PASSWORD 'first-secret'; GRANT SELECT, UPDATE ON invoice TO rotator");
        Path file = Files.writeString(servers.directory().resolve("rotator"), "first-secret\n");
        shop.edit("= postgres", "= rotator\ndatabase-password-file = " + file);
        String disconnect =
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'rotator'";
        try (Copy copy = new Copy(shop, "--interval=1")) {
            eventually(() -> assertThat(copy.metric(LISTENING)).containsExactly(1.0));
            shop.execute("ALTER USER rotator PASSWORD 'second-secret'");
            shop.execute(disconnect);
            eventually(() -> assertThat(copy.get("/health/ready")).startsWith("503"));
            shop.insert("acme", "2026-03-02", 1);
            eventually(
                    () -> {
                        assertThat(copy.log()).contains("password authentication failed");
                        assertThat(copy.metric("nextval_numbering_up")).containsExactly(0.0);
                        assertThat(copy.metric(WAITING)).isEmpty();
                    });

            Files.writeString(file, "second-secret\n");
            awaitRecovery(shop, copy, 1);

            Files.delete(file);
            shop.execute(disconnect);
            shop.insert("acme", "2026-03-02", 1);
            awaitRecovery(shop, copy, 2);
            assertThat(copy.log()).doesNotContain("-secret");
        }
    }

    @Test
    @Tag("nightly")
    void continuesAfterTheClusterPasswordIsRotated() throws Exception {
        Shop shop = KeyedShops.create(servers, "relogin", "");
        Sql.execute(servers.cluster(), "CREATE USER numbering PASSWORD 'first-secret'");
        Sql.execute(servers.cluster(), "GRANT USAGE ON SEQUENCE relogin TO numbering");
        Path file = Files.writeString(servers.directory().resolve("login"), "first-secret\n");
        try (Copy copy = new Copy(shop, "--user=numbering", "--password-file=" + file)) {
            shop.insert("acme", "2026-03-02", 1);
            awaitRecovery(shop, copy, 1);
            Sql.execute(servers.cluster(), "ALTER USER numbering PASSWORD 'second-secret'");
            servers.stopNode();
            servers.startNode();
            eventually(() -> assertThat(copy.get("/health/ready")).startsWith("503"));
            shop.insert("acme", "2026-03-02", 1);

            Files.writeString(file, "second-secret\n");
            awaitRecovery(shop, copy, 2);
        }
    }

    private static void awaitRecovery(Shop shop, Copy copy, int count) {
        eventually(
                () -> {
                    assertThat(shop.codes()).as(copy.log()).isEqualTo(codes(count));
                    assertThat(copy.get("/health/ready")).startsWith("200");
                    assertThat(copy.metric(LISTENING)).containsExactly(1.0);
                    assertThat(copy.metric(WAITING)).containsExactly(0.0);
                });
    }

    private static String url(PgBouncer pooler, Shop shop) {
        return "jdbc:postgresql://127.0.0.1:%d/%s?user=postgres&prepareThreshold=0"
                .formatted(pooler.port(), shop.name());
    }

    private static List<String> codes(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(n -> "INV-2026-" + n).toList();
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofSeconds(Timeouts.seconds(45))).untilAsserted(check);
    }
}

package io.nextval.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.status.StatusPoller;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.fixtures.AuditLines;
import io.nextval.testkit.Alone;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.ScramTalk;
import io.nextval.testkit.WireClient;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Register;
import io.nextval.wire.Registered;
import io.nextval.wire.Result;
import io.nextval.wire.Ticket;
import io.nextval.wire.Welcome;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;

/** The creation of a cluster's first user, and later logins through the driver. */
@Timeout(240)
@Tag("thorough")
final class LoginIT {
    private static final String WRONG_PASSWORD = "outcome=\"28P01 wrong password\"";
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final AuditLines audit = new AuditLines();
    private @Nullable Node running;

    @TempDir private Path directory = Path.of("");

    private Node start(@Nullable Path passwordFile) throws InterruptedException {
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                        .with(
                                new SecurityConfig(
                                        Auth.SCRAM, "boss", passwordFile, false, TlsConfig.OFF));
        Node node = Node.start(config);
        running = node;
        assertThat(node.awaitReady(LIMIT)).isTrue();
        return node;
    }

    @AfterEach
    void close() {
        audit.close();
        if (running != null) {
            running.close();
        }
    }

    private Path passwordFile(String content) throws IOException {
        return Files.writeString(directory.resolve("password"), content);
    }

    private static Connection connect(Node node, String user, String password) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        return DriverManager.getConnection("jdbc:nextval://" + node.clientAddress(), properties);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Frame login(Node node, String user, String password) throws IOException {
        NodeAddress address = new NodeAddress("n1", directory, node.clientAddress().port(), 0, 0);
        try (WireClient client = WireClient.raw(address, LIMIT)) {
            return client.login(user, password);
        }
    }

    private void assertRefused(Node node, String user, String password) throws IOException {
        assertThat(login(node, user, password))
                .isEqualTo(
                        new Goodbye(
                                "28P01",
                                "password authentication failed for user \"" + user + "\""));
    }

    @Test
    void takesTheFirstPasswordFromAFileAndNeverPrintsIt() throws Exception {
        Node node = start(passwordFile("top secret\nsecond line\n"));
        assertThat(login(node, "boss", "top secret")).isInstanceOf(Welcome.class);
        assertRefused(node, "boss", "second line");
        assertRefused(node, "nextval", "top secret");
        assertThat(generated()).doesNotExist();
        await().atMost(LIMIT).until(() -> !audit.with("first").isEmpty());
        assertThat(audit.with("first")).hasSize(1).first().asString().contains("boss SUPERUSER");
        assertThat(audit.with("top secret")).isEmpty();
    }

    @Test
    void writesAGeneratedPasswordToAPrivateFileOncePerCluster() throws Exception {
        Node first = start(null);
        assertThat(generated()).exists();
        assertThat(Files.getPosixFilePermissions(generated()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        String password = Files.readString(generated()).strip();
        assertThat(login(first, "boss", password)).isInstanceOf(Welcome.class);
        assertThat(audit.with(password)).isEmpty();
        first.close();
        Files.delete(generated());
        Node again = start(null);
        assertThat(login(again, "boss", password)).isInstanceOf(Welcome.class);
        assertThat(generated()).doesNotExist();
    }

    @Test
    void keepsTheVerifiersPrivateInADirectoryThatOthersCanRead() throws Exception {
        Path shared = Files.createDirectory(directory.resolve("n1"));
        Files.createFile(shared.resolve("notes.txt"));
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxr-xr-x"));

        start(passwordFile("secret"));

        assertThat(Files.getPosixFilePermissions(shared.resolve("raft")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    private Path generated() {
        return directory.resolve("n1/initial-password");
    }

    @Test
    void stopsWithExitCode2IfTheFileIsEmpty() throws Exception {
        assertStops("boss", "\nsecret", "has an empty first line");
    }

    @Test
    @Timeout(60)
    void stopsWithExitCode2IfThePasswordIsTooLong() throws Exception {
        assertStops("boss", "x".repeat(1_001), "a password of 1001 characters is longer");
    }

    /** The setting rejects such names, but an embedded node bypasses that check. */
    @Test
    @Timeout(60)
    void stopsWithExitCode2IfTheCatalogRefusesTheUser() throws Exception {
        assertStops("pg_boss", "secret", "role name \"pg_boss\" is reserved");
    }

    private void assertStops(String user, String password, String why) throws Exception {
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                        .with(
                                new SecurityConfig(
                                        Auth.SCRAM,
                                        user,
                                        passwordFile(password),
                                        false,
                                        TlsConfig.OFF));
        try (Node node = Node.start(config)) {
            node.awaitStopped();
            assertThat(node.exitCode()).isEqualTo(2);
            assertThat(node.failure()).contains(why);
        }
    }

    @Test
    @Tag("nightly")
    void aPasswordFileWorksAtEachStepOfARotation() throws Exception {
        Node node = start(passwordFile("secret"));
        Path file = Files.writeString(directory.resolve("rotated"), "secret\nrenewed\n");
        String url = "jdbc:nextval://" + node.clientAddress() + "?user=boss&passwordFile=" + file;
        try (Connection open = DriverManager.getConnection(url)) {
            execute(open, "ALTER USER boss PASSWORD 'renewed'");
            execute(open, "CREATE SEQUENCE orders");

            // Other settings get a client of their own, which logs in.
            DriverManager.getConnection(url + "&connectTimeout=20000").close();
            Files.writeString(file, "renewed\n");
            try (StatusPoller status = new StatusPoller(Target.of(url, null, null))) {
                assertThat(status.poll(false).toString()).contains("n1");
            }
        }
    }

    @Test
    void loginsFollowCreateAlterAndDropUser() throws Exception {
        Node node = start(passwordFile("secret"));
        try (Connection boss = connect(node, "boss", "secret")) {
            execute(boss, "CREATE USER anna PASSWORD 'first'");
            assertThat(login(node, "anna", "first")).isInstanceOf(Welcome.class);
            execute(boss, "ALTER USER anna PASSWORD 'second'");
            assertRefused(node, "anna", "first");
            assertThat(login(node, "anna", "second")).isInstanceOf(Welcome.class);
            execute(boss, "CREATE SEQUENCE audited");
            execute(boss, "DROP USER anna");
            assertRefused(node, "anna", "second");
        }
        assertThat(audit.with("event=DDL")).anyMatch(line -> line.contains("audited"));
        assertThat(audit.with("event=USER").toString()).contains("anna").doesNotContain("second");
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(audit.with("event=LOGIN user=\"anna\""))
                                        .anyMatch(line -> line.endsWith("outcome=\"ok\""))
                                        .anyMatch(line -> line.endsWith(WRONG_PASSWORD))
                                        .anyMatch(line -> line.contains("no such user")));
        assertThat(audit.with("event=START")).isNotEmpty();
    }

    /** The driver rejects an iteration count above its own limit. */
    @Test
    @Alone // the hashing must end within the server's ten seconds for a handshake
    void acceptsAVerifierWithTheMaximumIterations() throws Exception {
        Node node = start(passwordFile("secret"));
        int most = ServerLimits.SCRAM_ITERATIONS_MAX.asInt();
        try (Connection boss = connect(node, "boss", "secret")) {
            String verifier = ScramTalk.verifier("imported", most);
            execute(boss, "CREATE USER slow PASSWORD '" + verifier + "'");
        }
        // On a busy machine, this much hashing outlasts the default time for an attempt.
        String patient =
                "jdbc:nextval://"
                        + node.clientAddress()
                        + "/public?connectTimeout=60000&loginTimeout=300";
        try (Connection slow = DriverManager.getConnection(patient, "slow", "imported")) {
            assertThat(slow.getMetaData().getUserName()).isEqualTo("slow");
        }
    }

    @Test
    void writesALineForEachGrantAndForOneThatIsRefused() throws Exception {
        Node node = start(passwordFile("secret"));
        try (Connection boss = connect(node, "boss", "secret")) {
            execute(boss, "CREATE USER anna PASSWORD 'first'");
            execute(boss, "CREATE SEQUENCE granted");
            execute(boss, "GRANT USAGE ON SEQUENCE granted TO anna");
            execute(boss, "REVOKE USAGE ON SEQUENCE granted FROM anna");
        }
        try (Connection anna = connect(node, "anna", "first")) {
            assertThatThrownBy(() -> execute(anna, "GRANT UPDATE ON SEQUENCE granted TO anna"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(e.getSQLState()).isEqualTo("42501"));
        }
        await().atMost(LIMIT).until(() -> audit.with("event=GRANT").size() >= 3);
        assertThat(audit.with("event=GRANT"))
                .satisfiesExactly(
                        line -> assertGrant(line, "boss", "GRANT USAGE", "TO", "ok"),
                        line -> assertGrant(line, "boss", "REVOKE USAGE", "FROM", "ok"),
                        line -> assertGrant(line, "anna", "GRANT UPDATE", "TO", "42501"));
    }

    /** One registration must not allow a client to guess another. */
    @Test
    void guessingAdjacentSessionNumbersDoesNotAffectAnotherClient() throws Exception {
        Node node = start(passwordFile("secret"));
        try (Connection boss = connect(node, "boss", "secret")) {
            execute(boss, "CREATE USER eve PASSWORD 'guess'");
        }
        NodeAddress address = new NodeAddress("n1", directory, node.clientAddress().port(), 0, 0);
        try (WireClient boss = WireClient.raw(address, LIMIT);
                WireClient eve = WireClient.raw(address, LIMIT)) {
            assertThat(boss.login("boss", "secret")).isInstanceOf(Welcome.class);
            assertThat(eve.login("eve", "guess")).isInstanceOf(Welcome.class);
            long first = register(boss);
            long hers = register(eve);
            for (long other = Math.max(1, hers - 20); other < hers; other++) {
                eve.request(command(new Ticket(other, 1, 1), "DROP SCHEMA IF EXISTS nowhere"));
                eve.request(command(new Ticket(other, 2, Long.MAX_VALUE), "CREATE SCHEMA mine"));
            }
            assertThat(boss.request(command(new Ticket(first, 1, 1), "CREATE SCHEMA app")))
                    .isInstanceOf(Result.class);
            assertThat(boss.request(command(new Ticket(first, 2, 2), "CREATE SCHEMA app")))
                    .isInstanceOfSatisfying(
                            Failure.class,
                            failure -> assertThat(failure.sqlState()).isEqualTo("42P06"));
        }
    }

    @Test
    void registersNoClientForAUserThatWasDropped() throws Exception {
        Node node = start(passwordFile("secret"));
        NodeAddress address = new NodeAddress("n1", directory, node.clientAddress().port(), 0, 0);
        try (Connection boss = connect(node, "boss", "secret");
                WireClient eve = WireClient.raw(address, LIMIT)) {
            execute(boss, "CREATE USER eve PASSWORD 'guess'");
            assertThat(eve.login("eve", "guess")).isInstanceOf(Welcome.class);
            execute(boss, "DROP USER eve");
            assertThat(eve.request(new Register(0, UUID.randomUUID())))
                    .isInstanceOfSatisfying(
                            Failure.class,
                            failure -> assertThat(failure.sqlState()).isEqualTo("28000"));
        }
    }

    private static long register(WireClient client) throws IOException {
        Frame answer = client.request(new Register(0, UUID.randomUUID()));
        assertThat(answer).isInstanceOf(Registered.class);
        return ((Registered) answer).registration();
    }

    private static Frame command(Ticket ticket, String sql) {
        return new Execute(0, ticket, "public", sql, List.of());
    }

    private static void assertGrant(
            String line, String user, String what, String way, String outcome) {
        String object = what + " ON SEQUENCE public.granted " + way + " anna";
        assertThat(line)
                .startsWith("event=GRANT user=\"" + user + "\" address=\"127.0.0.1:")
                .endsWith("\" object=\"" + object + "\" outcome=\"" + outcome + "\"");
    }
}

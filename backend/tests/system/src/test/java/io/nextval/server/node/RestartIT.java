package io.nextval.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.Sql;
import io.nextval.testkit.WireClient;
import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Welcome;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Logins on every port while the nodes of a cluster restart or lose their quorum. */
@Timeout(240)
@Tag("thorough")
final class RestartIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final Path PSQL = Path.of("/usr/bin/psql");
    private static final String BOSS = "/?user=boss&password=secret";

    @TempDir private Path directory = Path.of("");

    @Test
    void aStaleCopyOfTheUsersDecidesNoLoginWrongly() throws Exception {
        try (ThreeNodes nodes = start()) {
            Sql.execute(nodes.url(3) + BOSS, "CREATE USER anna PASSWORD 'old'");
            Sql.execute(nodes.url(3) + BOSS, "CREATE USER dropped PASSWORD 'gone'");
            assertThat(login(nodes.node(3), "dropped", "gone")).isInstanceOf(Welcome.class);
            nodes.node(3).close();
            Sql.execute(nodes.url(1) + BOSS, "ALTER USER anna PASSWORD 'new'");
            Sql.execute(nodes.url(1) + BOSS, "DROP USER dropped");
            assertThat(login(nodes.node(1), "anna", "new")).isInstanceOf(Welcome.class);
            nodes.node(2).close();

            // n1 was up to date, but cannot know what has changed since it lost its quorum.
            assertUndecided(nodes.node(1), "created_since", "any");
            assertThat(login(nodes.node(1), "anna", "new")).isInstanceOf(Welcome.class);
            nodes.node(1).close();

            Node behind = nodes.restart(3);
            assertUndecided(behind, "anna", "new");
            assertUndecided(behind, "anna", "old");
            assertUndecided(behind, "dropped", "gone");
            assertDriverTriesTheNextAddress(behind);

            nodes.restart(1);
            assertThat(behind.awaitReady(LIMIT)).isTrue();
            assertThat(login(behind, "anna", "new")).isInstanceOf(Welcome.class);
            assertThat(login(behind, "anna", "old"))
                    .isInstanceOfSatisfying(
                            Goodbye.class, e -> assertThat(e.sqlState()).isEqualTo("28P01"));
        }
    }

    /** A healthy node of the same cluster would let {@code behind} catch up. */
    private void assertDriverTriesTheNextAddress(Node behind) throws Exception {
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("other"), ANY, null, ANY, ANY, Map.of());
        try (Node healthy = Node.start(config.with(scram("anna", "new")))) {
            assertThat(healthy.awaitReady(LIMIT)).isTrue();
            String url =
                    "jdbc:nextval://%s,%s/?user=anna&password=new"
                            .formatted(behind.clientAddress(), healthy.clientAddress());
            Sql.execute(url, "CREATE SEQUENCE orders");
            for (Distribution release : Distribution.released().stream().toList()) {
                try (Connection connection = release.driver().connect(url, new Properties());
                        Statement statement = connection.createStatement()) {
                    assertThat(statement.execute("SELECT nextval('orders')")).isTrue();
                }
            }
        }
    }

    @Test
    void aRollingRestartFailsNoCallOfPsqlWithSeveralHosts() throws Exception {
        assumeThat(PSQL).exists();
        try (ThreeNodes nodes = start()) {
            Sql.execute(nodes.url(1) + BOSS, "CREATE SEQUENCE orders");
            Sql.execute(nodes.url(1) + BOSS, "CREATE USER anna SUPERUSER PASSWORD 'new'");
            List<String> outputs = new CopyOnWriteArrayList<>();
            for (int number = 1; number <= 3; number++) {
                String hosts =
                        postgres(nodes.node(number)) + "," + postgres(nodes.node(number % 3 + 1));
                AtomicBoolean restarted = new AtomicBoolean();
                int before = outputs.size();
                CompletableFuture<Void> caller =
                        CompletableFuture.runAsync(
                                () -> {
                                    while (!restarted.get()) {
                                        outputs.add(psql(hosts));
                                    }
                                },
                                task -> new Thread(task, "psql").start());
                try {
                    await().atMost(LIMIT).until(() -> outputs.size() > before);
                    assertThat(nodes.restart(number).awaitReady(LIMIT)).isTrue();
                } finally {
                    restarted.set(true);
                    caller.get();
                }
            }
            assertThat(outputs).allMatch(output -> output.matches("\\d+"));
            assertThat(String.join(" ", outputs))
                    .isEqualTo(
                            IntStream.rangeClosed(1, outputs.size())
                                    .mapToObj(Integer::toString)
                                    .collect(Collectors.joining(" ")));
        }
    }

    private static String psql(String hosts) {
        try {
            Process psql =
                    new ProcessBuilder(
                                    PSQL.toString(),
                                    "-XAtqc",
                                    "SELECT nextval('orders')",
                                    "postgresql://anna:new@" + hosts + "/nextval")
                            .redirectErrorStream(true)
                            .start();
            return new String(psql.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ThreeNodes start() throws Exception {
        SecurityConfig security = scram("boss", "secret");
        return new ThreeNodes(
                directory,
                config ->
                        config.with(security).withPostgres(ANY.withPort(FreePorts.next(1).get(0))));
    }

    private SecurityConfig scram(String superuser, String password) throws IOException {
        Path file = Files.writeString(directory.resolve(superuser), password);
        return new SecurityConfig(Auth.SCRAM, superuser, file, false, TlsConfig.OFF);
    }

    private static HostPort postgres(Node node) {
        return Objects.requireNonNull(node.postgresAddress());
    }

    private void assertUndecided(Node node, String user, String password) throws IOException {
        assertThat(login(node, user, password))
                .as("%s with password %s", user, password)
                .isInstanceOfSatisfying(
                        Goodbye.class, e -> assertThat(e.sqlState()).isEqualTo("57P03"));
        String url = "jdbc:postgresql://" + postgres(node) + "/nextval";
        assertThatThrownBy(() -> DriverManager.getConnection(url, user, password).close())
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57P03"));
        assertThat(httpStatus(node, user, password)).isEqualTo(503);
    }

    private Frame login(Node node, String user, String password) throws IOException {
        NodeAddress address = new NodeAddress("n", directory, node.clientAddress().port(), 0, 0);
        try (WireClient client = WireClient.raw(address, LIMIT)) {
            return client.login(user, password);
        }
    }

    private static int httpStatus(Node node, String user, String password) throws IOException {
        URI page = URI.create("http://" + node.httpAddress() + "/metrics");
        HttpURLConnection http = (HttpURLConnection) page.toURL().openConnection();
        byte[] credentials = (user + ':' + password).getBytes(StandardCharsets.UTF_8);
        http.setRequestProperty(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        try {
            return http.getResponseCode();
        } finally {
            http.disconnect();
        }
    }
}

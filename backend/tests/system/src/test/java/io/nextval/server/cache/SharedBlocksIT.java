package io.nextval.server.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.PortForwarder;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The connections of one JVM share the blocks of a sequence with CACHE, regardless of their users,
 * node lists, timeouts and server verification. Each user's privileges still apply.
 */
@Timeout(240)
@Tag("thorough")
class SharedBlocksIT {
    private static final String PASSWORD = "top-secret";
    private static final String NEXT = "SELECT NEXTVAL('orders')";

    @RegisterExtension final Clusters clusters = new Clusters();

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private String owner = "";

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.removeLast().close();
        }
    }

    private TestCluster start(String validity, String... more) throws IOException, SQLException {
        Path password = clusters.newDirectory().resolve("password");
        Files.writeString(password, PASSWORD + "\n");
        List<String> options = new ArrayList<>(List.of(more));
        options.add("--block_validity=" + validity);
        options.add("--auth=scram");
        options.add("--superuser_password_file=" + password);
        TestCluster cluster = clusters.prepare(3, options.toArray(String[]::new));
        cluster.nodes().forEach(NodeProcess::start);
        owner = cluster.url() + "?user=nextval&password=" + PASSWORD;
        await("a first login")
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                Sql.execute(
                                        owner, "CREATE SEQUENCE IF NOT EXISTS orders CACHE 1000"));
        for (String user : List.of("ann", "bob")) {
            Sql.execute(owner, "CREATE USER " + user + " PASSWORD '" + PASSWORD + "'");
            Sql.execute(owner, "GRANT USAGE ON SEQUENCE orders TO " + user);
        }
        return cluster;
    }

    /** Ann knows one node, and Bob the two others. */
    private static Connection ann(TestCluster cluster) throws SQLException {
        return connect(cluster.url(cluster.nodes().subList(0, 1)), "ann&answerTimeout=3000");
    }

    private static Connection bob(TestCluster cluster) throws SQLException {
        return connect(cluster.url(cluster.nodes().subList(1, 3)), "bob&connectTimeout=9000");
    }

    private static Connection connect(String url, String user) throws SQLException {
        return DriverManager.getConnection(url + "?password=" + PASSWORD + "&user=" + user);
    }

    private static long next(PreparedStatement statement) throws SQLException {
        try (ResultSet result = statement.executeQuery()) {
            assertThat(result.next()).isTrue();
            return result.getLong(1);
        }
    }

    @Test
    void connectionsWithOtherUsersHostsAndTimeoutsGetTheValuesOfOneSet() throws Exception {
        TestCluster cluster = start("60000");
        try (Connection first = ann(cluster);
                Connection second = bob(cluster);
                PreparedStatement annsNext = first.prepareStatement(NEXT);
                PreparedStatement bobsNext = second.prepareStatement(NEXT)) {
            for (int i = 1; i <= 5_000; i += 2) {
                assertThat(next(annsNext)).isEqualTo(i);
                assertThat(next(bobsNext)).isEqualTo(i + 1);
            }
        }
    }

    /** The nodes advertise an unreachable address, so each client uses its own route. */
    @Test
    void connectionsWithOtherTlsAndTranslatedAddressesShareBlocks() throws Exception {
        Path directory = clusters.newDirectory();
        TestAuthority authority = new TestAuthority(directory, "ca");
        Issued own = authority.issue("node", "DNS:localhost,IP:127.0.0.1");
        TestCluster cluster =
                start(
                        "60000",
                        "--tls=optional",
                        "--tls_cert=" + own.cert(),
                        "--tls_key=" + own.key(),
                        "--advertise=nextval.invalid");
        String root = "&tlsRootCert=" + authority.cert();
        Path copy = Files.copy(authority.cert(), directory.resolve("copy.pem"));
        String translated = translated(cluster);
        List<PreparedStatement> all =
                List.of(
                        prepare(cluster.url(), "ann&tls=disable"),
                        prepare(cluster.url(), "ann&tls=require"),
                        prepare(cluster.url(), "ann&tls=verify-full" + root),
                        prepare(cluster.url(), "bob&tls=verify-full&tlsRootCert=" + copy),
                        prepare(cluster.url(), "bob&tls=require&channelBinding=require"),
                        prepare(translated, "bob&tls=disable"),
                        prepare(translated, "ann&tls=require"),
                        prepare(translated, "ann&tls=verify-full" + root));
        long last = 0;
        for (int i = 0; i < 2_000; i++) {
            for (PreparedStatement statement : all) {
                long value = next(statement);
                assertThat(value).isGreaterThan(last);
                last = value;
            }
        }
        assertThat(last).as("16,000 values, and few that were thrown away").isLessThan(40_000);
    }

    /** The cluster's URL with translated ports. */
    private String translated(TestCluster cluster) throws IOException {
        List<String> hosts = new ArrayList<>();
        for (NodeProcess node : cluster.nodes()) {
            PortForwarder forwarder = new PortForwarder(node.address().clientPort());
            open.add(forwarder);
            hosts.add("localhost:" + forwarder.port());
        }
        return "jdbc:nextval://" + String.join(",", hosts) + "/public";
    }

    private PreparedStatement prepare(String url, String user) throws SQLException {
        Connection connection = connect(url, user);
        open.add(connection);
        return connection.prepareStatement(NEXT);
    }

    @Test
    void aRevokeTakesEffectWhileAnotherUserOfTheJvmKeepsDrawing() throws Exception {
        TestCluster cluster = start("2000");
        try (Connection first = ann(cluster);
                Connection second = bob(cluster);
                PreparedStatement annsNext = first.prepareStatement(NEXT);
                PreparedStatement bobsNext = second.prepareStatement(NEXT)) {
            next(annsNext);
            next(annsNext);
            assertThat(next(bobsNext)).isLessThan(next(bobsNext));
            Sql.execute(owner, "REVOKE USAGE ON SEQUENCE orders FROM bob");
            long value = next(annsNext);
            assertThatThrownBy(() -> next(bobsNext))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(e.getSQLState()).isEqualTo("42501"));
            assertThat(next(annsNext)).isGreaterThan(value);
        }
    }
}

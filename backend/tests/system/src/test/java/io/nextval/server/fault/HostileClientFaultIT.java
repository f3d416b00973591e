package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Alone;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.HostileClients;
import io.nextval.testkit.Hostility;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.WireClient;
import io.nextval.wire.Authenticate;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Hello;
import io.nextval.wire.Ping;
import io.nextval.wire.Result;
import io.nextval.wire.Welcome;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Hostile clients connect to a server process. Normal clients can log in and draw throughout,
 * hostile ones get the documented errors, and the server recovers afterwards.
 */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
class HostileClientFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String USER = "nextval";
    private static final String PASSWORD = "top-secret";
    private static final long GROWTH_KIB_MAX = 200_000;

    @RegisterExtension final Clusters clusters = new Clusters();

    /** Log lines per second and network: ten, and one that counts the suppressed lines. */
    private static final long REFUSED_LOGINS_MAX = 11;

    private long last;

    private TestCluster start() throws IOException {
        Path password = clusters.newDirectory().resolve("password");
        Files.writeString(password, PASSWORD + "\n");
        TestCluster cluster =
                clusters.prepare(
                        1,
                        Clusters.BUSY_NODES,
                        "--auth=scram",
                        "--superuser_password_file=" + password);
        cluster.nodes().get(0).start();
        return cluster;
    }

    /** Waits until a login succeeds, and returns its URL. */
    private static String firstLogin(TestCluster cluster) {
        String url = cluster.url() + "?user=" + USER + "&password=" + PASSWORD;
        await("a first login")
                .atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> Sql.execute(url, "CREATE SEQUENCE IF NOT EXISTS orders"));
        return url;
    }

    /** A new connection gives the flooded node only the driver's few seconds to answer. */
    @Test
    @Alone
    void hostileClientsAreRejectedAndNormalOnesServed() throws Exception {
        TestCluster cluster = start();
        NodeProcess node = cluster.nodes().get(0);
        String url = firstLogin(cluster);
        assertNormalOnesAreServed(node, url);
        long sockets = sockets(node);
        long memory = residentKib(node);
        long lines = linesOfOthersThanLogins(node);
        long refused = refusedLogins(node);
        long begin = System.nanoTime();

        try (HostileClients hostile = new HostileClients(List.of(node.address()), USER, PASSWORD)) {
            hostile.begin(Hostility.OVERSIZED_FRAMES);
            assertThat(until(hostile, "Goodbye 08P01", 50, node, url)).hasSize(1);
            hostile.begin(Hostility.GARBAGE);
            assertThat(until(hostile, "Goodbye 08P01", 50, node, url)).hasSize(1);
            hostile.begin(Hostility.TRUNCATED_FRAMES);
            assertThat(until(hostile, "hung up", 100, node, url)).hasSize(1);
            hostile.begin(Hostility.WRONG_PASSWORDS);
            assertThat(until(hostile, "Goodbye 28P01", 40, node, url)).hasSize(1);
            hostile.begin(Hostility.CONNECTS, 2_000);
            assertThat(until(hostile, "connected", 4_000, node, url)).containsKey("Goodbye 53300");
            hostile.begin(Hostility.UNREAD_REPLIES);
            hostile.begin(Hostility.SLOW_DRIP_AFTER_LOGIN);
            hostile.begin(Hostility.SLOW_DRIP);
            hostile.begin(Hostility.HALF_OPEN);
            until(hostile, "Goodbye 08P01", 20, node, url);
        }

        await("connections of hostile clients are closed")
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(sockets(node)).isLessThanOrEqualTo(sockets));
        assertThat(residentKib(node) - memory).as("KiB grown").isLessThan(GROWTH_KIB_MAX);
        assertThat(linesOfOthersThanLogins(node) - lines).as("lines logged").isLessThan(10);
        assertFewLinesOfRefusedLogins(node, refused, begin);
        assertNormalOnesAreServed(node, url);
    }

    /** Ten connections, each within its limit, and together more than the node's memory. */
    @Test
    void unreadRepliesDoNotCrashTheNode() throws Exception {
        TestCluster cluster = start();
        NodeProcess node = cluster.nodes().get(0);
        String url = firstLogin(cluster);
        String sql = "SELECT repeat('x', 1000000) FROM pg_type a, pg_type b LIMIT 11";
        Frame large = new Execute(-1, null, "public", sql, List.of());
        List<WireClient> deaf = new ArrayList<>();
        try {
            for (int i = 0; i < 10; i++) {
                WireClient client = WireClient.raw(node.address(), LIMIT);
                deaf.add(client);
                assertThat(client.login(USER, PASSWORD)).isInstanceOf(Welcome.class);
                assertThat(client.request(large)).isInstanceOf(Result.class);
                for (int k = 0; k < 5; k++) {
                    client.send(large);
                }
            }
            await("the first of them is closed")
                    .atMost(LIMIT)
                    .until(
                            () -> {
                                assertNormalOnesAreServed(node, url);
                                return node.errors().contains("unread replies use too much memory");
                            });
        } finally {
            deaf.forEach(WireClient::close);
        }
        assertNormalOnesAreServed(node, url);
        assertThat(node.errors()).doesNotContain("OutOfMemoryError");
    }

    /** The names consist of control characters, each of which takes six characters in the log. */
    @Test
    void unauthenticatedClientsDoNotFillTheLog() throws Exception {
        TestCluster cluster = start();
        NodeProcess node = cluster.nodes().get(0);
        String url = firstLogin(cluster);
        String name = "\u0001".repeat(490);
        Hello hello = new Hello(7, 7, "", Map.of("user", name, "applicationName", name));
        int before = node.errors().length();
        long refused = refusedLogins(node);
        long begin = System.nanoTime();
        for (int i = 0; i < 1_000; i++) {
            try (WireClient stranger = WireClient.raw(node.address(), LIMIT)) {
                assertThat(stranger.request(hello)).isInstanceOf(Authenticate.class);
                assertThat(stranger.request(new Ping())).isInstanceOf(Goodbye.class);
            }
        }
        await().atMost(LIMIT).until(() -> node.errors().contains(" more in this second"));
        assertFewLinesOfRefusedLogins(node, refused, begin);
        assertThat(node.errors().length() - before).isLessThan(1_500 * (int) refusedLogins(node));
        assertNormalOnesAreServed(node, url);
    }

    /**
     * Runs until the hostile clients have seen a response this many times, and returns all counts.
     */
    private Map<String, Integer> until(
            HostileClients hostile, String what, int times, NodeProcess node, String url) {
        await(times + " times " + what)
                .atMost(LIMIT)
                .until(
                        () -> {
                            assertNormalOnesAreServed(node, url);
                            return hostile.seen().getOrDefault(what, 0) >= times;
                        });
        return hostile.end();
    }

    /** Checks both the open connection and a new login. */
    private void assertNormalOnesAreServed(NodeProcess node, String url)
            throws SQLException, IOException {
        long next = Sql.next(url, "orders");
        assertThat(next).isEqualTo(last + 1);
        last = next;
        try (WireClient newcomer = WireClient.raw(node.address(), LIMIT)) {
            assertThat(newcomer.login(USER, PASSWORD)).isInstanceOf(Welcome.class);
        }
    }

    private static long sockets(NodeProcess node) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(node.pid()), "fd"))) {
            return files.filter(HostileClientFaultIT::isSocket).count();
        }
    }

    private static boolean isSocket(Path file) {
        try {
            return Files.readSymbolicLink(file).toString().startsWith("socket:");
        } catch (IOException e) {
            // It was closed meanwhile.
            return false;
        }
    }

    private static long residentKib(NodeProcess node) throws IOException {
        Path status = Path.of("/proc", Long.toString(node.pid()), "status");
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static void assertFewLinesOfRefusedLogins(
            NodeProcess node, long before, long beginNanos) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNanos);
        assertThat(refusedLogins(node) - before)
                .isPositive()
                .isLessThan((seconds + 2) * REFUSED_LOGINS_MAX);
    }

    private static long refusedLogins(NodeProcess node) {
        return node.log()
                .lines()
                .filter(line -> line.contains("event=LOGIN"))
                .filter(line -> !line.endsWith("outcome=\"ok\""))
                .count();
    }

    private static long linesOfOthersThanLogins(NodeProcess node) {
        return node.log().lines().filter(line -> !line.contains("event=LOGIN")).count();
    }
}

package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Link;
import io.nextval.testkit.Network;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The URLs of docs/develop/postgres.md lead libpq and pgjdbc past a first host that cannot serve.
 */
@Timeout(400)
@Tag("thorough")
@Tag("nightly")
class StandbyFaultIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path PSQL = Path.of("/usr/bin/psql");
    private static final String DRAW = "SELECT nextval('orders')";

    @RegisterExtension final Clusters clusters = new Clusters();

    private List<NodeProcess> nodes = List.of();
    private long drawn;

    @Test
    void clientsThatAskForAPrimaryPassACutOffAndAFrozenHost() throws Exception {
        assumeThat(PSQL).exists();
        Path directory = clusters.newDirectory();
        List<NodeAddress> addresses =
                Stream.of("n1", "n2", "n3")
                        .map(id -> Network.named(NodeAddress.create(id, directory)))
                        .toList();
        try (Network network = new Network(addresses, directory)) {
            TestCluster cluster = clusters.prepare(addresses, directory, "--postgres=127.0.0.1:0");
            nodes = cluster.nodes();
            nodes.forEach(network::attach);
            cluster.restartAll();
            Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
            Sql.execute(cluster.url(), "CREATE USER anna SUPERUSER");
            NodeProcess first = nodes.get(0);
            try (Connection before =
                    await().atMost(LIMIT).ignoreExceptions().until(this::toFirst, c -> true)) {
                assertRole(before, false);
                assertThat(drawWithPsql()).isEqualTo(port(first));

                links(network, Link.Direction::block);
                awaitRole(before, true);
                assertThat(drawWithPsql()).isNotEqualTo(port(first));
                drawWithPgjdbc();

                try (Connection during = toFirst()) {
                    assertRole(during, true);
                    links(network, Link.Direction::unblock);
                    awaitRole(during, false);
                    draw(during);
                }
                draw(before);
            }

            first.pause();
            assertThat(drawWithPsql()).isNotEqualTo(port(first));
            drawWithPgjdbc();
        }
    }

    /** Applies the action to all Raft traffic of the first node. */
    private void links(Network network, Consumer<Link.Direction> action) {
        NodeProcess first = nodes.get(0);
        for (NodeProcess other : nodes.subList(1, nodes.size())) {
            for (Link link : List.of(network.link(first, other), network.link(other, first))) {
                action.accept(link.requests());
                action.accept(link.replies());
            }
        }
    }

    private static void awaitRole(Connection session, boolean standby) {
        await().atMost(LIMIT).untilAsserted(() -> assertRole(session, standby));
    }

    /** Asks in each way that clients use. */
    private static void assertRole(Connection session, boolean standby) throws SQLException {
        String flag = standby ? "on" : "off";
        assertThat(value(session, "SHOW transaction_read_only")).isEqualTo(flag);
        assertThat(value(session, "select pg_catalog.pg_is_in_recovery()"))
                .isEqualTo(standby ? "t" : "f");
        assertThat(session.unwrap(PGConnection.class).getParameterStatuses())
                .containsEntry("in_hot_standby", flag)
                .containsEntry("default_transaction_read_only", "off");
    }

    /** Returns the port that psql has chosen. */
    private String drawWithPsql() throws Exception {
        Path output = clusters.newDirectory().resolve("output");
        String url = documentedUrl("postgresql");
        Process psql =
                new ProcessBuilder(
                                PSQL.toString(),
                                "-XAt",
                                "-U",
                                "anna",
                                "-c",
                                "\\echo :PORT",
                                "-c",
                                DRAW,
                                url)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(psql.waitFor(Timeouts.seconds(30), TimeUnit.SECONDS)).isTrue();
        } finally {
            psql.destroyForcibly();
        }
        List<String> lines = Files.readAllLines(output);
        assertThat(lines).hasSize(2).endsWith(Long.toString(++drawn));
        return lines.get(0);
    }

    /** Tries the first host, whatever the driver remembers of it. */
    private void drawWithPgjdbc() throws IOException, SQLException {
        String url = documentedUrl("jdbc:postgresql") + "&hostRecheckSeconds=0";
        try (Connection session = DriverManager.getConnection(url, "anna", "")) {
            assertRole(session, false);
            draw(session);
        }
    }

    private void draw(Connection session) throws SQLException {
        assertThat(value(session, DRAW)).isEqualTo(Long.toString(++drawn));
    }

    private Connection toFirst() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port(nodes.get(0)) + "/nextval", "anna", "");
    }

    private String documentedUrl(String scheme) throws IOException {
        String url =
                Files.readAllLines(SourceTree.DOCS.resolve("develop/postgres.md")).stream()
                        .filter(line -> line.startsWith(scheme + "://"))
                        .findFirst()
                        .orElseThrow();
        for (NodeProcess node : nodes) {
            url = url.replace(node.id() + ":5432", "127.0.0.1:" + port(node));
        }
        return url;
    }

    private static String value(Connection session, String sql) throws SQLException {
        try (Statement statement = session.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }

    private static String port(NodeProcess node) {
        return PostgresFaultIT.port(node);
    }
}

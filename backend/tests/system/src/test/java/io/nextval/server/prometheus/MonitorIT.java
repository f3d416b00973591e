package io.nextval.server.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A member of pg_monitor sees all statistics, but no idempotency keys. */
@Timeout(180)
@Tag("thorough")
final class MonitorIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final String KEY = "secret order";
    private static final String FIGURE = "nextval_sequence_used_ratio{";
    private static final String MEMBERS =
            "SELECT u.rolname FROM pg_auth_members m JOIN pg_roles u ON u.oid = m.member"
                    + " JOIN pg_roles r ON r.oid = m.roleid WHERE r.rolname = 'pg_monitor'";

    @TempDir Path directory;
    private final HttpClient http = HttpClient.newHttpClient();

    /** With auth=trust a client acts as the user that it names. */
    private Node start(String name) throws InterruptedException {
        Node node =
                Node.start(
                        new NodeConfig(
                                "n1", directory.resolve(name), ANY, null, ANY, ANY, Map.of()));
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
        return node;
    }

    private static String url(Node node, String user) {
        return "jdbc:nextval://" + node.clientAddress() + "/?user=" + user;
    }

    /** Returns the first column of the rows, if there are any. */
    private static List<String> run(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    private static int command(String... arguments) {
        PrintWriter discarded = new PrintWriter(new StringWriter());
        return new Launcher(
                        new Streams(new BufferedReader(new StringReader("")), discarded, discarded))
                .run(arguments);
    }

    private String get(Node node, String path) throws Exception {
        String login =
                Base64.getEncoder().encodeToString("watcher:pw".getBytes(StandardCharsets.UTF_8));
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + node.httpAddress() + path))
                        .header("Authorization", "Basic " + login)
                        .build();
        HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).isEqualTo(200);
        return answer.body();
    }

    @Test
    void seesFiguresButNoKeysAndKeepsTheRoleInSnapshotsAndDumps() throws Exception {
        String dump = directory.resolve("dump.sql").toString();
        try (Node node = start("first");
                Connection boss = DriverManager.getConnection(url(node, "anybody"))) {
            run(boss, "CREATE USER watcher PASSWORD 'first'");
            run(boss, "CREATE USER other");
            run(boss, "CREATE SEQUENCE invoices MAXVALUE 9999 START 4711 WITH ACCOUNTS");
            run(boss, "SELECT number_for('invoices', '" + KEY + "')");
            try (Connection watcher = DriverManager.getConnection(url(node, "watcher"))) {
                assertThatThrownBy(() -> run(watcher, "GRANT pg_monitor TO watcher"))
                        .hasFieldOrPropertyWithValue("SQLState", "42501");
                assertThatThrownBy(() -> run(boss, "GRANT pg_monitor TO watcher, stranger"))
                        .hasFieldOrPropertyWithValue("SQLState", "42704");
                assertThat(run(boss, MEMBERS)).isEmpty();

                run(boss, "GRANT pg_monitor TO watcher, other");
                run(boss, "REVOKE pg_monitor FROM other");
                run(watcher, "ALTER USER watcher PASSWORD 'pw'");
                assertThat(run(boss, "SHOW USERS")).containsExactly("other", "watcher");
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(
                                () -> {
                                    assertThat(get(node, "/metrics"))
                                            .contains(FIGURE)
                                            .doesNotContain(KEY);
                                    assertThat(get(node, "/api/sequences"))
                                            .contains("4711")
                                            .doesNotContain(KEY);
                                });
                assertThat(get(node, "/api/cluster")).doesNotContain(KEY);
                assertThat(run(watcher, "SELECT last_value FROM nextval.sequences"))
                        .containsExactly("4711");

                assertThat(run(boss, "SELECT * FROM nextval.numbers")).hasSize(1);
                assertThat(run(watcher, "SELECT * FROM nextval.numbers")).isEmpty();
                for (String sql :
                        List.of(
                                "SHOW KEYS PART 0",
                                "SHOW COUNTERS OF invoices",
                                "SELECT * FROM nextval.dump_catalog",
                                "SELECT * FROM nextval.dump_sequences",
                                "SELECT number_for('invoices', '" + KEY + "')",
                                "SELECT nextval('invoices')",
                                "GRANT pg_monitor TO other",
                                "REVOKE pg_monitor FROM watcher")) {
                    assertThatThrownBy(() -> run(watcher, sql))
                            .as(sql)
                            .hasFieldOrPropertyWithValue("SQLState", "42501");
                }
            }
            assertThat(command("dump", "-o", dump, url(node, "watcher"))).isEqualTo(1);
            assertThat(command("dump", "--margin=0", "-o", dump, url(node, "anybody"))).isZero();
        }

        // A node writes a snapshot when it stops, and starts from it.
        try (Node node = start("first");
                Connection boss = DriverManager.getConnection(url(node, "anybody"))) {
            assertThat(run(boss, MEMBERS)).containsExactly("watcher");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> get(node, "/metrics").contains(FIGURE));
            run(boss, "REVOKE pg_monitor FROM watcher");
            assertThat(get(node, "/metrics")).doesNotContain(FIGURE);
            assertThat(get(node, "/api/sequences")).doesNotContain("4711");
        }

        try (Node node = start("second");
                Connection boss = DriverManager.getConnection(url(node, "anybody"))) {
            assertThat(command("sql", "-q", "-f", dump, url(node, "anybody"))).isZero();
            assertThat(run(boss, MEMBERS)).containsExactly("watcher");
        }
    }
}

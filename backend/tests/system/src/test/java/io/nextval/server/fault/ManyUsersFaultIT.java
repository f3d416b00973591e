package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** More users than a small heap can serve connect to the PostgreSQL and HTTP ports. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
class ManyUsersFaultIT {
    private static final int USERS = 500;

    @RegisterExtension final Clusters clusters = new Clusters();

    private final int postgresPort = FreePorts.next();

    @Test
    void aUserBeyondTheLimitIsRefusedAndTheOthersAreServed() throws Exception {
        Path password = Files.writeString(clusters.newDirectory().resolve("password"), "secret");
        TestCluster cluster =
                clusters.prepare(
                        1,
                        "-Xmx96m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "--auth=scram",
                        "--superuser_password_file=" + password,
                        "--postgres=127.0.0.1:" + postgresPort);
        NodeProcess node = cluster.nodes().get(0);
        node.start();
        String admin = cluster.url() + "?user=nextval&password=secret";
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> Sql.execute(admin, "CREATE SEQUENCE IF NOT EXISTS s"));
        Sql.execute(admin, "GRANT USAGE ON SEQUENCE s TO PUBLIC");

        List<Connection> held = new ArrayList<>();
        try {
            String refusal = "";
            while (refusal.isEmpty() && held.size() < USERS) {
                String user = "u" + held.size();
                Sql.execute(admin, "CREATE USER " + user + " PASSWORD 'secret'");
                try {
                    held.add(draw(user));
                } catch (SQLException e) {
                    refusal = e.getSQLState() + " " + e.getMessage();
                }
            }
            String refused = "u" + held.size();
            assertThat(refusal).startsWith("53300").contains("larger heap");
            assertThat(held).hasSizeGreaterThan(150);
            assertThat(drawOverHttp(node, refused)).isEqualTo(503);

            draw("u0").close();
            draw("nextval").close();
            assertThat(drawOverHttp(node, "nextval")).isEqualTo(200);
            assertThat(Sql.next(cluster.url() + "?password=secret&user=" + refused, "s"))
                    .isPositive();

            held.remove(0).close();
            await().atMost(Duration.ofSeconds(30)).until(() -> drawOverHttp(node, refused) == 200);
        } finally {
            for (Connection connection : held) {
                connection.close();
            }
        }
    }

    /** Returns an open connection that has drawn a number. */
    private Connection draw(String user) throws SQLException {
        Connection connection =
                DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + postgresPort + "/nextval", user, "secret");
        try (Statement statement = connection.createStatement()) {
            assertThat(statement.execute("SELECT nextval('s')")).isTrue();
        }
        return connection;
    }

    private static int drawOverHttp(NodeProcess node, String user)
            throws IOException, InterruptedException {
        byte[] login = (user + ":secret").getBytes(StandardCharsets.UTF_8);
        URI uri =
                URI.create(
                        "http://127.0.0.1:" + node.address().httpPort() + "/v1/sequences/s/next");
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(uri)
                                .header(
                                        "Authorization",
                                        "Basic " + Base64.getEncoder().encodeToString(login))
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}

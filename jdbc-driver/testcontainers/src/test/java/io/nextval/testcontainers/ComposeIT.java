package io.nextval.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.github.dockerjava.api.model.Container;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.junit.jupiter.Testcontainers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The compose file as it is, with other ports: three nodes, of which one is killed. */
@Testcontainers(disabledWithoutDocker = true)
@NeedsImage
@Timeout(240)
class ComposeIT {
    /** The file of the unpacked archive if .ci/containers names it, otherwise its source. */
    private static final Path FILE =
            Path.of(System.getProperty("nextval.root", "."))
                    .resolve(
                            System.getProperty(
                                    "nextval.compose", "backend/distribution/docker/compose.yaml"));

    /** The first message of a PostgreSQL client, which a server without TLS answers with N. */
    private static final byte[] SSL_REQUEST = {0, 0, 0, 8, 4, (byte) 210, 22, 47};

    @Test
    void keepsDrawingWhenANodeIsKilled() throws Exception {
        List<String> command = Compose.command();
        assumeTrue(!command.isEmpty(), "neither docker compose nor docker-compose is installed");
        try (Compose compose = new Compose(command, FILE, 3)) {
            compose.run("up", "--no-build", "-d");
            awaitHealthy(compose.project(), 3);
            for (int port : compose.ports(Compose.HTTP)) {
                assertThat(answer(port, "GET /health/live HTTP/1.0\r\n\r\n".getBytes(US_ASCII)))
                        .contains(" 200 ");
            }
            for (int port : compose.ports(Compose.POSTGRES)) {
                assertThat(answer(port, SSL_REQUEST)).isEqualTo("N");
            }
            String password =
                    compose.run("exec", "-T", "n1", "cat", "/etc/nextval/password").strip();
            assertThat(compose.run("logs", "--no-color")).doesNotContain(password);
            String url = "jdbc:nextval://" + compose.addresses() + "/public";
            try (Connection connection = DriverManager.getConnection(url, "nextval", password)) {
                Numbers.execute(connection, "CREATE SEQUENCE orders");
                draw(connection, 1, 100);
                compose.run("kill", "n1");
                awaitHealthy(compose.project(), 2);
                draw(connection, 101, 200);
                compose.run("start", "n1");
                awaitHealthy(compose.project(), 3);
                compose.run("kill", "n2");
                draw(connection, 201, 300);
            }
        }
    }

    /** The first bytes that a port sends in reply. */
    private static String answer(int port, byte[] request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(request);
            byte[] reply = new byte[64];
            return new String(reply, 0, Math.max(0, socket.getInputStream().read(reply)), US_ASCII);
        }
    }

    /** Each number once and in order, though a node may be gone. */
    private static void draw(Connection connection, long first, long last) throws Exception {
        for (long expected = first; expected <= last; expected++) {
            assertThat(Numbers.next(connection, "orders")).isEqualTo(expected);
        }
    }

    private static void awaitHealthy(String project, int expected) throws IOException {
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(
                        () ->
                                assertThat(running(project))
                                        .hasSize(expected)
                                        .allSatisfy(
                                                node ->
                                                        assertThat(node.getStatus())
                                                                .contains("(healthy)")));
    }

    private static List<Container> running(String project) {
        return DockerClientFactory.lazyClient()
                .listContainersCmd()
                .withLabelFilter(Map.of("com.docker.compose.project", project))
                .exec();
    }
}

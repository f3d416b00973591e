package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.SecurityConfig;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;

/** The hints for PostgreSQL clients at the wrong port, and for proxies that send a PROXY header. */
@Timeout(120)
final class WrongProtocolIT {
    private static final String VERSION_1 = "PROXY TCP4 127.0.0.1 127.0.0.1 50000 5432\r\n";
    private static final String VERSION_2 = "\r\n\r\n\0\r\nQUIT\n!\21\0\f\177\0\0\1\177\0\0\1PPPP";
    private static final String SSL_REQUEST = "\0\0\0\b\4\322\26\57";
    private static final String STARTUP = "\0\0\0\23\0\3\0\0user\0anna\0\0";
    private static final String HINT = "PROXY protocol";

    private static PostgresNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws InterruptedException {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static int jdbcPort() {
        return URI.create(node.nativeUrl().substring("jdbc:".length())).getPort();
    }

    private static int httpPort() {
        return URI.create(node.httpUrl()).getPort();
    }

    @ParameterizedTest
    @ValueSource(strings = {"prefer", "disable"})
    void tellsAPostgresClientWhichPortItHasReached(String sslMode) {
        String url = "jdbc:postgresql://127.0.0.1:%d/nextval?user=anna&sslmode=%s";
        assertThatThrownBy(() -> DriverManager.getConnection(url.formatted(jdbcPort(), sslMode)))
                .hasMessageContainingAll("JDBC port", "--postgres");
        assertThatThrownBy(() -> DriverManager.getConnection(url.formatted(httpPort(), sslMode)))
                .hasMessageContainingAll("HTTP port", "--postgres");
    }

    @ParameterizedTest
    @ValueSource(strings = {VERSION_1, VERSION_2})
    void refusesAProxyHeaderInTheProtocolOfEachPort(String header) throws IOException {
        assertThat(answer(jdbcPort(), header)).startsWith("\0\0").contains(HINT);
        assertThat(answer(httpPort(), header + "GET / HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ")
                .contains(HINT);
        assertThat(answer(node.port(), header + STARTUP)).startsWith("E").contains(HINT);
        // libpq shows no error that answers its request for TLS.
        assertThat(answer(node.port(), header + SSL_REQUEST + STARTUP))
                .startsWith("NE")
                .contains(HINT);
    }

    @Test
    void servesARequestThatOnlyBeginsLikeAProxyHeader() throws IOException {
        assertThat(answer(httpPort(), "\r\n\r\nGET /health/live HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.1 200 ");
    }

    /** Sends each byte in a packet of its own, and reads until the connection closes. */
    private static String answer(int port, String bytes) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setTcpNoDelay(true);
            for (byte each : bytes.getBytes(StandardCharsets.ISO_8859_1)) {
                socket.getOutputStream().write(each);
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}

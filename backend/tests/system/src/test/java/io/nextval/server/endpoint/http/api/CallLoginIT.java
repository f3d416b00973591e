package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Authentication of API calls over TLS, with curl as the client. */
@Tag("thorough")
@Timeout(180)
final class CallLoginIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    @TempDir Path directory;
    private TestAuthority authority;

    private Node start(Auth auth, String http) throws Exception {
        authority = new TestAuthority(directory, "ca");
        Issued own = authority.issue("node", "DNS:localhost,IP:127.0.0.1");
        TlsConfig tls =
                new TlsConfig(TlsConfig.Mode.REQUIRE, own.cert(), own.key(), authority.cert());
        Path password = Files.writeString(directory.resolve("password"), "sesame\n");
        Node node =
                Node.start(
                        new NodeConfig(
                                        "n1",
                                        directory.resolve("n1"),
                                        ANY,
                                        null,
                                        ANY,
                                        new HostPort(http, 0),
                                        Map.of())
                                .with(new SecurityConfig(auth, "boss", password, false, tls)));
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
        return node;
    }

    /** Returns the body, followed by the status code. */
    private String curl(Node node, String scheme, String method, String path, String... more) {
        List<String> command = new ArrayList<>(List.of("curl", "-sS", "--max-time", "60"));
        command.addAll(List.of("--cacert", authority.cert().toString(), "-w", "%{http_code}"));
        command.addAll(List.of("-X", method, "-H", "Accept: text/plain"));
        command.addAll(List.of(more));
        command.add(scheme + "://127.0.0.1:" + node.httpAddress().port() + "/v1/sequences" + path);
        return TestAuthority.run(command);
    }

    @Test
    void remoteClientsNeedTlsAndAPassword() throws Exception {
        try (Node node = start(Auth.SCRAM, "0.0.0.0")) {
            assertThat(curl(node, "https", "PUT", "/s", "-u", "boss:sesame")).endsWith("201");
            assertThat(curl(node, "https", "POST", "/s/next", "-u", "boss:sesame"))
                    .isEqualTo("1\n200");
            assertThat(curl(node, "https", "POST", "/s/next", "-u", "boss:wrong")).endsWith("401");
            assertThat(curl(node, "https", "POST", "/s/next")).endsWith("401");
            assertThat(curl(node, "http", "POST", "/s/next", "-u", "boss:sesame"))
                    .contains("only health checks are served without TLS")
                    .endsWith("403");
        }
    }

    @Test
    void aCertificateIsRequiredOnLoopbackToo() throws Exception {
        try (Node node = start(Auth.CERT, "127.0.0.1")) {
            Issued boss = authority.issue("boss", "");
            String[] known = {"--cert", boss.cert().toString(), "--key", boss.key().toString()};
            assertThat(curl(node, "https", "PUT", "/s", known)).endsWith("201");
            assertThat(curl(node, "https", "POST", "/s/next", known)).isEqualTo("1\n200");
            assertThat(curl(node, "https", "POST", "/s/next"))
                    .contains("requires a client certificate")
                    .endsWith("403");
            assertThat(curl(node, "http", "POST", "/s/next")).endsWith("403");
        }
    }

    @Test
    void aCertificateDoesNotExcuseAWrongPasswordForMetrics() throws Exception {
        try (Node node = start(Auth.CERT, "0.0.0.0")) {
            Issued boss = authority.issue("boss", "");
            String url =
                    "jdbc:nextval://"
                            + node.clientAddress()
                            + "/?tlsRootCert="
                            + authority.cert()
                            + "&tlsCert="
                            + boss.cert()
                            + "&tlsKey="
                            + boss.key();
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                statement.execute("ALTER USER boss PASSWORD 'sesame'");
            }
            String cert = "-E" + boss.cert();
            String key = boss.key().toString();
            String metrics = "/../../metrics"; // curl resolves the dots
            assertThat(curl(node, "https", "GET", metrics, cert, "--key", key)).endsWith("200");
            assertThat(curl(node, "https", "GET", metrics, cert, "--key", key, "-u", "boss:wrong"))
                    .endsWith("401");
            assertThat(curl(node, "https", "GET", metrics, "-u", "boss:sesame")).endsWith("403");
        }
    }
}

package io.nextval.server.endpoint.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.server.config.Auth;
import io.nextval.server.config.ConfigLoader;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.Setting;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.fixtures.AuditLines;
import io.nextval.server.node.Node;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Access control on the HTTP port, on loopback and when other machines can reach it. */
@Timeout(180)
final class HttpLoginIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    @TempDir Path directory;
    private final AuditLines audit = new AuditLines();
    private @Nullable Node running;
    private HttpClient client = HttpClient.newHttpClient();
    private TlsConfig tls = TlsConfig.OFF;

    @BeforeEach
    void makeCertificate() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        Issued own = authority.issue("node", "DNS:localhost,IP:127.0.0.1");
        tls = new TlsConfig(TlsConfig.Mode.OPTIONAL, own.cert(), own.key(), null);
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(authority.cert())) {
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder().sslContext(context).build();
    }

    @AfterEach
    void close() {
        audit.close();
        if (running != null) {
            running.close();
        }
    }

    private Node start(Auth auth, boolean insecure, TlsConfig files) throws Exception {
        return start(auth, insecure, files, "0.0.0.0");
    }

    private Node start(Auth auth, boolean insecure, TlsConfig files, String host) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "open sesame\n");
        NodeConfig config =
                new NodeConfig(
                                "n1",
                                directory.resolve("n1"),
                                ANY,
                                null,
                                ANY,
                                new HostPort(host, 0),
                                Map.of())
                        .with(new SecurityConfig(auth, "boss", password, insecure, files));
        Node node = Node.start(config);
        running = node;
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
        return node;
    }

    private HttpResponse<String> get(String scheme, String path, String... headers)
            throws IOException, InterruptedException {
        int port = running == null ? 0 : running.httpAddress().port();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + port + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static String basic(String both) {
        return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void requiresTlsAndALoginOfTheClientPort() throws Exception {
        Node node = start(Auth.SCRAM, false, tls);
        assertThat(get("http", "/health/ready").statusCode()).isEqualTo(200);
        HttpResponse<String> plain = get("http", "/");
        assertThat(plain.statusCode()).isEqualTo(307);
        assertThat(plain.headers().firstValue("location"))
                .hasValue("https://127.0.0.1:" + node.httpAddress().port() + "/");
        assertThat(get("http", "/api/cluster", "Authorization", basic("boss:open sesame")))
                .extracting(HttpResponse::statusCode)
                .isEqualTo(403);

        HttpResponse<String> nobody = get("https", "/");
        assertThat(nobody.statusCode()).isEqualTo(401);
        assertThat(nobody.headers().firstValue("www-authenticate"))
                .hasValue("Basic realm=\"Nextval\", charset=\"UTF-8\"");
        HttpResponse<String> script = get("https", "/api/cluster", "X-Requested-With", "page");
        assertThat(script.statusCode()).isEqualTo(401);
        assertThat(script.headers().firstValue("www-authenticate")).isEmpty();
        assertThat(get("https", "/", "Authorization", basic("boss:wrong")).statusCode())
                .isEqualTo(401);
        assertThat(audit.with("event=LOGIN"))
                .anySatisfy(line -> assertThat(line).contains("http over tls", "28P01"));

        assertThat(get("https", "/", "Authorization", basic("boss:open sesame")).body())
                .contains("<title>Nextval</title>");
        assertThat(get("https", "/api/cluster", "Authorization", basic("boss:open sesame")).body())
                .contains("\"user\":\"boss\"");
    }

    @Test
    @Tag("thorough")
    void showsALimitedUserNoMoreThanTheDriverDoesAndEndsWithItsPassword() throws Exception {
        Node node = start(Auth.SCRAM, false, tls);
        String url = "jdbc:nextval://" + node.clientAddress() + "/?tls=disable";
        try (Connection boss = DriverManager.getConnection(url, "boss", "open sesame");
                Statement statement = boss.createStatement()) {
            statement.execute("CREATE SEQUENCE hidden START 4711");
            statement.execute("CREATE SEQUENCE shown START 4712");
            statement.execute("CREATE USER anna PASSWORD 'first'");
            statement.execute("GRANT SELECT ON SEQUENCE shown TO anna");
            statement.executeQuery("SELECT NEXTVAL('hidden'), NEXTVAL('shown')").close();
            String[] anna = {"Authorization", basic("anna:first")};
            assertThat(get("https", "/api/sequences", anna).body())
                    .contains("\"hidden\"", "\"shown\"", "4712")
                    .doesNotContain("4711");
            statement.execute("ALTER USER anna PASSWORD 'second'");
            assertThat(get("https", "/api/sequences", anna).statusCode()).isEqualTo(401);
        }
    }

    @Test
    @Tag("thorough")
    void showsOnlyHealthWithoutALogin() throws Exception {
        start(Auth.TRUST, false, TlsConfig.OFF);
        assertThat(get("http", "/health/live").statusCode()).isEqualTo(200);
        assertThat(get("http", "/"))
                .satisfies(answer -> assertThat(answer.statusCode()).isEqualTo(403))
                .satisfies(answer -> assertThat(answer.body()).contains("set auth=scram"));
    }

    @Test
    @Tag("thorough")
    void needsNoLoginWhenInsecureIsSet() throws Exception {
        start(Auth.TRUST, true, TlsConfig.OFF);
        assertThat(get("http", "/api/cluster").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource(
            value = Auth.class,
            names = {"SCRAM", "TRUST"})
    void loopbackNeedsNoLoginButAcceptsNoWrongPassword(Auth auth) throws Exception {
        Node node = start(auth, false, TlsConfig.OFF, "127.0.0.1");
        try (Connection boss =
                        DriverManager.getConnection(
                                "jdbc:nextval://" + node.clientAddress() + "/",
                                "boss",
                                "open sesame");
                Statement statement = boss.createStatement()) {
            statement.execute("CREATE USER anna PASSWORD 'right'");
        }
        for (String path : List.of("/metrics", "/api/cluster", "/")) {
            assertThat(get("http", path).statusCode()).as(path).isEqualTo(200);
            assertThat(get("http", path, "Authorization", basic("anna:wrong")).statusCode())
                    .as(path)
                    .isEqualTo(401);
            assertThat(get("http", path, "Authorization", basic("anna:right")).statusCode())
                    .as(path)
                    .isEqualTo(200);
        }
        for (String header :
                List.of(basic("stranger:right"), basic(":right"), "Basic !", "Bearer token")) {
            assertThat(get("http", "/metrics", "Authorization", header).statusCode())
                    .as(header)
                    .isEqualTo(401);
        }
        assertThat(
                        get(
                                        "http",
                                        "/metrics",
                                        "Authorization",
                                        basic("anna:right"),
                                        "Authorization",
                                        basic("anna:wrong"))
                                .statusCode())
                .isEqualTo(401);
        assertThat(get("http", "/api/cluster", "Authorization", basic("anna:right")).body())
                .contains("\"user\":\"anna\"");
    }

    @Test
    @Tag("thorough")
    void aPortWithoutALoginAnswersNoPageThatRebindsItsName() throws Exception {
        Map<Setting, String> options =
                Map.of(
                        Setting.DATA,
                        directory.resolve("n1").toString(),
                        Setting.LISTEN,
                        ANY.toString(),
                        Setting.RAFT,
                        ANY.toString(),
                        Setting.HTTP,
                        "0.0.0.0:0",
                        Setting.HTTP_HOSTS,
                        "ids.example.com",
                        Setting.INSECURE,
                        "true");
        Node node = Node.start(ConfigLoader.load(options, Map.of()));
        running = node;
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();

        for (String path : List.of("/", "/api/cluster", "/metrics", "/v1/sequences")) {
            for (String host : List.of("page.example:7652", "page.example.", "node.page.example")) {
                assertThat(answer(node, path, host)).as(host + path).startsWith("HTTP/1.1 403");
            }
            for (String host :
                    List.of(
                            "10.0.0.1:7652",
                            "node:7652",
                            "host.docker.internal",
                            "ids.example.com")) {
                assertThat(answer(node, path, host)).as(host + path).startsWith("HTTP/1.1 200");
            }
        }
        assertThat(answer(node, "/health/ready", "page.example")).startsWith("HTTP/1.1 200");
    }

    private static String answer(Node node, String path, String host) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), node.httpAddress().port())) {
            String request =
                    "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

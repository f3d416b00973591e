package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;

/**
 * A node that requires passwords, for tests of the HTTP API. Its {@code call} methods check each
 * response against the OpenAPI file that the node serves.
 */
final class ApiNode implements AutoCloseable {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    /** On a slow machine the first lookup of a sequence may take longer than a call. */
    private static final int BUSY = 503;

    private static final int TRIES = 5;
    static final String PASSWORD = "öffne: dich";

    private final Node node;
    private final HttpCaller anonymous;
    private final HttpCaller boss;
    private final Description description;

    ApiNode(Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), PASSWORD + "\n");
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                        .with(
                                new SecurityConfig(
                                        Auth.SCRAM, "boss", password, false, TlsConfig.OFF));
        node = Node.start(config);
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
        anonymous = new HttpCaller("http://" + node.httpAddress());
        boss = anonymous.as("boss", PASSWORD);
        description = new Description(anonymous.call("GET", "/openapi.yaml").body());
    }

    @Override
    public void close() {
        node.close();
    }

    HttpResponse<String> call(HttpCaller caller, String method, String path, String... headers)
            throws Exception {
        HttpResponse<String> answer = caller.call(method, path, headers);
        description.check(method, answer);
        for (int i = 0; i < TRIES && answer.statusCode() == BUSY; i++) {
            answer = caller.call(method, path, headers);
            description.check(method, answer);
        }
        return answer;
    }

    HttpResponse<String> call(String method, String path, String... headers) throws Exception {
        return call(boss, method, path, headers);
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    void sql(String... statements) throws Exception {
        try (Connection connection =
                        DriverManager.getConnection(
                                "jdbc:nextval://" + node.clientAddress() + "/", "boss", PASSWORD);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    Node node() {
        return node;
    }

    HttpCaller anonymous() {
        return anonymous;
    }

    HttpCaller boss() {
        return boss;
    }

    Description description() {
        return description;
    }
}

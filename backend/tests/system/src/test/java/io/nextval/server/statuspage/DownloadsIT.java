package io.nextval.server.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The data of the page on a loopback address, where its overview needs no login. */
@Timeout(120)
class DownloadsIT {
    private static final String REPORT = "/api/report?schema=public&name=inv&format=html";
    private static final String LOGIN =
            "Authorization: Basic "
                    + Base64.getEncoder()
                            .encodeToString("boss:sesame".getBytes(StandardCharsets.UTF_8))
                    + "\r\n";

    @Test
    void needALoginAndAreLimited(@TempDir Path directory) throws Exception {
        HostPort any = new HostPort("127.0.0.1", 0);
        SecurityConfig security =
                new SecurityConfig(
                        Auth.SCRAM,
                        "boss",
                        Files.writeString(directory.resolve("password"), "sesame\n"),
                        true,
                        TlsConfig.OFF);
        List<Socket> slow = new ArrayList<>();
        try (Node node =
                Node.start(
                        new NodeConfig("n1", directory.resolve("n1"), any, null, any, any, Map.of())
                                .with(security))) {
            assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
            String url = "jdbc:nextval://" + node.clientAddress() + "/?user=boss&password=sesame";
            Sql.execute(url, "CREATE SEQUENCE inv WITH ACCOUNTS");
            Sql.execute(url, "SELECT nextval('inv') FROM generate_series(1, 1000)");
            IntFunction<String> voided =
                    from ->
                            "SELECT void('inv', "
                                    + IntStream.range(from, from + 500)
                                            .mapToObj(Integer::toString)
                                            .collect(Collectors.joining(","))
                                    + ", '"
                                    + "&".repeat(1_000)
                                    + "')";
            Sql.execute(url, voided.apply(1));
            await().until(() -> status(node, REPORT, LOGIN) == 200);

            assertThat(status(node, "/api/cluster", "")).isEqualTo(200);
            for (String path :
                    List.of(REPORT, "/api/find?text=1", "/api/numbers", "/api/counters")) {
                assertThat(status(node, path, "")).as(path).isEqualTo(401);
            }

            await("a burst is refused in part")
                    .until(
                            () -> {
                                List<Socket> burst = new ArrayList<>();
                                for (int i = 0; i < 20; i++) {
                                    burst.add(ask(node, REPORT, LOGIN));
                                }
                                slow.addAll(burst);
                                Set<Integer> statuses = new HashSet<>();
                                for (Socket client : burst) {
                                    statuses.add(status(client));
                                }
                                return statuses.equals(Set.of(200, 503));
                            });
            assertThat(status(node, "/api/sequences", LOGIN)).isEqualTo(200);
            for (Socket client : slow) {
                client.close();
            }
            await().until(() -> status(node, REPORT, LOGIN) == 200);

            Sql.execute(url, voided.apply(501));
            await("the size counts after escaping").until(() -> status(node, REPORT, LOGIN) == 413);
        }
    }

    private static int status(Node node, String path, String login) throws IOException {
        try (Socket socket = ask(node, path, login)) {
            return status(socket);
        }
    }

    private static Socket ask(Node node, String path, String login) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.connect(node.httpAddress().toSocketAddress());
        socket.getOutputStream()
                .write(
                        ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n" + login + "\r\n")
                                .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static int status(Socket socket) throws IOException {
        return Integer.parseInt(
                new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8)
                        .substring(9));
    }
}

package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The CLI commands that connect to a node, when the node requires a login. */
@Timeout(120)
final class LoginCommandIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path directory = Path.of("");

    private int run(String... args) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader("")),
                        new PrintWriter(out),
                        new PrintWriter(err));
        return new Launcher(streams).run(args);
    }

    private Node start() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "top&secret");
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                        .with(
                                new SecurityConfig(
                                        Auth.SCRAM, "boss", password, false, TlsConfig.OFF));
        Node node = Node.start(config);
        assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
        return node;
    }

    @Test
    void logInWithTheUserAndThePasswordOfTheUrl() throws Exception {
        try (Node node = start()) {
            String url = "jdbc:nextval://" + node.clientAddress();
            String login = url + "?user=boss&password=top%26secret";
            assertThat(run("status", login)).as(err.toString()).isZero();
            assertThat(out.toString()).contains("seen by node n1").contains("up, version");
            assertThat(run("sql", login, "-c", "SELECT current_user")).isZero();
            assertThat(out.toString()).contains("boss");
            assertThat(run("status", url)).isEqualTo(1);
            assertThat(err.toString()).contains("(28000)").contains("name the user with -U");
            for (String command : List.of("status", "sql")) {
                assertThat(run(command, url, "-U", "boss")).isNotZero();
                assertThat(err.toString()).contains("-W, --password-file or NEXTVAL_PASSWORD");
                assertThat(run(command, url + "?tlsRootCrt=ca.pem")).isEqualTo(2);
                assertThat(err.toString()).contains("unknown connection property 'tlsRootCrt'");
            }
            assertThat(run("status", "-U", "boss", url + "?password=wrong")).isEqualTo(1);
            assertThat(err.toString())
                    .contains("password authentication failed for user \"boss\" (28P01)")
                    .doesNotContain("wrong");
            assertThat(run("sql", url + "?user=boss&password=wrong", "-c", "SELECT 1"))
                    .isEqualTo(4);
            assertThat(err.toString()).doesNotContain("wrong");
        }
    }

    @Test
    void theUserOptionReplacesTheUserAndThePasswordOfTheUrl() throws Exception {
        try (Node node = start()) {
            String login = node.clientAddress() + "?user=boss&password=top%26secret";
            assertThat(run("sql", login, "-c", "CREATE USER auditor PASSWORD 'other'")).isZero();
            String file = Files.writeString(directory.resolve("auditor"), "other\n").toString();

            assertThat(
                            run(
                                    "sql",
                                    login,
                                    "-U",
                                    "auditor",
                                    "--password-file",
                                    file,
                                    "-c",
                                    "SELECT current_user"))
                    .as(err.toString())
                    .isZero();
            assertThat(out.toString()).contains("auditor").doesNotContain("boss");
            assertThat(run("status", login, "-U", "auditor", "--password-file", file))
                    .as(err.toString())
                    .isZero();
            assertThat(run("sql", login, "-U", "auditor", "-c", "SELECT 1")).isEqualTo(4);
            assertThat(run("sql", login, "-U", "boss", "-c", "SELECT 1")).isZero();
        }
    }
}

package io.nextval.server.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.Assumptions;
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
import java.util.Map;

/**
 * The page in a headless Chromium, when its port is open to other machines and requires a login.
 */
@Tag("thorough")
@Timeout(300)
final class PageLoginIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    @TempDir Path directory;

    private Node start() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "sesame\n");
        Node node =
                Node.start(
                        new NodeConfig(
                                        "n1",
                                        directory.resolve("n1"),
                                        ANY,
                                        null,
                                        ANY,
                                        new HostPort("0.0.0.0", 0),
                                        Map.of())
                                .with(
                                        new SecurityConfig(
                                                Auth.SCRAM,
                                                "boss",
                                                password,
                                                true,
                                                TlsConfig.OFF)));
        assertThat(node.awaitReady(LIMIT)).isTrue();
        return node;
    }

    @Test
    void reportsAnEndedLoginAndHowToLogInAgain() throws Exception {
        Assumptions.assumeTrue(Browser.isHere(), "PAGE NOT TESTED IN A BROWSER");
        try (Node node = start();
                Browser browser = new Browser(directory.resolve("profile"));
                Connection connection =
                        DriverManager.getConnection(
                                "jdbc:nextval://" + node.clientAddress(), "boss", "sesame");
                Statement statement = connection.createStatement()) {
            String place = "127.0.0.1:" + node.httpAddress().port() + "/";
            browser.open("http://" + place);
            assertThat(browser.text("body")).doesNotContain("Sequences");
            browser.open("http://boss:sesame@" + place);
            awaitText(browser, "#headline", "✓ The cluster is healthy");
            awaitText(browser, "#seen", "logged in as boss");
            statement.execute("ALTER USER boss PASSWORD 'open'");
            awaitText(browser, "#stale", "Your login is no longer valid.");
            assertThat(browser.text("#stale a")).isEqualTo("Log in again");
        }
    }

    private static void awaitText(Browser browser, String selector, String part) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(browser.text(selector)).contains(part));
    }
}

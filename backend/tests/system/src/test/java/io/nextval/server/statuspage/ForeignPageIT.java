package io.nextval.server.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;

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

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A cross-site request from a headless Chromium whose user has logged in at the node. The browser
 * sends the user's password with it.
 */
@Tag("thorough")
@Timeout(300)
final class ForeignPageIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    @TempDir Path directory;

    private Node start() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "sesame\n");
        Node node =
                Node.start(
                        new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                                .with(
                                        new SecurityConfig(
                                                Auth.SCRAM,
                                                "boss",
                                                password,
                                                false,
                                                TlsConfig.OFF)));
        assertThat(node.awaitReady(LIMIT)).isTrue();
        return node;
    }

    /** Serves two plain forms; the second does not reveal its origin. */
    private static HttpServer otherSite(String target) throws IOException {
        String form = "<form method=post action='" + target + "'><input name=count value=1></form>";
        byte[] page = ("<!doctype html>" + form).getBytes(StandardCharsets.US_ASCII);
        HttpServer site =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        site.createContext(
                "/",
                exchange -> {
                    exchange.getResponseHeaders().set("Content-Type", "text/html");
                    if (exchange.getRequestURI().getPath().equals("/silent")) {
                        exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
                    }
                    exchange.sendResponseHeaders(200, page.length);
                    exchange.getResponseBody().write(page);
                    exchange.close();
                });
        site.start();
        return site;
    }

    /** Draws as the node's own page could. */
    private static String draw(Browser browser, String node) {
        browser.open(node + "/v1/sequences");
        return browser.run(
                "const r = new XMLHttpRequest();"
                        + " r.open('POST', '/v1/sequences/builds/next', false); r.send();"
                        + " return r.responseText.trim()");
    }

    @Test
    void drawsNothingWithTheUsersPassword() throws Exception {
        Assumptions.assumeTrue(Browser.isHere(), "FOREIGN PAGES NOT TESTED IN A BROWSER");
        try (Node node = start();
                Browser browser = new Browser(directory.resolve("profile"))) {
            String place = node.httpAddress().toString();
            String own = "http://" + place;
            browser.open("http://boss:sesame@" + place + "/v1/sequences");
            browser.run(
                    "const r = new XMLHttpRequest();"
                            + " r.open('PUT', '/v1/sequences/builds', false); r.send()");
            assertThat(draw(browser, own)).isEqualTo("1");

            HttpServer site = otherSite(own + "/v1/sequences/builds/next");
            try {
                for (String path : new String[] {"/", "/silent"}) {
                    browser.open("http://localhost:" + site.getAddress().getPort() + path);
                    browser.run("document.forms[0].submit()");
                    await().atMost(LIMIT)
                            .untilAsserted(
                                    () ->
                                            assertThat(browser.text("body"))
                                                    .contains(
                                                            "cross-site requests are not allowed"));
                }
            } finally {
                site.stop(0);
            }
            assertThat(draw(browser, own)).isEqualTo("2");
        }
    }
}

package io.nextval.server.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.fixtures.AuditLines;
import io.nextval.server.node.Node;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Year;
import java.time.ZoneId;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Numbers, reports and clients on the page, as a user who may read only one of two sequences. */
@Tag("thorough")
@Timeout(300)
final class PageAccountsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final String HOSTILE = "<img src=x onerror=alert(1)>";
    private static final String ENTER = "\ue007";

    @TempDir private static Path directory = Path.of("");
    private static Node node;

    @BeforeAll
    static void start() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "sesame\n");
        node =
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
        run(
                "boss",
                "CREATE USER anna PASSWORD 'sesame'",
                "GRANT pg_monitor TO anna",
                "CREATE USER bert PASSWORD 'sesame'",
                "CREATE SEQUENCE inv WITH ACCOUNTS WITH SERIES FORMAT 'INV-{N}'",
                "GRANT USAGE ON SEQUENCE inv TO anna",
                "CREATE SEQUENCE secret WITH ACCOUNTS FORMAT 'INV-{N}'",
                "SELECT nextcode('secret', key => 'order 1')");
        for (int i = 1; i <= 3; i++) {
            run("anna", "SELECT nextcode('inv', series => 'acme', key => 'order " + i + "')");
        }
        run(
                "boss",
                "SELECT settle('inv', key => 'order 1', series => 'acme')",
                "SELECT void('inv', key => 'order 2', series => 'acme', reason => '"
                        + HOSTILE
                        + "')");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String url(String user) {
        return "jdbc:nextval://"
                + node.clientAddress()
                + "/?password=sesame&applicationName=billing&user="
                + user;
    }

    private static void run(String user, String... statements) throws SQLException {
        for (String sql : statements) {
            Sql.execute(url(user), sql);
        }
    }

    private static HttpResponse<String> get(String user, String uri) throws Exception {
        String login =
                Base64.getEncoder()
                        .encodeToString((user + ":sesame").getBytes(StandardCharsets.UTF_8));
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(uri))
                                .header("Authorization", "Basic " + login)
                                .build(),
                        BodyHandlers.ofString());
    }

    @Test
    void findsListsAndReportsWhatTheUserMayRead() throws Exception {
        Assumptions.assumeTrue(Browser.isHere(), "PAGE NOT TESTED IN A BROWSER");
        try (Browser browser = new Browser(directory.resolve("profile"));
                Connection client = DriverManager.getConnection(url("anna"))) {
            assertThat(client.isValid(60)).isTrue();
            browser.open("http://anna:sesame@127.0.0.1:" + node.httpAddress().port() + "/");
            awaitText(browser, "#clients", "billing");
            awaitText(browser, "#sequences", "1 open, 1 void, 0 skipped");
            assertThat(browser.text("#sequences")).containsOnlyOnce(" open, ");
            for (String text : List.of("INV-1", "order 1", "order 4")) {
                browser.run(
                        "const find = document.getElementById('find'); find.value = ''; find.focus()");
                browser.press(text + ENTER);
                awaitText(browser, "#matched", text.equals("order 4") ? "No account" : "1 found");
                if (!text.equals("order 4")) {
                    assertThat(browser.text("#matches"))
                            .contains(
                                    "INV-1",
                                    "order 1",
                                    "by anna",
                                    "by boss",
                                    Year.now(ZoneId.systemDefault()).toString())
                            .doesNotContain("secret");
                }
            }

            browser.run(
                    "[...document.querySelectorAll('button')].find(b => b.textContent.includes('1 counter')).click()");
            await().atMost(LIMIT)
                    .until(
                            () ->
                                    browser.run(
                                                    "const open = [...document.querySelectorAll('button')].find(b => b.textContent === '1 open, 1 void, 0 skipped'); open?.click(); return !!open")
                                            .equals("true"));
            awaitText(browser, "#listed", "2 found");
            assertThat(browser.text("#unsettled"))
                    .contains("INV-3", "void: " + HOSTILE)
                    .doesNotContain("INV-1");
            assertThat(browser.run("return document.querySelectorAll('td img').length"))
                    .isEqualTo("0");

            String link = browser.run("return document.querySelector('#counter-report a').href");
            HttpResponse<String> report = get("anna", link);
            assertThat(report.headers().firstValue("Content-Disposition"))
                    .contains("attachment; filename=\"audit-inv.html\"");
            assertThat(report.body()).contains("INV-2", "&lt;img");
            for (String path : List.of("api/report", "api/numbers")) {
                assertThat(
                                get(
                                                "anna",
                                                link.replace("name=inv", "name=secret")
                                                        .replace("api/report", path))
                                        .statusCode())
                        .isEqualTo(403);
            }
            assertThat(browser.complaints()).isEqualTo("[]");
        }
    }

    @Test
    @Tag("nightly")
    void showsSummarizedNumbersAsSettledRanges() throws Exception {
        Assumptions.assumeTrue(Browser.isHere(), "PAGE NOT TESTED IN A BROWSER");
        run(
                "boss",
                "CREATE SEQUENCE old WITH ACCOUNTS PER YEAR FORMAT 'OLD{YY}{MM}-{N}' KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        for (int i = 1; i <= 3; i++) {
            run(
                    "boss",
                    "SELECT nextcode('old', on_date => '2026-03-0"
                            + i
                            + "', key => 'old "
                            + i
                            + "')",
                    "SELECT settle('old', key => 'old " + i + "')");
        }
        await().atMost(LIMIT)
                .until(
                        () ->
                                Sql.rows(
                                                url("boss"),
                                                "SELECT count FROM nextval.numbers WHERE state = 'summarized'")
                                        .equals(List.of("3")));
        try (Browser browser = new Browser(directory.resolve("profile of boss"))) {
            browser.open("http://boss:sesame@127.0.0.1:" + node.httpAddress().port() + "/");
            awaitText(browser, "#sequences", "OLD{YY}");
            for (String text : List.of("OLD2604-2", "old 2", "OLD2603-2")) {
                browser.run(
                        "const find = document.getElementById('find'); find.value = ''; find.focus(); document.getElementById('matched').textContent = ''");
                browser.press(text + ENTER);
                awaitText(
                        browser,
                        "#matched",
                        text.equals("OLD2603-2") ? "1 found" : "keys of summarized numbers");
            }
            assertThat(browser.text("#matches"))
                    .contains(
                            "OLD2603-1 to OLD2603-3",
                            "3 numbers",
                            "summarized",
                            "2026-03-01 to 2026-03-03");

            browser.run(
                    "[...document.querySelectorAll('#sequences tr')].find(row => row.textContent.includes('OLD{YY}')).querySelector('button').click()");
            awaitText(browser, "#counters", "0 open, 0 void, 0 skipped, 3 summarized");
            browser.run("document.querySelector('#counters tbody button').click()");
            awaitText(browser, "#listed", "All numbers are settled");
            String link = browser.run("return document.querySelector('#counter-report a').href");
            assertThat(get("boss", link).body())
                    .contains("No gaps: 3 settled.", "OLD2603-3", "which count as settled: 3.");
            assertThat(browser.complaints()).isEqualTo("[]");
        } finally {
            run("boss", "DROP SEQUENCE old");
        }
    }

    @Test
    void theViewShowsAUserOnlyItsOwnClientsUnlessItMayMonitor() throws SQLException {
        String clients =
                "SELECT user_name, application_name, address, protocol FROM nextval.clients WHERE calls_per_second > 0";
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> {
                            run("boss", "SELECT peekcode('secret')");
                            assertThat(Sql.rows(url("anna"), clients))
                                    .contains("boss|billing|127.0.0.1|jdbc");
                            assertThat(Sql.rows(url("bert"), clients))
                                    .containsExactly("bert|billing|127.0.0.1|jdbc");
                        });
    }

    @Test
    void theAuditLogRecordsWhatAnAlterChangedButNoSecret() throws SQLException {
        try (AuditLines lines = new AuditLines()) {
            run("boss", "ALTER SEQUENCE secret MAXVALUE 500", "ALTER USER bert PASSWORD 'sesame'");
            await().atMost(LIMIT).until(() -> !lines.with("bert").isEmpty());
            assertThat(lines.with("public.secret"))
                    .singleElement()
                    .asString()
                    .endsWith("change=\"MAXVALUE 500\"");
            assertThat(lines.with(""))
                    .noneMatch(line -> line.contains("sesame") || line.contains("SCRAM-SHA-256$"));
        }
    }

    private static void awaitText(Browser browser, String selector, String part) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(browser.text(selector)).contains(part));
    }
}

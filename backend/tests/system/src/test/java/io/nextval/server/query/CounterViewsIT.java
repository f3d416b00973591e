package io.nextval.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Counters as the catalog views, the manual's report and the monitoring of a node show them. */
@Timeout(120)
final class CounterViewsIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final Path MANUAL = SourceTree.DOCS.resolve("operate/audit.md");
    private static final String OPTIONS =
            "WITH SERIES PER YEAR STARTING MONTH 4 TIME ZONE 'Asia/Kolkata' FORMAT 'it''s {YY}/{MM}/{N:3}'";

    private static Node node;
    private static String url;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node =
                Node.start(
                        new NodeConfig(
                                "n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of()));
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
        url = "jdbc:nextval://" + node.clientAddress() + "/";
        execute(
                "CREATE SEQUENCE bills MAXVALUE 1000 WITH ACCOUNTS " + OPTIONS,
                "ALTER SEQUENCE bills ADVANCE COUNTERS ('idle', '2026-04-01', 7, false)",
                "SELECT nextval('bills', series => 'old', on_date => '2024-05-01')",
                "SELECT advance('bills', 1000, series => 'old', on_date => '2024-05-01')",
                "SELECT nextval('bills', series => 'acme', on_date => '2026-05-01')",
                "SELECT nextval('bills', series => 'acme', on_date => '2027-02-01')",
                "SELECT settle('bills', 1, 2, series => 'acme', on_date => '2026-05-01')",
                "SELECT forget('bills', 1, series => 'acme', on_date => '2026-05-01')",
                "SELECT advance('bills', 995, series => 'acme', on_date => '2026-05-01')",
                "ALTER SEQUENCE bills CLOSE BEFORE '2025-06-01'",
                "ALTER SEQUENCE bills NEW COUNTERS SKIP 20",
                "ALTER SEQUENCE bills QUOTA COUNTERS 40",
                "CREATE USER stranger PASSWORD 'pw'",
                "CREATE USER watcher PASSWORD 'pw'",
                "CREATE USER auditor PASSWORD 'pw'",
                "GRANT pg_monitor TO watcher",
                "GRANT SELECT ON SEQUENCE bills TO auditor");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void execute(String... statements) throws SQLException {
        for (String sql : statements) {
            Sql.execute(url, sql);
        }
    }

    private static String command(String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        new Launcher(new Streams(new BufferedReader(new StringReader("")), out, out))
                .run(arguments);
        out.flush();
        return text.toString();
    }

    private static HttpResponse<String> get(String user, String path)
            throws IOException, InterruptedException {
        String login =
                Base64.getEncoder().encodeToString((user + ":pw").getBytes(StandardCharsets.UTF_8));
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + node.httpAddress() + path))
                        .header("Authorization", "Basic " + login)
                        .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void theViewsShowEachCounterAndTheTextOfEachAccount() throws SQLException {
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT * FROM nextval.series WHERE sequence_name = 'bills' ORDER BY series"))
                .containsExactly(
                        "public|bills|acme|2026-04-01|2027-03-31|995|true|2|995|1|",
                        "public|bills|idle|2026-04-01|2027-03-31|7|false|0|||",
                        "public|bills|old|2024-04-01|2025-03-31|1000|true|2|||");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT number, period_start, on_date, code FROM nextval.numbers WHERE sequence_name = 'bills' AND series = 'acme'"))
                .containsExactly("2|2026-04-01|2027-02-01|it's 26/02/002", "3|2026-04-01||");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT accounts, counters, counters_quota FROM nextval.sequence_usage WHERE name = 'bills'"))
                .containsExactly("4|3|40");
    }

    @Test
    void columnsThatDoNotApplyAreNull() throws SQLException {
        execute(
                "CREATE SCHEMA lean",
                "CREATE SEQUENCE lean.formatted WITH ACCOUNTS FORMAT 'F{N:2}'",
                "CREATE SEQUENCE lean.tenants WITH SERIES",
                "CREATE SEQUENCE lean.daily PER DAY",
                "SELECT nextval('lean.formatted')",
                "SELECT nextval('lean.tenants', series => 'a')",
                "SELECT nextval('lean.daily', on_date => '2026-01-02')");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT sequence_name, series, period_start, period_end, accounts FROM nextval.series WHERE sequence_schema = 'lean'"))
                .containsExactly("daily||2026-01-02|2026-01-02|", "tenants|a|||");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT series, period_start, on_date, code FROM nextval.numbers WHERE sequence_schema = 'lean' AND series IS NULL"))
                .containsExactly("|||F01");
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT last_value, per, starting_month, counters FROM nextval.sequences WHERE schema = 'lean'"))
                .containsExactly("|day||1", "1|||", "|||1");
    }

    @Test
    void theDefinitionIsShownAndCanBeRunAgain() throws SQLException {
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT with_series, per, starting_month, time_zone, format, closed_before, new_counters_skip, counters FROM nextval.sequences WHERE name = 'bills'"))
                .containsExactly("true|year|4|Asia/Kolkata|it's {YY}/{MM}/{N:3}|2025-06-01|20|3");
        String create = Sql.rows(url, "SHOW CREATE SEQUENCE bills").get(0);
        assertThat(create).endsWith(OPTIONS);
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT create_statement FROM nextval.dump_sequences WHERE name = 'bills'"))
                .containsExactly(create);
        execute(create.replace("bills", "copied"));
        assertThat(
                        Sql.rows(
                                url,
                                "SELECT peekcode('copied', series => 'a', on_date => '2026-03-31')"))
                .containsExactly("it's 25/03/001");
        assertThat(command("sql", url, "-c", "\\d bills"))
                .contains("Starting month", "Asia/Kolkata", "it's {YY}/{MM}/{N:3}", "2025-06-01");
    }

    @Test
    void onlyUsersWhoMayReadTheSequenceSeeItsSeries() throws Exception {
        String counts =
                "SELECT (SELECT count(*) FROM nextval.series), (SELECT count(*) FROM nextval.numbers), s.counters, u.counters"
                        + " FROM nextval.sequences s JOIN nextval.sequence_usage u ON u.name = s.name WHERE s.name = 'bills'";
        assertThat(Sql.rows(url + "?user=auditor", counts)).containsExactly("3|4|3|3");
        assertThat(Sql.rows(url + "?user=watcher", counts)).containsExactly("0|0|3|3");
        assertThat(Sql.rows(url + "?user=stranger", counts)).containsExactly("0|0||");

        String counters = "/api/counters?schema=public&name=bills";
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () ->
                                assertThat(get("auditor", counters).body())
                                        .containsSubsequence(
                                                "acme", "idle", "old", "\"closed\":true"));
        assertThat(get("auditor", counters + "&search=CM").body()).contains("\"found\":1,", "acme");
        assertThat(get("watcher", counters).statusCode()).isEqualTo(403);
        assertThat(get("stranger", counters).statusCode()).isEqualTo(403);
        assertThat(get("auditor", counters + "x").statusCode()).isEqualTo(404);
        assertThat(get("stranger", "/api/sequences?search=bills").body())
                .doesNotContain("\"counters\"");
    }

    /** The exhausted counter is closed, and the rate of all counters would predict an end. */
    @Test
    void monitoringReportsTheFurthestOpenCounterAndNoForecast() throws Exception {
        String use =
                "SELECT last_value, percent_used, numbers_left, ends_in, seconds_left_by_day_rate, drawn_last_hour > 0 FROM nextval.sequences WHERE name = 'bills'";
        for (String sql : List.of(use, use + " AND schema = 'public'")) {
            assertThat(Sql.rows(url, sql)).containsExactly("|99.50|5|||true");
        }
        assertThat(command("status", url))
                .contains(
                        "public.bills (one counter)",
                        "a counter of sequence public.bills has used 99.5 % of its numbers");
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> {
                            assertThat(get("watcher", "/api/sequences?search=bills").body())
                                    .contains(
                                            "per series and year from April",
                                            "\"counters\":3,",
                                            "\"used\":0.995,",
                                            "\"ends\":\"\"")
                                    .doesNotContain("\"last\"");
                            assertThat(get("watcher", "/api/cluster").body())
                                    .contains(
                                            "a counter of sequence public.bills has used 99 % of its numbers");
                            assertThat(
                                            get("watcher", "/metrics")
                                                    .body()
                                                    .lines()
                                                    .filter(line -> line.contains("\"bills\"")))
                                    .anyMatch(
                                            line ->
                                                    line.matches(
                                                            "nextval_sequence_used_ratio.* 0\\.995"))
                                    .noneMatch(
                                            line ->
                                                    line.startsWith(
                                                            "nextval_sequence_end_seconds"));
                        });
    }

    @Test
    void theAuditorsReportOfTheManualGivesWhatTheManualShows() throws IOException {
        String section =
                Files.readString(MANUAL).split("## The report", -1)[1].split("\n## ", -1)[0];
        List<String> blocks =
                Pattern.compile("(?s)```\\w+\n(.*?)```")
                        .matcher(section)
                        .results()
                        .map(block -> block.group(1))
                        .toList();
        assertThat(blocks).hasSize(3);
        assertThat(command("sql", url, "-c", blocks.get(0))).doesNotContain("ERROR");
        assertThat(
                        command(
                                (blocks.get(1).strip().substring("nextval ".length()) + " " + url)
                                        .split(" ")))
                .contains(blocks.get(2));
    }
}

package io.nextval.server.endpoint.http.api;

import static io.nextval.server.endpoint.http.api.ApiNode.PASSWORD;
import static io.nextval.server.endpoint.http.api.ApiNode.encoded;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The HTTP API for sequences. Every response must match the OpenAPI file, and every response in
 * that file must occur.
 */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SequenceApiIT {
    @TempDir static Path directory;
    private ApiNode api;

    @BeforeAll
    void start() throws Exception {
        api = new ApiNode(directory);
    }

    @AfterAll
    void stop() {
        api.close();
    }

    @Test
    void givesExactlyTheResponsesOfTheOpenApiFile() throws Exception {
        api.call("PUT", "/v1/sequences/few?maxvalue=3&type=smallint&cycle=false");
        assertThat(api.call("PUT", "/v1/sequences/few?maxvalue=3").statusCode()).isEqualTo(200);
        assertThat(api.call("PUT", "/v1/sequences/few?maxvalue=4").body())
                .contains("already exists with maxvalue 3");
        assertThat(api.call("POST", "/v1/sequences/few/next").body()).isEqualTo("1\n");
        assertThat(api.call("POST", "/v1/sequences/few/next?count=3").statusCode()).isEqualTo(409);
        assertThat(api.call("POST", "/v1/sequences/few/next?count=2").body()).isEqualTo("2\n3\n");
        assertThat(api.call("GET", "/v1/sequences/few").body()).contains("\"last_value\":3,");

        api.call("PUT", "/v1/sequences/json");
        String[] json = {"Accept", "application/json"};
        assertThat(api.call("POST", "/v1/sequences/json/next", json).body())
                .isEqualTo("{\"value\":1}\n");
        assertThat(api.call("POST", "/v1/sequences/json/next?count=2", json).body())
                .isEqualTo("{\"values\":[2,3]}\n");
        assertThat(api.call("GET", "/v1/sequences?after=few").body())
                .contains("public.json")
                .doesNotContain("public.few");

        assertThat(api.call("POST", "/v1/sequences/fwe/next").body())
                .contains("\"sqlstate\":\"42P01\"", "did you mean few?");
        api.call("GET", "/v1/sequences/nothing");
        api.call("PUT", "/v1/sequences/nowhere.few");
        api.call("GET", "/v1/sequences/a%20b");
        api.call("PUT", "/v1/sequences/wrong?start=x");
        api.call("POST", "/v1/sequences/few/next?count=10001");
        api.call("GET", "/v1/sequences?after=..");
        for (String path : api.description().paths()) {
            for (String method : api.description().methods(path)) {
                api.call(api.anonymous(), method, path.replace("{sequence}", "few"));
                refusalsOfHttp(method, path.replace("{sequence}", "few"));
            }
        }
        api.call("PUT", "/v1/sequences/single?maxvalue=2&start=2");
        for (String operation :
                List.of("GET peekcode", "POST nextcode", "GET peekcode", "POST nextcode")) {
            String[] parts = operation.split(" ", -1);
            api.call(parts[0], "/v1/sequences/single/" + parts[1], json);
            api.call(parts[0], "/v1/sequences/single/" + parts[1] + "?on_date=x");
            api.call(parts[0], "/v1/sequences/nothing/" + parts[1]);
        }
        api.call("PUT", "/v1/sequences/coded?format=" + encoded("C{N}"));
        api.call("POST", "/v1/sequences/coded/nextcode");
        for (String query :
                List.of(
                        "coded/number_of?code=C1",
                        "coded/number_of?code=C2",
                        "coded/number_of",
                        "single/number_of?code=2")) {
            api.call("GET", "/v1/sequences/" + query, json);
        }
        String[] foreign = {"Sec-Fetch-Site", "cross-site"};
        settleAndVoid(foreign);
        api.call("PUT", "/v1/sequences/foreign", foreign);
        api.call("POST", "/v1/sequences/few/next", foreign);
        api.call("POST", "/v1/sequences/few/nextcode", foreign);
        // HttpCallsIT and LostMajorityIT cover foreign host names and lost nodes. No request causes
        // 500.
        assertThat(api.description().unseen())
                .allMatch(what -> what.matches("GET .* 403|.* 50[034]"), "comes from elsewhere");
    }

    private void settleAndVoid(String[] foreign) throws Exception {
        api.sql("CREATE SEQUENCE bills WITH ACCOUNTS WITH SERIES PER YEAR FORMAT 'B/{YYYY}/{N}'");
        String bills = "/v1/sequences/bills/";
        for (String key : List.of("a", "b", "c")) {
            api.call("POST", bills + "nextcode?series=x&on_date=2025-12-31&key=" + key);
        }
        assertThat(api.call("POST", bills + "settle?series=x&key=a").body()).isEqualTo("1\n");
        assertThat(api.call("POST", bills + "settle?series=x&code=B/2025/1").body())
                .isEqualTo("0\n");
        assertThat(
                        api.call(
                                        "POST",
                                        bills
                                                + "void?series=x&number=2&on_date=2025-01-01&reason="
                                                + encoded("');--"))
                                .body())
                .isEqualTo("1\n");
        HttpResponse<String> late =
                api.call(
                        "POST",
                        bills + "void?series=x&key=c&on_date=2026-01-01&reason=late",
                        "Accept",
                        "application/json");
        assertThat(late.body()).startsWith("{\"changed\":1,\"warning\"");
        assertThat(late.headers().firstValue("Nextval-Warning").orElseThrow()).contains("01NV6");
        assertThat(api.call("POST", bills + "settle?series=x&key=b").statusCode()).isEqualTo(409);
        assertThat(api.call("POST", bills + "void?series=x&key=a&reason=r").statusCode())
                .isEqualTo(409);
        assertThat(api.call("POST", bills + "void?series=x&key=a").body())
                .contains("reason is missing");
        assertThat(api.call("POST", bills + "settle?series=x&key=a&number=1").body())
                .contains("exactly one");
        assertThat(api.call("POST", bills + "settle?series=x&key=unknown").statusCode())
                .isEqualTo(400);
        for (String operation : List.of("settle?key=a", "void?key=a&reason=r")) {
            api.call("POST", "/v1/sequences/nothing/" + operation);
            api.call("POST", bills + operation, foreign);
        }
    }

    /** Provokes the statuses that the port gives before it runs an operation. */
    private void refusalsOfHttp(String method, String path) throws Exception {
        api.description().check(method, api.boss().call("DELETE", path));
        String start = method + " " + path;
        String version = " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";
        String large = "x".repeat(8_200);
        for (String request :
                List.of(
                        start + version + "Content-Length: 8193\r\n\r\n",
                        start + "?" + large + version + "\r\n",
                        start
                                + version
                                + "Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}",
                        start + version + "Cookie: " + large + "\r\n\r\n")) {
            try (Socket socket =
                    new Socket(api.node().httpAddress().host(), api.node().httpAddress().port())) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
                // Every body here is one line. Reading past it could hit a connection reset.
                BufferedReader answer =
                        new BufferedReader(
                                new InputStreamReader(
                                        socket.getInputStream(), StandardCharsets.UTF_8));
                int status = Integer.parseInt(answer.readLine().substring(9, 12));
                Map<String, List<String>> headers = new HashMap<>();
                for (String line = answer.readLine(); !line.isEmpty(); line = answer.readLine()) {
                    String[] header = line.split(": ", 2);
                    headers.put(header[0], List.of(header[1]));
                }
                api.description()
                        .check(
                                method,
                                path,
                                status,
                                HttpHeaders.of(headers, (name, value) -> true),
                                answer.readLine());
            }
        }
    }

    @Test
    void createsEachKindOfSequenceAndComparesARepeatedRequest() throws Exception {
        String kinds = "/v1/sequences/kind_";
        assertThat(api.call("PUT", kinds + "a").body()).contains("\"strictness\":\"strict\"");
        assertThat(api.call("PUT", kinds + "b?cache=50").body()).contains("\"cached\"");
        var ordered = api.call("PUT", kinds + "c?cache=50&order=true");
        assertThat(ordered.statusCode()).isEqualTo(201);
        assertThat(ordered.body()).contains("\"cache\":50,\"strictness\":\"ordered\"");
        assertThat(ordered.headers().firstValue(WarningHeader.NAME)).isEmpty();

        for (String same : List.of("a?order=true", "c", "c?cache=50", "c?cache=50&order=true")) {
            assertThat(api.call("PUT", kinds + same).statusCode()).as(same).isEqualTo(200);
        }
        assertThat(api.call("PUT", kinds + "b?cache=50&order=true").body())
                .contains("already exists with order false");
        assertThat(api.call("PUT", kinds + "c?order=false").body())
                .contains("already exists with order true");
        assertThat(api.call("PUT", kinds + "c?cache=1").body())
                .contains("already exists with cache 50");

        assertThat(api.call("POST", kinds + "c/next?count=2").body()).isEqualTo("1\n2\n");
        assertThat(api.call("POST", kinds + "c/next").body()).isEqualTo("3\n");
        assertThat(api.call("GET", kinds + "c").body()).contains("\"last_value\":3,", "ordered");

        api.sql("DROP SEQUENCE kind_c");
        var again = api.call("PUT", kinds + "c?cache=50&order=true");
        assertThat(again.headers().firstValue(WarningHeader.NAME).orElseThrow())
                .contains("had reached 3");
    }

    @Test
    void drawsAndPreviewsFormattedNumbersPerSeriesAndPeriod() throws Exception {
        String inv = "/v1/sequences/inv";
        String options =
                "?with_series=true&per=year&starting_month=4&time_zone=asia/kolkata&format="
                        + encoded("INV/{YY}-{EE}/{N:6}");
        String fields =
                "\"with_series\":true,\"per\":\"year\",\"starting_month\":4,\"time_zone\":\"Asia/Kolkata\",\"format\":\"INV/{YY}-{EE}/{N:6}\",";
        assertThat(api.call("PUT", inv + options).body()).endsWith(fields + "\"counters\":0}\n");
        assertThat(api.call("PUT", inv + options).statusCode()).isEqualTo(200);
        assertThat(api.call("PUT", inv + "?per=year").body())
                .contains("exists with starting_month 4");
        assertThat(api.call("PUT", inv + "?with_series=false").statusCode()).isEqualTo(409);

        String lots = "/v1/sequences/lots";
        String weekly =
                lots + "?per=week&dates_in_order=true&format=" + encoded("{IY}{IW}-{X:4:base32}");
        assertThat(api.call("PUT", weekly).body())
                .contains("\"maxvalue\":1048575", "\"per\":\"week\",\"dates_in_order\":true");
        assertThat(api.call("PUT", weekly).statusCode()).isEqualTo(200);
        assertThat(api.call("PUT", lots + "?dates_in_order=false").statusCode()).isEqualTo(409);
        String lot = api.call("POST", lots + "/nextcode?on_date=2027-01-03").body().strip();
        assertThat(lot).matches("2653-[0-9A-Z]{4}");
        assertThat(api.call("POST", lots + "/nextcode?on_date=2027-01-02").statusCode())
                .isEqualTo(409);
        assertThat(api.call("GET", lots + "/number_of?code=" + lot).body()).isEqualTo("1\n");
        assertThat(
                        api.call(
                                        "GET",
                                        lots + "/number_of?code=" + lot,
                                        "Accept",
                                        "application/json")
                                .body())
                .isEqualTo("{\"number\":1}\n");
        assertThat(api.call("GET", lots + "/number_of?code=2701-0000").statusCode()).isEqualTo(404);
        assertThat(api.call("GET", lots + "/number_of").statusCode()).isEqualTo(400);
        String tax = "/v1/sequences/tax";
        assertThat(
                        api.call(
                                        "PUT",
                                        tax
                                                + "?per=year&starting_month=4&starting_day=6&format="
                                                + encoded("{YY}{MM}-{N}"))
                                .headers()
                                .firstValue("Nextval-Warning"))
                .get()
                .asString()
                .contains("{CY}");
        assertThat(api.call("GET", tax).body()).contains("\"starting_day\":6");
        String march = "?series=acme&on_date=2026-03-31";
        String april = "?series=acme&on_date=2026-04-01";
        String[] json = {"Accept", "application/json"};
        assertThat(api.call("GET", inv + "/peekcode" + march).body())
                .isEqualTo("INV/25-26/000001\n");
        assertThat(api.call("POST", inv + "/nextcode" + march).body())
                .isEqualTo("INV/25-26/000001\n");
        assertThat(api.call("POST", inv + "/next" + march, json).body())
                .isEqualTo("{\"value\":2}\n");
        assertThat(api.call("POST", inv + "/nextcode" + march + "&key=k", json).body())
                .isEqualTo("{\"code\":\"INV/25-26/000003\"}\n");
        assertThat(api.call("POST", inv + "/nextcode" + april, "Idempotency-Key", "k").body())
                .isEqualTo("INV/25-26/000003\n");
        assertThat(api.call("POST", inv + "/next" + april + "&key=k").body()).isEqualTo("3\n");
        assertThat(api.call("POST", inv + "/nextcode" + april).body())
                .isEqualTo("INV/26-27/000001\n");
        assertThat(api.call("POST", inv + "/nextcode?series=today").body())
                .matches("INV/\\d\\d-\\d\\d/000001\n");

        api.sql(
                "ALTER SEQUENCE inv CLOSE BEFORE '2026-04-01'",
                "ALTER SEQUENCE inv NEW COUNTERS SKIP 5");
        assertThat(api.call("POST", inv + "/nextcode" + march).statusCode()).isEqualTo(409);
        for (String draw : List.of("next", "nextcode")) {
            HttpResponse<String> skipped =
                    api.call("POST", inv + "/" + draw + "?series=" + draw, json);
            assertThat(skipped.body()).contains("6", "\"warning\"");
            assertThat(skipped.headers().firstValue("Nextval-Warning").orElseThrow())
                    .contains("01NV5");
        }
        String described = fields + "\"closed_before\":\"2026-04-01\",\"counters\":4}";
        assertThat(api.call("GET", inv).body()).contains(described).doesNotContain("last_value");
        assertThat(api.call("GET", "/v1/sequences").body()).contains(described);
        api.sql("ALTER SEQUENCE inv LOADING");
        String loading = "\"counters\":4,\"status\":\"loading\"}";
        assertThat(api.call("GET", inv).body()).contains(loading);
        assertThat(api.call("GET", "/v1/sequences").body()).contains(loading);
    }

    @Test
    void aSeriesAndAFormatStayText() throws Exception {
        String text = "<b>');DROP SEQUENCE odd;--\\\" ü?";
        api.call(
                "PUT",
                "/v1/sequences/odd?with_series=true&format=" + encoded(text + "{series}:{N}"));
        String draw = "/v1/sequences/odd/nextcode?series=" + encoded(text);
        HttpResponse<String> plain = api.call("POST", draw);
        assertThat(plain.body()).isEqualTo(text + text + ":1\n");
        assertThat(plain.headers().firstValue("content-type").orElseThrow())
                .startsWith("text/plain");
        assertThat(api.call("POST", draw, "Accept", "application/json").body())
                .endsWith(":2\"}\n")
                .doesNotContain("<");
    }

    @ParameterizedTest
    @CsvSource({
        "on_date=2026-01-01, series",
        "series=&on_date=2026-01-01, series",
        "series=a%00&on_date=2026-01-01, series",
        "series=üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüü&on_date=2026-01-01, series",
        "series=a&series=b, series",
        "series=a, on_date",
        "series=a&on_date=, on_date",
        "series=a&on_date=2027-02-29, on_date",
        "series=a&on_date=31.03.2026, on_date",
        "series=a&on_date=2026-03-31T23:00:00Z, on_date",
        "series=a&on_date=2026-01-01&count=2, count"
    })
    void aBadSeriesOrDateIsNamedAndDrawsNothing(String parameters, String field) throws Exception {
        String strict = "/v1/sequences/strict";
        api.call("PUT", strict + "?with_series=true&per=month");
        String query = "?" + parameters.replace("ü", encoded("ü"));
        for (HttpResponse<String> answer :
                List.of(
                        api.call("POST", strict + "/next" + query),
                        api.call("POST", strict + "/nextcode" + query),
                        api.call("POST", strict + "/nextcode" + query + "&key=k"),
                        api.call("GET", strict + "/peekcode" + query))) {
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
            assertThat(answer.body()).containsPattern("\"detail\":.*" + field + ".*\"sqlstate\"");
        }
        assertThat(api.call("GET", strict).body()).contains("\"counters\":0}");
    }

    @ParameterizedTest
    @CsvSource({
        "per=decade, per",
        "starting_day=6, starting_day",
        "per=year&starting_month=2&starting_day=29, starting_day",
        "starting_month=4, starting_month",
        "per=year&starting_month=13, starting_month",
        "time_zone=Mars, TIME ZONE",
        "time_zone=, time_zone",
        "format=x, FORMAT",
        "format=%7BN%7D%00, FORMAT",
        "per=day&format=%7BN%7D, FORMAT",
        "with_series=true&cache=5, CACHE"
    })
    void aBadNumberingIsNamedAndCreatesNothing(String parameters, String field) throws Exception {
        HttpResponse<String> answer = api.call("PUT", "/v1/sequences/unmade?" + parameters);
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains(field);
        assertThat(api.call("GET", "/v1/sequences/unmade").statusCode()).isEqualTo(404);
    }

    @Test
    void acceptsOnlyTheMethodsAndParametersOfTheOpenApiFile() throws Exception {
        for (String path : api.description().paths()) {
            String asked = path.replace("{sequence}", "any");
            HttpResponse<String> refused = api.boss().call("PATCH", asked);
            assertThat(refused.statusCode()).isEqualTo(405);
            assertThat(refused.headers().firstValue("allow").orElse("").split(", "))
                    .containsExactlyInAnyOrderElementsOf(api.description().methods(path));
            for (String method : api.description().methods(path)) {
                List<String> known = new ArrayList<>(api.description().parameters(path, method));
                known.add("numbers"); // described once for all methods of the path
                assertThat(api.call(method, asked + "?nonsense=1").body())
                        .contains("; valid parameters: " + String.join(", ", known) + "\"");
            }
        }
        assertThat(api.boss().call("GET", "/v1/nonsense").body())
                .contains("/openapi.yaml lists all paths");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x'); DROP SEQUENCE victim; --",
                "a/b?c=d&e=f#g%41+h",
                "{fn now()} ? $1 :name",
                "\\'\\\"",
                "Größe \u2028 \uD83D\uDE00",
                "<script>alert(1)</script>"
            })
    void aNameIsTakenLiterally(String name) throws Exception {
        api.call("PUT", "/v1/sequences/victim");
        String path = "/v1/sequences/" + encoded('"' + name.replace("\"", "\"\"") + '"');
        assertThat(api.call("PUT", path).statusCode()).isEqualTo(201);
        assertThat(api.call("POST", path + "/next").body()).isEqualTo("1\n");
        assertThat(api.call("GET", path).body()).contains("\"last_value\":1,");
        assertThat(api.call("GET", "/v1/sequences/victim").statusCode()).isEqualTo(200);
    }

    @Test
    void manyCallersAtOnceGetEachNumberOnce() throws Exception {
        api.call("PUT", "/v1/sequences/busy");
        List<CompletableFuture<HttpResponse<String>>> calls =
                IntStream.range(0, 200)
                        .mapToObj(i -> api.boss().begin("POST", "/v1/sequences/busy/next"))
                        .toList();
        List<Long> numbers = new ArrayList<>();
        for (CompletableFuture<HttpResponse<String>> each : calls) {
            numbers.add(
                    Long.valueOf(each.get(Timeouts.seconds(60), TimeUnit.SECONDS).body().strip()));
        }
        assertThat(numbers)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 200).boxed().toList());
    }

    @Test
    void enforcesTheSamePrivilegesAsSql() throws Exception {
        api.call("PUT", "/v1/sequences/hers");
        api.call("PUT", "/v1/sequences/his");
        String url = "jdbc:nextval://" + api.node().clientAddress() + "/";
        try (Connection connection = DriverManager.getConnection(url, "boss", PASSWORD);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE USER anna PASSWORD 'first'");
            statement.execute("GRANT USAGE ON SEQUENCE hers TO anna");
            HttpCaller anna = api.anonymous().as("anna", "first");
            assertThat(api.call(anna, "POST", "/v1/sequences/hers/next").body()).isEqualTo("1\n");
            HttpResponse<String> his = api.call(anna, "POST", "/v1/sequences/his/next");
            assertThat(his.statusCode()).isEqualTo(403);
            assertThat(his.body()).contains("\"sqlstate\":\"42501\"");
            assertThat(api.call(anna, "PUT", "/v1/sequences/new").statusCode()).isEqualTo(403);
            statement.execute("ALTER USER anna PASSWORD 'second'");
            assertThat(api.call(anna, "POST", "/v1/sequences/hers/next").statusCode())
                    .isEqualTo(401);
        }
        assertThat(api.call(api.anonymous(), "POST", "/v1/sequences/his/next").statusCode())
                .isEqualTo(401);
        assertThat(api.anonymous().call("GET", "/api/sequences").statusCode())
                .as("on the machine itself the page needs no login")
                .isEqualTo(200);
    }

    @Test
    void quotesLargeNumbersUnlessTheRequestSaysOtherwise() throws Exception {
        String wide = "/v1/sequences/wide";
        String[] json = {"Accept", "application/json"};
        assertThat(api.call("PUT", wide + "?start=9007199254740993&numbers=string").body())
                .contains("\"start\":\"9007199254740993\"");
        assertThat(api.call("POST", wide + "/next?numbers=string", json).body())
                .isEqualTo("{\"value\":\"9007199254740993\"}\n");
        assertThat(api.call("POST", wide + "/next?numbers=text", json).statusCode()).isEqualTo(400);
        assertThat(api.call("POST", wide + "/next?count=1&numbers=string", json).body())
                .isEqualTo("{\"values\":[\"9007199254740994\"]}\n");
        assertThat(api.call("GET", wide + "?numbers=string").body())
                .contains("\"last_value\":\"9007199254740994\"");
        assertThat(api.call("POST", wide + "/next", json).body())
                .isEqualTo("{\"value\":\"9007199254740995\"}\n");
        assertThat(api.call("POST", wide + "/next?numbers=number", json).body())
                .isEqualTo("{\"value\":9007199254740996}\n");
    }

    @Test
    void explainsHowToWriteANameWithDots() throws Exception {
        assertThat(api.call("PUT", "/v1/sequences/5.10.0").body()).contains("write %225.10.0%22");
        assertThat(api.call("PUT", "/v1/sequences/release%2F5.9").body())
                .contains("write %22release%2F5.9%22");
        assertThat(api.call("PUT", "/v1/sequences/%22release%2F5.9%22").statusCode())
                .isEqualTo(201);
    }
}

package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.Socket;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Numbers over HTTP from a node that wants passwords, as it is beside its own page. Every answer is
 * held against the OpenAPI file that the node serves, and each that the file promises must come.
 */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SequenceApiIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    /** On a slow machine the first look at a sequence may take longer than a call. */
    private static final int BUSY = 503;

    private static final int TRIES = 5;
    private static final String PASSWORD = "öffne: dich";

    @TempDir static Path directory;
    private Node node;
    private HttpCaller nobody;
    private HttpCaller boss;
    private Description description;

    @BeforeAll
    void start() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), PASSWORD + "\n");
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of())
                        .with(
                                new SecurityConfig(
                                        Auth.SCRAM, "boss", password, false, TlsConfig.OFF));
        node = Node.start(config);
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
        nobody = new HttpCaller("http://" + node.httpAddress());
        boss = nobody.as("boss", PASSWORD);
        description = new Description(nobody.call("GET", "/openapi.yaml").body());
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private HttpResponse<String> call(
            HttpCaller caller, String method, String path, String... headers) throws Exception {
        HttpResponse<String> answer = caller.call(method, path, headers);
        description.check(method, answer);
        for (int i = 0; i < TRIES && answer.statusCode() == BUSY; i++) {
            answer = caller.call(method, path, headers);
            description.check(method, answer);
        }
        return answer;
    }

    private HttpResponse<String> call(String method, String path, String... headers)
            throws Exception {
        return call(boss, method, path, headers);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Test
    void answersAllThatItsDescriptionPromisesAndNothingElse() throws Exception {
        call("PUT", "/v1/sequences/few?maxvalue=3&type=smallint&cycle=false");
        assertThat(call("PUT", "/v1/sequences/few?maxvalue=3").statusCode()).isEqualTo(200);
        assertThat(call("PUT", "/v1/sequences/few?maxvalue=4").body())
                .contains("already exists with maxvalue 3");
        assertThat(call("POST", "/v1/sequences/few/next").body()).isEqualTo("1\n");
        assertThat(call("POST", "/v1/sequences/few/next?count=3").statusCode()).isEqualTo(409);
        assertThat(call("POST", "/v1/sequences/few/next?count=2").body()).isEqualTo("2\n3\n");
        assertThat(call("GET", "/v1/sequences/few").body()).contains("\"last_value\":3,");

        call("PUT", "/v1/sequences/json");
        String[] json = {"Accept", "application/json"};
        assertThat(call("POST", "/v1/sequences/json/next", json).body())
                .isEqualTo("{\"value\":1}\n");
        assertThat(call("POST", "/v1/sequences/json/next?count=2", json).body())
                .isEqualTo("{\"values\":[2,3]}\n");
        assertThat(call("GET", "/v1/sequences?after=few").body())
                .contains("public.json")
                .doesNotContain("public.few");

        assertThat(call("POST", "/v1/sequences/fwe/next").body())
                .contains("\"sqlstate\":\"42P01\"", "did you mean few?");
        call("GET", "/v1/sequences/nothing");
        call("PUT", "/v1/sequences/nowhere.few");
        call("GET", "/v1/sequences/a%20b");
        call("PUT", "/v1/sequences/wrong?start=x");
        call("POST", "/v1/sequences/few/next?count=10001");
        call("GET", "/v1/sequences?after=..");
        for (String path : description.paths()) {
            for (String method : description.methods(path)) {
                call(nobody, method, path.replace("{sequence}", "few"));
            }
        }
        String[] foreign = {"Sec-Fetch-Site", "cross-site"};
        call("PUT", "/v1/sequences/foreign", foreign);
        call("POST", "/v1/sequences/few/next", foreign);
        // Where others come from by name, and where nodes are lost: HttpCallsIT, LostMajorityIT.
        assertThat(description.unseen())
                .allMatch(what -> what.matches("GET .* 403|.* 50[34]"), "comes from elsewhere");
    }

    @Test
    void theSameKeyGetsTheSameNumber() throws Exception {
        call("PUT", "/v1/sequences/keyed");
        assertThat(call("POST", "/v1/sequences/keyed/next?key=a%20b").body()).isEqualTo("1\n");
        assertThat(call("POST", "/v1/sequences/keyed/next?key=a+b").body()).isEqualTo("1\n");
        assertThat(call("POST", "/v1/sequences/keyed/next?key=a%2Bb").body()).isEqualTo("2\n");
        assertThat(call("POST", "/v1/sequences/keyed/next").body()).isEqualTo("3\n");
        assertThat(call("POST", "/v1/sequences/keyed/next?key=").body())
                .contains("key is empty: is the variable set?");
        assertThat(call("POST", "/v1/sequences/keyed/next?key=c&count=2").statusCode())
                .isEqualTo(400);
        assertThat(call("POST", "/v1/sequences/keyed/next?key=c&key=d").statusCode())
                .isEqualTo(400);
        assertThat(call("POST", "/v1/sequences/keyed/next?key=c").body()).isEqualTo("4\n");
    }

    /** Sends the bytes as they are, one for each character; returns the status and the body. */
    private String raw(String target, String body, String... headers) throws IOException {
        String login =
                Base64.getEncoder()
                        .encodeToString(("boss:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        StringBuilder request = new StringBuilder("POST /v1/sequences/" + target + " HTTP/1.1\r\n");
        request.append("Host: localhost\r\nConnection: close\r\nAuthorization: Basic " + login);
        request.append("\r\nContent-Type: application/x-www-form-urlencoded\r\n");
        Stream.of(headers).forEach(header -> request.append(header).append("\r\n"));
        request.append("Content-Length: " + body.length() + "\r\n\r\n" + body);
        try (Socket socket = new Socket(node.httpAddress().host(), node.httpAddress().port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(request.toString().getBytes(StandardCharsets.ISO_8859_1));
            String answer =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return answer.substring(9, 13) + answer.substring(answer.indexOf("\r\n\r\n")).strip();
        }
    }

    @Test
    void theIdempotencyKeyHeaderIsTheKey() throws Exception {
        call("PUT", "/v1/sequences/retried");
        String next = "retried/next";
        String header = "Idempotency-Key: ";
        assertThat(raw(next, "", header + "8e03978e-40d5")).isEqualTo("200 1");
        assertThat(raw(next, "", header + "8e03978e-40d5")).isEqualTo("200 1");
        assertThat(raw(next, "", "idempotency-key:  \"8e03978e-40d5\" ")).isEqualTo("200 1");
        assertThat(raw(next, "key=8e03978e-40d5")).isEqualTo("200 1");
        assertThat(raw(next, "", "X-" + header + "8e03978e-40d5")).isEqualTo("200 1");
        assertThat(raw(next, "key=8e03978e-40d5", header + "8e03978e-40d5")).isEqualTo("200 1");
        assertThat(raw(next, "", header + "\" a+%41\\\"\\\\\"")).isEqualTo("200 2");
        assertThat(raw(next, "key=" + encoded(" a+%41\"\\"))).isEqualTo("200 2");

        assertThat(raw(next + "?key=b", "", header + "a")).startsWith("400").contains("differ");
        assertThat(raw(next, "", header + "a", header + "b"))
                .startsWith("400")
                .contains("more than once");
        assertThat(raw(next + "?count=2", "", header + "a")).startsWith("400").contains("count");
        for (String bad :
                List.of(
                        "",
                        "\"\"",
                        "\"",
                        "\"a",
                        "\"a\\",
                        "\"a\\n\"",
                        "\"a\";v=1",
                        "\"a\", \"b\"",
                        "gr\u00f6\u00dfe",
                        "a\tb")) {
            assertThat(raw(next, "", header + bad))
                    .as(bad)
                    .startsWith("400")
                    .contains("Idempotency-Key");
        }
        assertThat(raw(next, "")).as("no refused call drew a number").isEqualTo("200 3");
    }

    @Test
    void differentKeysStayDifferentInQueryAndBody() throws Exception {
        call("PUT", "/v1/sequences/distinct");
        String next = "distinct/next";
        List<String> keys =
                List.of(
                        "job",
                        "job#1",
                        "job#2",
                        "job#",
                        "job;",
                        "job;count=1",
                        "job=",
                        "=job",
                        "job?",
                        "job/");
        int number = 0;
        for (String key : keys) {
            String expected = "200 " + ++number;
            assertThat(raw(next, "key=" + encoded(key))).as(key).isEqualTo(expected);
            assertThat(raw(next, "key=" + key)).as(key).isEqualTo(expected);
            assertThat(raw(next + "?key=" + key, "")).as(key).isEqualTo(expected);
        }
        for (String key : List.of("job ", "job\n", "job\r\n", " job", "\uFFFD", "\u00f6")) {
            String expected = "200 " + ++number;
            String bytes =
                    new String(key.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            assertThat(raw(next + "?key=" + encoded(key), "")).as(key).isEqualTo(expected);
            assertThat(raw(next, "key=" + bytes)).as(key).isEqualTo(expected);
        }
        assertThat(raw(next, "&".repeat(2_000) + "key=job")).isEqualTo("200 1");
        for (String bad :
                List.of(
                        "key=job%",
                        "key=job%4",
                        "key=job%zz",
                        "key=job%+1",
                        "key=job%ff",
                        "key=job\u00ff",
                        "key=%c0%af",
                        "key=%ed%a0%80",
                        "key=R&D",
                        "key=job&=1",
                        "=key=job",
                        "key")) {
            assertThat(raw(next, bad)).as(bad).startsWith("400");
            assertThat(raw(next + "?" + bad, "")).as(bad).startsWith("400");
        }
        assertThat(raw(next + "?key=job", "key=other")).startsWith("400");
        assertThat(raw(next, "")).as("no refused call drew a number").isEqualTo("200 " + ++number);
    }

    @Test
    void takesTheMethodsAndParametersOfItsDescriptionAndNoOthers() throws Exception {
        for (String path : description.paths()) {
            String asked = path.replace("{sequence}", "any");
            HttpResponse<String> refused = boss.call("PATCH", asked);
            assertThat(refused.statusCode()).isEqualTo(405);
            assertThat(refused.headers().firstValue("allow").orElse("").split(", "))
                    .containsExactlyInAnyOrderElementsOf(description.methods(path));
            for (String method : description.methods(path)) {
                List<String> known = new ArrayList<>(description.parameters(path, method));
                known.add("numbers"); // described once for all methods of the path
                assertThat(call(method, asked + "?nonsense=1").body())
                        .contains("; valid parameters: " + String.join(", ", known) + "\"");
            }
        }
        assertThat(boss.call("GET", "/v1/nonsense").body())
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
    void aNameIsTextWhateverIsInIt(String name) throws Exception {
        call("PUT", "/v1/sequences/victim");
        String path = "/v1/sequences/" + encoded('"' + name.replace("\"", "\"\"") + '"');
        assertThat(call("PUT", path).statusCode()).isEqualTo(201);
        assertThat(call("POST", path + "/next").body()).isEqualTo("1\n");
        assertThat(call("GET", path).body()).contains("\"last_value\":1,");
        assertThat(call("GET", "/v1/sequences/victim").statusCode()).isEqualTo(200);
    }

    @Test
    void manyCallersAtOnceGetEachNumberOnce() throws Exception {
        call("PUT", "/v1/sequences/busy");
        List<CompletableFuture<HttpResponse<String>>> calls =
                IntStream.range(0, 200)
                        .mapToObj(i -> boss.begin("POST", "/v1/sequences/busy/next"))
                        .toList();
        List<Long> numbers = new ArrayList<>();
        for (CompletableFuture<HttpResponse<String>> each : calls) {
            numbers.add(Long.valueOf(each.get(60, TimeUnit.SECONDS).body().strip()));
        }
        assertThat(numbers)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 200).boxed().toList());
    }

    @Test
    void aUserMayDoWhatHeMayDoElsewhere() throws Exception {
        call("PUT", "/v1/sequences/hers");
        call("PUT", "/v1/sequences/his");
        String url = "jdbc:nextval://" + node.clientAddress() + "/";
        try (Connection connection = DriverManager.getConnection(url, "boss", PASSWORD);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE USER anna PASSWORD 'first'");
            statement.execute("GRANT USAGE ON SEQUENCE hers TO anna");
            HttpCaller anna = nobody.as("anna", "first");
            assertThat(call(anna, "POST", "/v1/sequences/hers/next").body()).isEqualTo("1\n");
            HttpResponse<String> his = call(anna, "POST", "/v1/sequences/his/next");
            assertThat(his.statusCode()).isEqualTo(403);
            assertThat(his.body()).contains("\"sqlstate\":\"42501\"");
            assertThat(call(anna, "PUT", "/v1/sequences/new").statusCode()).isEqualTo(403);
            statement.execute("ALTER USER anna PASSWORD 'second'");
            assertThat(call(anna, "POST", "/v1/sequences/hers/next").statusCode()).isEqualTo(401);
        }
        assertThat(call(nobody, "POST", "/v1/sequences/his/next").statusCode()).isEqualTo(401);
        assertThat(nobody.call("GET", "/api/sequences").statusCode())
                .as("on the machine itself the page needs no login")
                .isEqualTo(200);
    }

    @Test
    void givesNumbersAsStringsToWhoAsks() throws Exception {
        String wide = "/v1/sequences/wide";
        String[] json = {"Accept", "application/json"};
        assertThat(call(boss, "PUT", wide + "?start=9007199254740993&numbers=string").body())
                .contains("\"start\":\"9007199254740993\"");
        assertThat(call(boss, "POST", wide + "/next?numbers=string", json).body())
                .isEqualTo("{\"value\":\"9007199254740993\"}\n");
        assertThat(call(boss, "POST", wide + "/next?numbers=text", json).statusCode())
                .isEqualTo(400);
        assertThat(call(boss, "POST", wide + "/next?count=1&numbers=string", json).body())
                .isEqualTo("{\"values\":[\"9007199254740994\"]}\n");
        assertThat(call(boss, "GET", wide + "?numbers=string").body())
                .contains("\"last_value\":\"9007199254740994\"");
    }

    @Test
    void saysHowToWriteANameWithDots() throws Exception {
        assertThat(call(boss, "PUT", "/v1/sequences/5.10.0").body()).contains("write %225.10.0%22");
        assertThat(call(boss, "PUT", "/v1/sequences/release%2F5.9").body())
                .contains("write %22release%2F5.9%22");
        assertThat(call(boss, "PUT", "/v1/sequences/%22release%2F5.9%22").statusCode())
                .isEqualTo(201);
    }
}

package io.nextval.server.endpoint.http.api;

import static io.nextval.server.endpoint.http.api.ApiNode.PASSWORD;
import static io.nextval.server.endpoint.http.api.ApiNode.encoded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Idempotency keys in the query, the body and the headers of an HTTP request. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class IdempotencyKeyApiIT {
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
    void theSameKeyGetsTheSameNumber() throws Exception {
        api.call("PUT", "/v1/sequences/keyed");
        assertThat(api.call("POST", "/v1/sequences/keyed/next?key=a%20b").body()).isEqualTo("1\n");
        assertThat(api.call("POST", "/v1/sequences/keyed/next?key=a+b").body()).isEqualTo("1\n");
        assertThat(api.call("POST", "/v1/sequences/keyed/next?key=a%2Bb").body()).isEqualTo("2\n");
        assertThat(api.call("POST", "/v1/sequences/keyed/next").body()).isEqualTo("3\n");
        assertThat(api.call("POST", "/v1/sequences/keyed/next?key=").body())
                .contains("key is empty: is the variable set?");
        assertThat(api.call("POST", "/v1/sequences/keyed/next?key=c&count=2").statusCode())
                .isEqualTo(400);
        assertThat(api.call("POST", "/v1/sequences/keyed/next?key=c&key=d").statusCode())
                .isEqualTo(400);
        assertThat(api.call("POST", "/v1/sequences/keyed/next?key=c").body()).isEqualTo("4\n");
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
        try (Socket socket =
                new Socket(api.node().httpAddress().host(), api.node().httpAddress().port())) {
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
        api.call("PUT", "/v1/sequences/retried");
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
        api.call("PUT", "/v1/sequences/distinct");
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
}

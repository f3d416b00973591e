package io.nextval.server.endpoint.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.LoginUser;
import io.nextval.server.security.auth.LoginUsers;
import io.nextval.server.security.tls.ServerTls;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Calls at the HTTP port on real sockets, from any client and with any content. */
@Timeout(60)
final class HttpCallsIT {
    private static final int PATIENCE_MILLIS = 40_000;
    private static final String ASKED = "called";

    private final HttpPort port =
            new HttpPort(
                    new HostPort("127.0.0.1", 0),
                    SecurityConfig.TRUST,
                    new Authenticator(SecurityConfig.TRUST, new Nobody()),
                    ServerTls.OFF,
                    () -> CompletableFuture.completedFuture(""));

    private static final class Nobody implements LoginUsers {
        @Override
        public List<LoginUser> known() {
            return List.of();
        }

        @Override
        public CompletableFuture<List<LoginUser>> now() {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public boolean ready() {
            return true;
        }
    }

    @AfterEach
    void close() {
        port.close();
    }

    private void tellWhatIsCalled() {
        port.setApi(
                call ->
                        HttpReply.text(
                                        200,
                                        ASKED
                                                + ' '
                                                + call.method()
                                                + ' '
                                                + call.path()
                                                + ' '
                                                + call.parameters())
                                .now());
    }

    private String own() {
        return "127.0.0.1:" + port.address().port();
    }

    private Socket say(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.address().port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private String post(String path, String headers, String body) throws IOException {
        String request =
                "POST %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n%s\r\n%s"
                        .formatted(path, own(), headers, body);
        try (Socket socket = say(request)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String form(int length) {
        return "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: "
                + length
                + "\r\n";
    }

    @Test
    void acceptsQueryAndFormParameters() throws IOException {
        tellWhatIsCalled();
        assertThat(post("/v1/a%2Fb/c+d?key=x%26y", form(10), "key=%C3%BC"))
                .endsWith("called POST [a/b, c+d] {key=[x&y, ü]}\n");
    }

    @Test
    void reportsThatTheNodeIsStartingUntilTheApiIsAvailable() throws IOException {
        assertThat(post("/v1/any", "", ""))
                .startsWith("HTTP/1.1 503 ")
                .contains("Retry-After: 1\r\n", "application/problem+json", "is starting");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: http://evil.example",
                "Origin: null",
                "Origin: https://OWN",
                "Origin: http://127.0.0.1:1",
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Site: same-site",
                "Sec-Fetch-Site: none\r\nSec-Fetch-Site: cross-site",
                "Origin: http://OWN\r\nOrigin: http://evil.example"
            })
    void refusesCrossOriginCalls(String headers) throws IOException {
        tellWhatIsCalled();
        // The request of a plain HTML form.
        String sent = headers.replace("OWN", own()) + "\r\n" + form(5);
        assertThat(post("/v1/any", sent, "a=%41"))
                .startsWith("HTTP/1.1 403 ")
                .doesNotContain(ASKED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Origin: http://OWN\r\nSec-Fetch-Site: same-origin",
                "Sec-Fetch-Site: none"
            })
    void acceptsCallsFromProgramsAndFromTheSameOrigin(String headers) throws IOException {
        tellWhatIsCalled();
        String sent = headers.isEmpty() ? "" : headers.replace("OWN", own()) + "\r\n";
        assertThat(post("/v1/any", sent, "")).startsWith("HTTP/1.1 200 ").contains(ASKED);
    }

    @Test
    void refusesCallsThroughDnsRebinding() throws IOException {
        tellWhatIsCalled();
        String port = ":" + this.port.address().port();
        String request =
                String.join(
                        "\r\n",
                        "POST /v1/any HTTP/1.1",
                        "Host: evil.example%s",
                        "Origin: http://evil.example%s",
                        "Sec-Fetch-Site: same-origin",
                        "Connection: close",
                        "",
                        "");
        try (Socket socket = say(request.formatted(port, port))) {
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 403 ")
                    .doesNotContain(ASKED);
        }
    }

    @Test
    void refusesABodyThatIsTooLongOrNotAForm() throws IOException {
        tellWhatIsCalled();
        int most = ServerLimits.HTTP_BODY_BYTES.asInt();
        assertThat(post("/v1/any", form(most), "a".repeat(most))).startsWith("HTTP/1.1 200 ");
        assertThat(post("/v1/any", form(most + 1), "")).startsWith("HTTP/1.1 413 ");
        String chunk = "1000\r\n" + "a".repeat(0x1000) + "\r\n";
        assertThat(
                        post(
                                "/v1/any",
                                "Transfer-Encoding: chunked\r\n",
                                chunk.repeat(2) + "1\r\na\r\n"))
                .startsWith("HTTP/1.1 413 ")
                .contains("application/problem+json");
        assertThat(post("/v1/any", "Content-Type: application/json\r\nContent-Length: 2\r\n", "{}"))
                .startsWith("HTTP/1.1 415 ");
    }

    /** Lenient decoding would map all of these to the same key. */
    @ParameterizedTest
    @ValueSource(strings = {"%FF", "%zz", "%", "%C3"})
    void refusesTextThatIsNotUtf8(String text) throws IOException {
        tellWhatIsCalled();
        assertThat(post("/v1/any?key=" + text, "", "")).startsWith("HTTP/1.1 400 ");
        assertThat(post("/v1/" + text, "", "")).startsWith("HTTP/1.1 400 ");
        assertThat(post("/v1/any", form(4 + text.length()), "key=" + text))
                .startsWith("HTTP/1.1 400 ");
    }

    @Test
    void answersExpect100Continue() throws IOException {
        tellWhatIsCalled();
        assertThat(post("/v1/any", "Expect: 100-continue\r\n" + form(3), "a=b"))
                .startsWith("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 ");
    }
}

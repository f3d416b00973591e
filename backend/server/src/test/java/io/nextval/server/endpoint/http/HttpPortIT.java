package io.nextval.server.endpoint.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.LoginUser;
import io.nextval.server.security.auth.LoginUsers;
import io.nextval.server.security.tls.ServerTls;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The HTTP port on real sockets, with valid and invalid requests. */
@Timeout(60)
final class HttpPortIT {
    private static final int LIMIT = 256;
    private static final int PATIENCE_MILLIS = 40_000;
    private static final String CALL = "POST /v1/call HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";

    private final List<Socket> sockets = new ArrayList<>();
    private volatile String missing = "";
    private final HttpPort port =
            new HttpPort(
                    new HostPort("127.0.0.1", 0),
                    SecurityConfig.TRUST,
                    new Authenticator(SecurityConfig.TRUST, new Nobody()),
                    ServerTls.OFF,
                    () -> CompletableFuture.completedFuture(missing),
                    LIMIT);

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
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        port.close();
    }

    private Socket say(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.address().port());
        sockets.add(socket);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Sends the request, and reads until the connection closes. */
    private String answer(String request) throws IOException {
        try (Socket socket = say(request)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private String get(String path) throws IOException {
        return get(path, "h");
    }

    private String get(String path, String host) throws IOException {
        return answer(
                "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
    }

    @Test
    void reportsWhetherTheNodeIsReady() throws IOException {
        assertThat(get("/health/live"))
                .startsWith("HTTP/1.1 200 OK\r\n")
                .endsWith("\r\n\r\nlive\n");
        assertThat(get("/health/ready")).startsWith("HTTP/1.1 200 ").endsWith("\r\n\r\nready\n");
        missing = "group 1 has no leader";
        assertThat(get("/health/ready"))
                .startsWith("HTTP/1.1 503 ")
                .endsWith("\r\n\r\nnot ready: group 1 has no leader\n");
        assertThat(get("/health/live")).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void answersWhileAThousandClientsSendIncompleteRequests() throws IOException {
        for (int i = 0; i < 1_000; i++) {
            say(i % 2 == 0 ? "G" : "GET /health/live HTTP/1.1\r\nHost:");
            if (i % 100 == 0) {
                assertThat(get("/health/ready")).startsWith("HTTP/1.1 200 ");
            }
        }
        assertThat(get("/health/live")).startsWith("HTTP/1.1 200 ");
    }

    @Test
    @Tag("thorough")
    void timesOutAnIncompleteRequest() throws IOException {
        assertThat(say("GET /health/live").getInputStream().read()).isEqualTo(-1);
    }

    @Test
    @Tag("thorough")
    void closesAConnectionWhoseResponseIsNotReadyInTime() throws IOException {
        port.addPage("/never", request -> new CompletableFuture<>());
        assertThat(get("/never", "localhost")).isEmpty();
    }

    @Test
    void answersOneRequestAfterTheOtherOnAConnection() throws IOException {
        CompletableFuture<HttpReply> late = new CompletableFuture<>();
        port.addPage("/late", request -> late);
        port.addPage(
                "/now",
                request -> {
                    late.complete(HttpReply.text(200, "late"));
                    return HttpReply.text(200, "now " + request.parameter("a")).now();
                });
        Socket both = say("GET /late HTTP/1.1\r\nHost: [::1]:80\r\n\r\n");
        both.getOutputStream()
                .write(
                        "GET /now?a=%3Cb%3E HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
        assertThat(late).isNotDone();
        assertThat(get("/now", "localhost:1")).endsWith("\r\n\r\nnow \n");
        String answers =
                new String(both.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertThat(answers).contains("\r\n\r\nlate\nHTTP/1.1 200 OK").endsWith("\r\n\r\nnow <b>\n");
    }

    @Test
    void answersADeepPipelineInOrderAfterTheClientHasEndedItsOutput() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        port.setApi(
                request ->
                        CompletableFuture.supplyAsync(
                                () -> HttpReply.text(200, "call " + calls.incrementAndGet())));
        Socket socket = say(CALL.repeat(300));
        socket.shutdownOutput();
        assertThat(rest(socket).lines().filter(line -> line.startsWith("call ")))
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, 300).mapToObj(i -> "call " + i).toList());
    }

    /** Closing a socket that has unread input discards its unsent output. */
    @Test
    void sendsTheLastResponseAlthoughMoreRequestsFollow() throws IOException {
        String large = "x".repeat(4 << 20);
        port.setApi(request -> HttpReply.text(200, large).with("Connection", "close").now());
        assertThat(rest(say(CALL.repeat(500))).length()).isGreaterThan(large.length());
    }

    @Test
    void answersARunningCallBeforeItStopsAndStartsNoOther() throws Exception {
        CompletableFuture<HttpReply> late = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        port.setApi(
                request -> {
                    calls.incrementAndGet();
                    return late;
                });
        Socket running = say(CALL.repeat(2));
        await().until(() -> calls.get() == 1);

        Thread stopping = new Thread(port::close);
        stopping.start();
        await().pollInterval(Duration.ofMillis(5))
                .until(
                        () ->
                                stopping.getState() == Thread.State.TIMED_WAITING
                                        || !stopping.isAlive());
        late.complete(HttpReply.text(200, "late"));

        assertThat(rest(running)).contains("\r\n\r\nlate\n");
        stopping.join();
        assertThat(calls).hasValue(1);
    }

    private static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }

    @Test
    void sendsNoBodyForAHead() throws IOException {
        assertThat(answer("HEAD /health/live HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.1 200 ")
                .contains("content-length: 5\r\n")
                .endsWith("\r\n\r\n");
    }

    @Test
    void refusesOversizedAndMalformedRequests() throws IOException {
        assertThat(answer("hello\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        assertThat(answer("GET /" + "x".repeat(9_000))).startsWith("HTTP/1.1 414 ");
        assertThat(answer("GET / HTTP/1.1\r\nA: " + "x".repeat(9_000))).startsWith("HTTP/1.1 431 ");
        assertThat(get("/%zz", "localhost")).startsWith("HTTP/1.1 400 ");
    }

    @Test
    void changesNothing() throws IOException {
        assertThat(answer("POST /health/live HTTP/1.1\r\nContent-Length: 3\r\n\r\nabc"))
                .startsWith("HTTP/1.1 405 ")
                .contains("Allow: GET, HEAD\r\n");
        assertThat(answer("GET /health/live HTTP/1.1\r\nContent-Length: 3\r\n\r\nabc"))
                .startsWith("HTTP/1.1 413 ");
    }

    @Test
    void refusesPagesForANonLoopbackHostHeader() throws IOException {
        port.addPage("/", request -> HttpReply.text(200, "shown").now());
        for (String own :
                List.of("127.0.0.1", "127.0.0.1:7652", "localhost:9", "[::1]", "[::1]:9")) {
            assertThat(get("/", own)).startsWith("HTTP/1.1 200 ");
        }
        for (String name :
                List.of("evil.example", "localhost.evil.example", "127.0.0.1.x", "", "a b")) {
            assertThat(get("/", name)).startsWith("HTTP/1.1 403 ").doesNotContain("shown");
        }
        assertThat(answer("GET / HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 403 ");
        assertThat(get("/other", "localhost")).startsWith("HTTP/1.1 404 ");
    }

    @Test
    void sendsSecurityHeaders() throws IOException {
        assertThat(get("/health/live"))
                .contains("content-security-policy: default-src 'none'; ")
                .contains("frame-ancestors 'none'")
                .contains("x-content-type-options: nosniff\r\n")
                .contains("referrer-policy: no-referrer\r\n")
                .contains("cache-control: no-store\r\n");
    }
}

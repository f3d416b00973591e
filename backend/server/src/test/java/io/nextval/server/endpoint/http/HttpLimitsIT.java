package io.nextval.server.endpoint.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.LoginUser;
import io.nextval.server.security.auth.LoginUsers;
import io.nextval.server.security.tls.ServerTls;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** The HTTP port at its limits, on real sockets: a request is either executed or gets 503. */
@Timeout(60)
final class HttpLimitsIT {
    private static final int LIMIT = 300;
    private static final String CALL = "POST /v1/call HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
    private static final String HEALTH = "GET /health/live HTTP/1.1\r\n\r\n";
    private static final String OK = "HTTP/1.1 200 ";

    private final List<Socket> sockets = new ArrayList<>();
    private final CompletableFuture<HttpReply> late = new CompletableFuture<>();
    private final AtomicInteger executed = new AtomicInteger();
    private final HttpPort port =
            new HttpPort(
                    new HostPort("127.0.0.1", 0),
                    SecurityConfig.TRUST,
                    new Authenticator(SecurityConfig.TRUST, new Nobody()),
                    ServerTls.OFF,
                    () -> CompletableFuture.completedFuture(""),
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

    @BeforeEach
    void answerLate() {
        HttpHandler handler =
                request -> {
                    executed.incrementAndGet();
                    return late;
                };
        port.setApi(handler);
        port.addPage("/late", handler);
    }

    @AfterEach
    void close() throws IOException {
        release();
        for (Socket socket : sockets) {
            socket.close();
        }
        port.close();
    }

    @Test
    void answersTheConnectionThatANewOneDisplaces() throws IOException {
        Socket call = hold(CALL, 1).get(0);
        List<Socket> idle = new ArrayList<>();
        for (int i = 0; i < LIMIT; i++) {
            idle.add(send(HEALTH));
            assertThat(reply(idle.get(i))).startsWith(OK);
        }

        assertThat(reply(send(HEALTH))).startsWith(OK);

        write(idle.get(0), CALL);
        assertRefused(idle.get(0), "too many HTTP connections");
        release();
        assertThat(reply(call)).startsWith(OK);
        assertThat(executed).hasValue(1);
    }

    @Test
    void refusesCallsBeyondTheLimitButNoHealthCheck() throws IOException {
        List<Socket> calls = hold(CALL, LIMIT);

        assertRefused(send(CALL), "too many API requests");
        assertThat(reply(send(HEALTH))).startsWith(OK);

        assertThat(executed).hasValue(LIMIT);
        assertAnswered(calls);
        assertThat(reply(send(CALL))).startsWith(OK);
    }

    @Test
    void answersThePageRequestThatANewOneDisplaces() throws IOException {
        String page = "GET /late HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
        Socket oldest = hold(page, 1).get(0);
        List<Socket> others = hold(page, ServerLimits.HTTP_PAGES.asInt() - 1);

        assertThat(reply(send(HEALTH))).startsWith(OK);

        assertAnswered(others);
        assertRefused(oldest, "too many page requests");
    }

    @Test
    void limitsOnlyLargeRequests() throws IOException {
        int lines = ServerLimits.HTTP_SMALL_REQUEST_BYTES.asInt() / 128;
        String large = CALL.replace("\r\n\r\n", "\r\n" + "a: b\r\n".repeat(lines) + "\r\n");
        int limit = ServerLimits.HTTP_LARGE_REQUESTS.asInt();
        List<Socket> calls = hold(large, limit);

        assertRefused(send(large), "too many large requests");
        calls.addAll(hold(CALL, 1));

        assertThat(executed).hasValue(limit + 1);
        assertAnswered(calls);
        assertThat(reply(send(large))).startsWith(OK);
    }

    /** Sends the request on new connections, and waits until the handler has them all. */
    private List<Socket> hold(String request, int count) throws IOException {
        int expected = executed.get() + count;
        List<Socket> held = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            held.add(send(request));
        }
        await().until(() -> executed.get() == expected);
        return held;
    }

    private void release() {
        late.complete(HttpReply.text(200, "late"));
    }

    private void assertAnswered(List<Socket> held) throws IOException {
        release();
        for (Socket socket : held) {
            assertThat(reply(socket)).startsWith(OK);
        }
    }

    private static void assertRefused(Socket socket, String reason) throws IOException {
        assertThat(reply(socket))
                .startsWith("HTTP/1.1 503 ")
                .contains("Retry-After: 1\r\n", "connection: close\r\n", reason);
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }

    private Socket send(String request) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.address().port());
        sockets.add(socket);
        socket.setSoTimeout(40_000);
        write(socket, request);
        return socket;
    }

    private static void write(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads one response, whose body is one line. */
    private static String reply(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        StringBuilder text = new StringBuilder();
        boolean inBody = false;
        for (int next = in.read(); next >= 0; next = in.read()) {
            text.append((char) next);
            if (next == '\n' && inBody) {
                break;
            }
            inBody |= next == '\n' && text.indexOf("\r\n\r\n") >= 0;
        }
        return text.toString();
    }
}

package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** The proxy does to a connection what the faults claim. */
@Timeout(60)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the whole loopback range")
class LinkTest {
    private static final int SILENCE_MILLIS = 200;

    private final InetSocketAddress proxy = new InetSocketAddress("127.0.1.2", FreePorts.next());

    @Test
    void holdsOneDirectionAndDeliversItLate() throws IOException {
        try (ServerSocket target = listen();
                Link link = new Link(proxy, null);
                Socket client = connect();
                Socket server = accept(target, client)) {
            link.requests().block();
            client.getOutputStream().write(1);
            server.getOutputStream().write(2);

            assertThat(client.getInputStream().read()).isEqualTo(2);
            server.setSoTimeout(SILENCE_MILLIS);
            assertThatThrownBy(server.getInputStream()::read)
                    .isInstanceOf(SocketTimeoutException.class);

            link.requests().unblock();
            server.setSoTimeout(0);
            assertThat(server.getInputStream().read()).isOne();
            assertThat(link.replies().hits()).isZero();
        }
    }

    @Test
    void holdsDataWithoutPollingUntilTheConnectionIsReset() throws IOException {
        try (ServerSocket target = listen();
                Link link = new Link(proxy, null);
                Socket client = connect();
                Socket server = accept(target, client)) {
            link.requests().block();
            client.getOutputStream().write(1);
            await().until(LinkTest::aThreadWaitsWithoutTimeout);

            link.reset();

            assertThat(server.getInputStream().read()).isEqualTo(-1);
            await().until(() -> !aThreadWaitsWithoutTimeout());
        }
    }

    private static boolean aThreadWaitsWithoutTimeout() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("link"))
                .anyMatch(thread -> thread.getState() == Thread.State.WAITING);
    }

    @Test
    void delaysDataAndThenPassesOnTheEndOfTheStream() throws IOException {
        Duration delay = Duration.ofMillis(SILENCE_MILLIS);
        try (ServerSocket target = listen();
                Link link = new Link(proxy, null);
                Socket client = connect();
                Socket server = accept(target, client)) {
            link.requests().addDelay(delay);
            long sent = System.nanoTime();
            client.getOutputStream().write(1);
            client.shutdownOutput();

            assertThat(server.getInputStream().readAllBytes()).containsExactly(1);
            assertThat(System.nanoTime() - sent).isGreaterThanOrEqualTo(delay.toNanos());
            assertThat(link.requests().hits()).isOne();
        }
    }

    @Test
    void refusesConnectionsWhileItsTargetDoes() throws IOException {
        try (Link link = new Link(proxy, null)) {
            try (ServerSocket target = listen();
                    Socket client = connect()) {
                accept(target, client).close();
            }
            link.reset();

            await().untilAsserted(
                            () ->
                                    assertThatThrownBy(() -> open().close())
                                            .isInstanceOf(ConnectException.class));
        }
    }

    private ServerSocket listen() throws IOException {
        return new ServerSocket(proxy.getPort(), 50, InetAddress.getLoopbackAddress());
    }

    private Socket open() throws IOException {
        return new Socket(proxy.getAddress(), proxy.getPort());
    }

    private Socket connect() {
        return await().ignoreException(ConnectException.class)
                .until(this::open, Socket::isConnected);
    }

    /** Skips the empty connections with which the proxy probes its target. */
    private static Socket accept(ServerSocket target, Socket client) throws IOException {
        client.getOutputStream().write(0);
        while (true) {
            Socket server = target.accept();
            if (server.getInputStream().read() == 0) {
                return server;
            }
            server.close();
        }
    }
}

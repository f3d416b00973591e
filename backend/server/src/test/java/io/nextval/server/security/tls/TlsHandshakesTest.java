package io.nextval.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.nextval.authority.TestAuthority;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.config.TlsConfig;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** More concurrent handshakes than the node processes at once. */
@Timeout(120)
final class TlsHandshakesTest {
    @TempDir private Path directory = Path.of("");

    /** The first bytes of a client with TLS. */
    private static ByteBuf hello() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine("localhost", 1);
        engine.setUseClientMode(true);
        ByteBuffer bytes = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), bytes);
        return Unpooled.wrappedBuffer(bytes.flip());
    }

    private static void occupy(Executor handshakes, int tasks, CountDownLatch until) {
        for (int i = 0; i < tasks; i++) {
            handshakes.execute(
                    () -> {
                        try {
                            until.await();
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                        }
                    });
        }
    }

    /** Otherwise unauthenticated clients could prevent a node from rejoining. */
    @Test
    void handshakesOfNodesDoNotWaitForThoseOfClients() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        ServerTls tls = required(authority.issue("node", "DNS:localhost"), authority.cert());
        CountDownLatch until = new CountDownLatch(1);
        EmbeddedChannel node = new EmbeddedChannel(tls.fromPeer());
        try {
            int waiting = ServerLimits.TLS_HANDSHAKES_WAITING.asInt();
            occupy(tls.clientHandshakes(), ServerTls.THREADS + waiting, until);
            node.writeInbound(hello());
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            () -> {
                                node.runPendingTasks();
                                return !node.outboundMessages().isEmpty();
                            });
        } finally {
            until.countDown();
            tls.close();
        }
        node.finishAndReleaseAll();
    }

    @Test
    void endsAConnectionBeyondTheHandshakesThatMayWait() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        ServerTls tls = required(authority.issue("node", "DNS:localhost"), null);
        CountDownLatch until = new CountDownLatch(1);
        int waiting = ServerLimits.TLS_HANDSHAKES_WAITING.asInt();
        EmbeddedChannel last = new EmbeddedChannel(tls.clientHandler());
        EmbeddedChannel tooLate = new EmbeddedChannel(tls.clientHandler());
        try {
            occupy(tls.clientHandshakes(), ServerTls.THREADS + waiting - 1, until);
            last.writeInbound(hello());
            assertThatThrownBy(() -> tooLate.writeInbound(hello()))
                    .hasStackTraceContaining("too many TLS handshakes are queued");
            assertThat(tooLate.isOpen()).isFalse();
            assertThat(last.isOpen()).isTrue();
            assertThat(last.outboundMessages()).isEmpty();
        } finally {
            until.countDown();
            tls.close();
        }
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> {
                            last.runPendingTasks();
                            return !last.outboundMessages().isEmpty();
                        });
        last.finishAndReleaseAll();
        tooLate.finishAndReleaseAll();
    }

    private ServerTls required(TestAuthority.Issued own, @Nullable Path ca) {
        HostPort any = new HostPort("127.0.0.1", 0);
        TlsConfig tls = new TlsConfig(TlsConfig.Mode.REQUIRE, own.cert(), own.key(), ca);
        return ServerTls.of(
                new NodeConfig("n1", directory, any, null, any, any, Map.of())
                        .with(
                                new SecurityConfig(
                                        Auth.TRUST, SecurityConfig.SUPERUSER, null, false, tls)));
    }
}

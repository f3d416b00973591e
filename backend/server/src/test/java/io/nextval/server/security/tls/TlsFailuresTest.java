package io.nextval.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.buffer.ByteBufAllocator;
import io.nextval.authority.TestAuthority;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLProtocolException;

/** A node that stops during a handshake has refused nothing, so its peers log no warning. */
@Timeout(60)
final class TlsFailuresTest {
    @Test
    void recognisesAHandshakeThatTheClientAborts(@TempDir Path directory) throws Exception {
        TestAuthority.Issued own = new TestAuthority(directory, "ca").issue("n1", "IP:127.0.0.1");
        TlsContexts contexts =
                TlsContexts.load(
                        new TlsContexts.Files(
                                own.cert(), own.key(), null, null, new PeerHosts(List.of())));
        SSLEngine server = contexts.clients().newEngine(ByteBufAllocator.DEFAULT);
        SSLEngine client = contexts.toCluster().createSSLEngine();
        client.setUseClientMode(true);
        deliver(client, server);
        while (server.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            server.wrap(ByteBuffer.allocate(0), ByteBuffer.allocate(1 << 16));
        }
        client.closeOutbound();

        Throwable failure = catchThrowable(() -> deliver(client, server));

        assertThat(failure).isInstanceOf(SSLException.class).matches(TlsFailures::isBrokenOff);
    }

    /** The message is that of JDK 25, which answers an aborted handshake with this alert. */
    @Test
    void distinguishesAnAbortedHandshakeFromARefusal() {
        assertThat(TlsFailures.isBrokenOff(alert("unexpected_message"))).isTrue();
        assertThat(TlsFailures.isBrokenOff(alert("bad_certificate"))).isFalse();
    }

    private static SSLException alert(String name) {
        return new SSLProtocolException("(" + name + ") Received fatal alert: " + name);
    }

    private static void deliver(SSLEngine from, SSLEngine to) throws SSLException {
        ByteBuffer records = ByteBuffer.allocate(1 << 16);
        from.wrap(ByteBuffer.allocate(0), records);
        to.unwrap(records.flip(), ByteBuffer.allocate(1 << 16));
        for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
    }
}

package io.nextval.server.security.tls;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.nextval.client.tls.Credentials;
import io.nextval.server.config.HostPort;

import java.nio.ByteBuffer;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A handshake in memory, in which a node's certificate is both the server's and the client's. Each
 * side checks the other as a peer does that has the same {@code tls_ca} and another certificate.
 * Stateless.
 */
final class TrialHandshake {
    /** A handshake takes two round trips, and each side reads at most one record in a step. */
    private static final int STEPS_MAX = 200;

    private static final int BUFFER_BYTES = 1 << 17;

    private TrialHandshake() {}

    /**
     * Returns why the other nodes would refuse the certificate; empty if they would accept it.
     *
     * @param signed verifies a chain against {@code tls_ca}
     * @param host the host at which they reach this node
     */
    static String refusal(Credentials own, X509ExtendedTrustManager signed, String host) {
        PeerHosts hosts = new PeerHosts(List.of(new HostPort(host, 0)));
        PeerTrustManager peer = new PeerTrustManager(signed, null, hosts);
        try {
            SSLEngine server =
                    TlsContexts.server(own)
                            .trustManager(peer)
                            .clientAuth(ClientAuth.REQUIRE)
                            .build()
                            .newEngine(UnpooledByteBufAllocator.DEFAULT);
            SSLEngine client =
                    TlsContexts.client(peer)
                            .keyManager(own.keyManager())
                            .build()
                            .newEngine(UnpooledByteBufAllocator.DEFAULT, host, 0);
            return completes(client, server) ? "" : "the handshake does not complete";
        } catch (SSLException | RuntimeException e) {
            return TlsFailures.describe(e);
        }
    }

    private static boolean completes(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer plaintext = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        boolean clientDone = false;
        boolean serverDone = false;
        for (int i = 0; i < STEPS_MAX && !(clientDone && serverDone); i++) {
            clientDone |= step(client, toClient, toServer, plaintext);
            serverDone |= step(server, toServer, toClient, plaintext);
        }
        return clientDone && serverDone;
    }

    /** Does what the engine needs next; returns true if that finishes its handshake. */
    private static boolean step(
            SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plaintext)
            throws SSLException {
        for (Runnable task = engine.getDelegatedTask();
                task != null;
                task = engine.getDelegatedTask()) {
            task.run();
        }
        SSLEngineResult result;
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            result = engine.wrap(ByteBuffer.allocate(0), out);
        } else {
            result = engine.unwrap(in.flip(), plaintext);
            in.compact();
        }
        return result.getHandshakeStatus() == HandshakeStatus.FINISHED;
    }
}

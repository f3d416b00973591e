package io.nextval.client.connection;

import io.nextval.client.tls.Tls;
import io.nextval.wire.Welcome;

import java.net.Socket;
import java.util.UUID;

/**
 * The identity of the server at the other end of a link.
 *
 * @param node the node id that the server reports
 * @param incarnation the random id of its process, also self-reported
 * @param key the fingerprint of the public key whose private key the server proved to hold in the
 *     TLS handshake; without TLS, {@link #LOOPBACK} or {@link #OPEN}
 */
public record Peer(String node, UUID incarnation, String key) {
    /** No TLS, on a loopback connection. */
    static final String LOOPBACK = "loopback";

    /** No TLS, on any other connection. */
    static final String OPEN = "open";

    /** Identifies the server that sent this Welcome on this socket. */
    static Peer of(Welcome welcome, Socket secured) {
        String key = Tls.serverKey(secured);
        if (key == null) {
            key = secured.getInetAddress().isLoopbackAddress() ? LOOPBACK : OPEN;
        }
        return new Peer(welcome.nodeId(), welcome.incarnation(), key);
    }
}

package io.nextval.server.security.tls;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies that a TLS peer is a node of this cluster. Its certificate must be signed by {@code
 * tls_ca}, and must name the host that this node connected to or, for an inbound connection, one of
 * the {@link PeerHosts}. The host check keeps clients, whose certificates {@code tls_ca} also
 * signs, from acting as nodes. This node's own certificate is always trusted, because the node
 * connects to itself and only it has the key. Thread-safe.
 *
 * <p>A connection that carries only notices needs a certificate that a node could have, for any
 * host: one that names a host and is valid for servers.
 *
 * <p>On the client port no hosts are checked, and any certificate signed by {@code tls_ca} is
 * accepted.
 */
final class PeerTrustManager extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager chainVerifier;
    private final @Nullable X509Certificate own;
    private final @Nullable PeerHosts hosts;

    /**
     * @param chainVerifier verifies the certificate chain
     * @param own this node's certificate; null to check it like any other
     * @param hosts the hosts of all nodes; null on a port that clients connect to
     */
    PeerTrustManager(
            X509ExtendedTrustManager chainVerifier,
            @Nullable X509Certificate own,
            @Nullable PeerHosts hosts) {
        this.chainVerifier = chainVerifier;
        this.own = own;
        this.hosts = hosts;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        if (chain[0].equals(own)) {
            return;
        }
        chainVerifier.checkClientTrusted(chain, type, engine);
        if (hosts == null || hosts.include(chain[0])) {
            return;
        } else if (!ServerTls.NOTICES.equals(engine.getHandshakeApplicationProtocol())
                || HostNames.names(chain[0]).isEmpty()) {
            throw new CertificateException(hosts.refusal(chain[0]));
        }
        chainVerifier.checkServerTrusted(chain, "UNKNOWN"); // the key exchange of TLS 1.3
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        if (chain[0].equals(own)) {
            return;
        }
        chainVerifier.checkServerTrusted(chain, type, engine);
        checkHost(chain, engine.getPeerHost());
    }

    private static void checkHost(X509Certificate[] chain, @Nullable String host)
            throws CertificateException {
        if (host == null || !HostNames.matches(chain[0], host)) {
            throw new CertificateException(
                    "its certificate is for "
                            + HostNames.names(chain[0])
                            + ", not for "
                            + host
                            + ", the host that this node connected to");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        throw new CertificateException("certificate checks require an SSLEngine");
    }

    /** Used by the node's internal client, which connects with sockets. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        if (chain[0].equals(own)) {
            return;
        }
        chainVerifier.checkServerTrusted(chain, type, socket);
        checkHost(
                chain,
                socket instanceof SSLSocket tls ? tls.getHandshakeSession().getPeerHost() : null);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw new CertificateException("certificate checks require an SSLEngine");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw new CertificateException("certificate checks require an SSLEngine");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chainVerifier.getAcceptedIssuers();
    }
}

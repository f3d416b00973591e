package io.nextval.server.security.tls;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Checks that the other side is a node: its certificate is signed by tls_ca, and it is for the host
 * that the connection was made to, or, of a node that connects, for one of the {@link PeerHosts}.
 * The second keeps clients, whose certificates tls_ca signs as well, from taking part as nodes. Who
 * shows this node's own certificate has its key, so it is this node: a node talks to itself, too.
 *
 * <p>At the client port, where there are no hosts to be checked, whoever tls_ca has signed is let
 * in.
 */
final class PeerTrustManager extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager signed;
    private final X509Certificate own;
    private final @Nullable PeerHosts hosts;

    /**
     * @param signed checks who signed
     * @param own this node's certificate
     * @param hosts of all nodes of the cluster; null if those that connect may be clients
     */
    PeerTrustManager(
            X509ExtendedTrustManager signed, X509Certificate own, @Nullable PeerHosts hosts) {
        this.signed = signed;
        this.own = own;
        this.hosts = hosts;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        if (chain[0].equals(own)) {
            return;
        }
        signed.checkClientTrusted(chain, type, engine);
        if (hosts != null && !hosts.include(chain[0])) {
            throw new CertificateException(hosts.refusal(chain[0]));
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        if (chain[0].equals(own)) {
            return;
        }
        signed.checkServerTrusted(chain, type, engine);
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

    /** Of the node's own client, which uses sockets. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        if (chain[0].equals(own)) {
            return;
        }
        signed.checkServerTrusted(chain, type, socket);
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
        return signed.getAcceptedIssuers();
    }
}

package io.nextval.server.security.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.NetUtil;
import io.nextval.client.tls.Credentials;
import io.nextval.client.tls.PemFile;
import io.nextval.client.tls.TlsException;
import io.nextval.client.tls.Trust;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS contexts built from one version of the PEM files. Immutable; {@link CertificateReloader}
 * replaces it when the files change.
 *
 * @param clients for the client port
 * @param peerServer for inbound connections from nodes; null without {@code tls_ca}
 * @param peerClient for outbound connections to nodes; null without {@code tls_ca}
 * @param own this node's certificate chain and key
 * @param signed verifies a chain against {@code tls_ca}; null without that file
 * @param firstToExpire see {@link ChainExpiry}
 * @param toCluster for the node's internal client
 * @param forwarding for connections that carry a client's bytes to another node; it presents no
 *     certificate, because a node's certificate may act for any user
 */
record TlsContexts(
        SslContext clients,
        @Nullable SslContext peerServer,
        @Nullable SslContext peerClient,
        Credentials own,
        @Nullable X509ExtendedTrustManager signed,
        X509Certificate firstToExpire,
        SSLContext toCluster,
        SslContext forwarding) {
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** The PEM files, and the hosts that certificates must name. */
    record Files(
            Path cert, Path key, @Nullable Path ca, @Nullable String ownHost, PeerHosts hosts) {}

    /**
     * Loads and validates the files.
     *
     * @throws TlsException with the problem and the remedy
     */
    static TlsContexts load(Files files) throws TlsException {
        Credentials own = Credentials.read("tls_cert", files.cert, "tls_key", files.key);
        X509Certificate certificate = own.chain().get(0);
        checkOwn(files, certificate);
        Path ca = files.ca;
        X509ExtendedTrustManager signed =
                ca == null ? null : Trust.in(PemFile.certificates("tls_ca", ca));
        X509ExtendedTrustManager trust = signed == null ? Trust.inJvm() : signed;
        X509Certificate firstToExpire =
                ChainExpiry.first(own.chain(), List.of(trust.getAcceptedIssuers()));
        try {
            if (signed == null) {
                PeerTrustManager jvm = new PeerTrustManager(trust, certificate, files.hosts);
                return new TlsContexts(
                        server(own).clientAuth(ClientAuth.NONE).build(),
                        null,
                        null,
                        own,
                        null,
                        firstToExpire,
                        toCluster(null, jvm),
                        client(jvm).build());
            }
            PeerTrustManager peers = new PeerTrustManager(signed, certificate, files.hosts);
            return new TlsContexts(
                    server(own)
                            .trustManager(new PeerTrustManager(signed, certificate, null))
                            .clientAuth(ClientAuth.OPTIONAL)
                            .build(),
                    server(own).trustManager(peers).clientAuth(ClientAuth.REQUIRE).build(),
                    client(peers).keyManager(own.keyManager()).build(),
                    own,
                    signed,
                    firstToExpire,
                    toCluster(own, peers),
                    client(peers).build());
        } catch (SSLException | IllegalArgumentException e) {
            throw new TlsException(
                    "tls_cert " + files.cert + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** This node's certificate. */
    X509Certificate certificate() {
        return own.chain().get(0);
    }

    /** Returns why nodes that reach this one at the host would refuse it; empty if they do not. */
    String refusalAt(String host) {
        return signed == null ? "" : TrialHandshake.refusal(own, signed, host);
    }

    /**
     * @param own the certificate with which the node acts for its users under {@code auth=cert};
     *     may be null
     */
    private static SSLContext toCluster(@Nullable Credentials own, PeerTrustManager check)
            throws TlsException {
        KeyManager[] keys = own == null ? new KeyManager[0] : new KeyManager[] {own.keyManager()};
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {check}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new TlsException("this JVM has no usable TLS: " + e, e);
        }
    }

    private static void checkOwn(Files files, X509Certificate certificate) throws TlsException {
        try {
            certificate.checkValidity();
        } catch (CertificateException e) {
            throw new TlsException(
                    "tls_cert "
                            + files.cert
                            + " is valid from "
                            + certificate.getNotBefore().toInstant()
                            + " to "
                            + certificate.getNotAfter().toInstant()
                            + ", not now; renew it",
                    e);
        }
        String host = files.ownHost;
        if (host != null && !HostNames.matches(certificate, host)) {
            throw new TlsException(
                    "tls_cert "
                            + files.cert
                            + " is for "
                            + HostNames.names(certificate)
                            + ", but the other nodes reach this node at "
                            + host
                            + " and will refuse it; issue a certificate with subjectAltName = "
                            + (NetUtil.createByteArrayFromIpAddressString(host) == null
                                    ? "DNS:"
                                    : "IP:")
                            + host);
        }
    }

    static SslContextBuilder server(Credentials own) {
        return SslContextBuilder.forServer(own.keyManager())
                .sslProvider(SslProvider.JDK)
                .protocols(PROTOCOLS);
    }

    /**
     * Disables the "HTTPS" host name check, because {@link PeerTrustManager} applies a stricter
     * one.
     */
    static SslContextBuilder client(PeerTrustManager check) {
        return SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .protocols(PROTOCOLS)
                .endpointIdentificationAlgorithm(null)
                .trustManager(check);
    }
}

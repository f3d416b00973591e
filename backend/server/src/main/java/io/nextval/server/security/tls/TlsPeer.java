package io.nextval.server.security.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.nextval.client.tls.ChannelBinding;

import org.jspecify.annotations.Nullable;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;

import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;

/** The TLS properties of a client connection. Call on its event loop, after the handshake. */
public final class TlsPeer {
    /** The hosts of the cluster's nodes, which distinguish node from client certificates. */
    static final AttributeKey<PeerHosts> NODES = AttributeKey.valueOf(TlsPeer.class, "nodes");

    private TlsPeer() {}

    /** True if the connection is encrypted. */
    public static boolean encrypted(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    /**
     * The common name in the client's certificate, which tls_ca has signed; null if there is no
     * certificate, or not exactly one usable name in it.
     */
    public static @Nullable String commonName(Channel channel) {
        X509Certificate certificate = certificate(channel);
        return certificate == null ? null : commonName(certificate);
    }

    /**
     * True if the peer is a node of the cluster, by the same test as at the Raft port. Such a peer
     * has full control there, so it may act for any user here.
     */
    public static boolean isNode(Channel channel) {
        X509Certificate certificate = certificate(channel);
        PeerHosts nodes = channel.attr(NODES).get();
        return certificate != null
                && (certificate.equals(own(channel))
                        || (nodes != null && nodes.include(certificate)));
    }

    private static @Nullable X509Certificate certificate(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            return null;
        }
        try {
            return tls.engine().getSession().getPeerCertificates()[0]
                            instanceof X509Certificate certificate
                    ? certificate
                    : null;
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    private static @Nullable X509Certificate own(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        Certificate[] own = tls == null ? null : tls.engine().getSession().getLocalCertificates();
        return own != null && own.length > 0 && own[0] instanceof X509Certificate certificate
                ? certificate
                : null;
    }

    static @Nullable String commonName(X509Certificate certificate) {
        String found = null;
        try {
            for (Rdn part :
                    new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.size() > 1) {
                    return null;
                }
                if (part.getType().equalsIgnoreCase("CN")) {
                    if (found != null || !(part.getValue() instanceof String name)) {
                        return null;
                    }
                    found = name;
                }
            }
        } catch (InvalidNameException e) {
            return null;
        }
        return found == null || found.isEmpty() || found.indexOf('\0') >= 0 ? null : found;
    }

    /**
     * Data of the channel binding {@code tls-server-end-point} for SCRAM-SHA-256-PLUS; null without
     * TLS, or if this node's certificate has none.
     */
    public static byte @Nullable [] channelBinding(Channel channel) {
        X509Certificate own = own(channel);
        return own == null ? null : ChannelBinding.of(own);
    }
}

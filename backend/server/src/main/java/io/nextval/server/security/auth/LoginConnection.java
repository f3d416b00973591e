package io.nextval.server.security.auth;

import org.jspecify.annotations.Nullable;

/**
 * What a login goes by besides name and password: the connection that it came by.
 *
 * @param network what its logins are counted under: its address without the port, or the network of
 *     an IPv6 address
 * @param address its address with the port
 * @param tls true if the connection is encrypted
 * @param binding the server's certificate as {@code tls-server-end-point} has it; null without TLS,
 *     or if the certificate's kind has none
 * @param certificateName the common name of the client's verified certificate; null without one
 * @param node true if the certificate is that of a node of the cluster, which may speak for users
 */
@SuppressWarnings("ArrayRecordComponent") // connections are never compared
public record LoginConnection(
        String network,
        String address,
        boolean tls,
        byte @Nullable [] binding,
        @Nullable String certificateName,
        boolean node) {
    /** That of a client. */
    public LoginConnection(
            String network,
            String address,
            boolean tls,
            byte @Nullable [] binding,
            @Nullable String certificateName) {
        this(network, address, tls, binding, certificateName, false);
    }
}

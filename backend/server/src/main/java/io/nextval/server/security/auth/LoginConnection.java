package io.nextval.server.security.auth;

import org.jspecify.annotations.Nullable;

/**
 * The properties of a connection that a login depends on.
 *
 * @param network the key under which its logins are counted: the address without the port, or the
 *     network of an IPv6 address
 * @param address the address with the port
 * @param tls true if the connection is encrypted
 * @param binding the {@code tls-server-end-point} channel binding; null without TLS, or if the
 *     server's certificate type has none
 * @param certificateName the common name of the client's verified certificate; null without one
 * @param node true if the certificate belongs to a node of the cluster, which may act for users
 */
@SuppressWarnings("ArrayRecordComponent") // connections are never compared
public record LoginConnection(
        String network,
        String address,
        boolean tls,
        byte @Nullable [] binding,
        @Nullable String certificateName,
        boolean node) {}

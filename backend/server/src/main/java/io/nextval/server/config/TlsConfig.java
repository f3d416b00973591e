package io.nextval.server.config;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/**
 * A node's TLS settings.
 *
 * @param mode whether clients may, or must, use it
 * @param cert PEM file with this node's certificate and its intermediates; null for none
 * @param key PEM file with the private key of {@code cert}; null for none
 * @param ca PEM file with the CA certificates for clients and other nodes; null for none
 */
public record TlsConfig(Mode mode, @Nullable Path cert, @Nullable Path key, @Nullable Path ca) {
    /** No TLS. */
    public static final TlsConfig OFF = new TlsConfig(Mode.OFF, null, null, null);

    /** Whether clients use TLS. */
    public enum Mode {
        /** TLS is not offered. */
        OFF,
        /** The first bytes of a connection decide. */
        OPTIONAL,
        /** A connection without it is refused. */
        REQUIRE
    }

    public TlsConfig {
        if ((cert == null) != (key == null)) {
            throw new IllegalArgumentException(
                    "tls_cert and tls_key must be set together: "
                            + (cert == null ? "tls_cert" : "tls_key")
                            + " is missing");
        }
        if (ca != null && cert == null) {
            throw new IllegalArgumentException(
                    "tls_ca requires tls_cert and tls_key: set both, or remove tls_ca");
        }
        if (mode != Mode.OFF && cert == null) {
            throw new IllegalArgumentException(
                    "TLS requires a server certificate: set tls_cert and tls_key");
        }
    }

    /** Whether the nodes use mutual TLS. */
    public boolean mutualBetweenNodes() {
        return cert != null && key != null && ca != null;
    }
}

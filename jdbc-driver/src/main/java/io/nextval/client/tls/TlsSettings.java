package io.nextval.client.tls;

import org.jspecify.annotations.Nullable;

import javax.net.ssl.SSLContext;

/**
 * The user's TLS settings.
 *
 * @param mode whether to use TLS, and what to verify
 * @param rootCert PEM file with the CA certificates that may sign a server's certificate; null for
 *     the JVM's trust store
 * @param cert PEM file with the client certificate and its intermediate certificates; null for none
 * @param key PEM file with the private key of {@code cert}; null for none
 * @param contexts replaces the files, for a program that has its own {@link SSLContext}; null for
 *     none
 */
public record TlsSettings(
        Mode mode,
        @Nullable String rootCert,
        @Nullable String cert,
        @Nullable String key,
        @Nullable Contexts contexts) {
    /**
     * Supplies an {@link SSLContext}, which must verify the server, including its host name, and
     * provide any client certificate. Thread-safe.
     */
    public interface Contexts {
        /** Returns the context for the next connection. */
        SSLContext current();
    }

    /** Creates settings without {@link Contexts}. */
    public TlsSettings(
            Mode mode, @Nullable String rootCert, @Nullable String cert, @Nullable String key) {
        this(mode, rootCert, cert, key, null);
    }

    /** The default, when no TLS property is set. */
    public static final TlsSettings UNSET = new TlsSettings(Mode.UNSET, null, null, null);

    /** Whether to use TLS, and what to check. */
    public enum Mode {
        /** Encrypts, and checks the certificate and that it is for the host of the URL. */
        VERIFY_FULL,
        /**
         * Encrypts, but does not authenticate the server. With a {@code rootCert}, it checks that
         * one of those CAs signed the certificate, but not the host name.
         */
        REQUIRE,
        /** No TLS. */
        DISABLE,
        /**
         * No TLS to a loopback address, unless a file is given; {@link #VERIFY_FULL} to all others.
         */
        UNSET
    }

    /** Returns the mode to use for a server at a loopback address or another address. */
    public Mode effective(boolean loopback) {
        if (mode != Mode.UNSET) {
            return mode;
        }
        boolean anyFile = rootCert != null || cert != null || key != null;
        return loopback && !anyFile ? Mode.DISABLE : Mode.VERIFY_FULL;
    }
}

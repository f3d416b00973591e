package io.nextval.server.security.tls;

import io.netty.handler.ssl.SslClosedEngineException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;

import javax.net.ssl.SSLException;

/** Describes failed handshakes for the operator. In the messages, "it" is the other side. */
public final class TlsFailures {
    private static final String ALERT = "Received fatal alert: ";

    private static final List<String> OF_CERTIFICATES =
            List.of("bad_certificate", "certificate_unknown", "unknown_ca", "certificate_expired");

    /**
     * A side that closes during the handshake sends an unencrypted alert. These are the errors that
     * JDK 17 and JDK 25 raise when they receive it, and the alert that JDK 25 sends back.
     */
    private static final List<String> ABORTED_HANDSHAKE =
            List.of(
                    "AEAD cipher fragment (2)",
                    "Unexpected plaintext alert received: Level: warning",
                    ALERT + "unexpected_message");

    private TlsFailures() {}

    /**
     * Whether one side disconnected or timed out without rejecting the other, as when a node starts
     * or stops.
     */
    public static boolean isBrokenOff(Throwable failure) {
        Throwable root = failure;
        for (Throwable e = failure; e != null; e = e.getCause()) {
            root = e;
            if (e instanceof CertificateException) {
                return false;
            }
        }
        String message = String.valueOf(root.getMessage());
        return (root instanceof IOException && !(root instanceof SSLException))
                || root instanceof SslHandshakeTimeoutException
                || root instanceof SslClosedEngineException
                || isAborted(message)
                || message.contains("close_notify")
                || message.contains("user_canceled");
    }

    /** True if the other side refused the certificate of this one. */
    public static boolean isRefusedCertificate(Throwable failure) {
        for (Throwable e = failure; e != null; e = e.getCause()) {
            String message = String.valueOf(e.getMessage());
            if (e instanceof SSLException
                    && OF_CERTIFICATES.stream()
                            .anyMatch(alert -> message.endsWith(ALERT + alert))) {
                return true;
            }
        }
        return false;
    }

    /** Describes the exception of a failed handshake. */
    public static String describe(Throwable failure) {
        Throwable root = failure;
        for (Throwable e = failure; e != null; e = e.getCause()) {
            root = e;
            if (e instanceof CertificateExpiredException) {
                return "its certificate has expired: " + e.getMessage();
            }
            if (e instanceof CertificateNotYetValidException) {
                return "its certificate is not valid yet: " + e.getMessage();
            }
            if (e instanceof CertPathValidatorException invalid
                    && (invalid.getReason() == BasicReason.EXPIRED
                            || invalid.getReason() == BasicReason.NOT_YET_VALID)) {
                if (invalid.getIndex() == 0) {
                    continue; // the cause says which
                }
                return "a CA certificate in its chain is not valid now: " + e.getCause();
            }
            if (e instanceof CertPathBuilderException || e instanceof CertPathValidatorException) {
                return "its certificate was not signed by tls_ca: " + e.getMessage();
            }
        }
        String message = String.valueOf(root.getMessage());
        if (root instanceof ClosedChannelException || isAborted(message)) {
            return "the connection ended during the handshake";
        }
        if (message.contains("Empty client certificate chain")) {
            return "it has no certificate";
        }
        int alert = message.indexOf(ALERT);
        if (alert >= 0) {
            return "it rejected the handshake: "
                    + meaning(message.substring(alert + ALERT.length()));
        }
        return message;
    }

    private static boolean isAborted(String message) {
        return ABORTED_HANDSHAKE.stream().anyMatch(message::contains);
    }

    private static String meaning(String alert) {
        return switch (alert) {
            case "certificate_required" -> alert + ", this node presented no certificate";
            case "bad_certificate", "certificate_unknown", "unknown_ca", "certificate_expired" ->
                    alert
                            + ", it does not accept this node's certificate; check that the"
                            + " certificate is signed by a CA that the peer trusts, names this"
                            + " host and has not expired";
            case "handshake_failure", "protocol_version" ->
                    alert
                            + "; if this persists, the nodes have no TLS version or cipher suite in common";
            default -> alert;
        };
    }
}

package io.nextval.client.tls;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.util.HexFormat;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Starts TLS 1.3 or 1.2 on the socket of a new connection. The PEM files are read each time, so
 * that the next connection uses a renewed certificate.
 */
public final class Tls {
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
    private static final String ALERT = "Received fatal alert: ";
    private static final String NOT_TLS = "Unsupported or unrecognized SSL message";

    private Tls() {}

    /**
     * Performs the TLS handshake and returns the encrypted socket, or returns {@code connected} if
     * the TLS mode disables TLS. The handshake changes the read timeout.
     *
     * <p>The caller must end the connection by closing {@code connected}, whether or not this
     * method succeeds. Closing the returned socket would wait for any thread that is blocked in a
     * write to a server that does not read.
     *
     * @param connected a connected socket on which nothing was sent yet; only an {@link
     *     OpeningSocket} reliably reports why the server rejected a client certificate
     * @param host as the user specified it; the server's certificate must be valid for it
     * @param deadlineNanos when the handshake must be complete, as {@link System#nanoTime()}
     * @throws TlsException if the server's or the client's TLS configuration does not meet the
     *     settings
     * @throws IOException if the connection is lost or the handshake times out
     */
    public static Socket secure(
            Socket connected, String host, int port, TlsSettings settings, long deadlineNanos)
            throws IOException {
        boolean loopback = connected.getInetAddress().isLoopbackAddress();
        TlsSettings.Mode mode = settings.effective(loopback);
        if (mode == TlsSettings.Mode.DISABLE) {
            return connected;
        }
        if (connected instanceof OpeningSocket opening) {
            opening.awaitTls();
        }
        try {
            SSLSocket secured =
                    socket(connected, host, port, settings, mode == TlsSettings.Mode.VERIFY_FULL);
            secured.setSoTimeout(millisLeft(deadlineNanos));
            secured.startHandshake();
            return secured;
        } catch (SocketTimeoutException e) {
            throw timedOut(e);
        } catch (IOException e) {
            throw withMissingModule(explained(e, settings));
        }
    }

    /** Reads the files of the settings, as a handshake would. */
    public static void checkFiles(TlsSettings settings) throws TlsException {
        if (settings.mode() != TlsSettings.Mode.DISABLE && settings.contexts() == null) {
            var unusedCredentials = credentials(settings);
            var unusedTrust = trust("", settings, false);
        }
    }

    /** Up to Java 21, elliptic curves are in a module that jlink leaves out unless it is named. */
    private static IOException withMissingModule(IOException failure) {
        return failure instanceof TlsException
                        && Security.getProviders("KeyPairGenerator.EC") == null
                ? new TlsException(
                        failure.getMessage()
                                + ". This Java runtime has no elliptic curves, which TLS needs; add"
                                + " the module jdk.crypto.ec to the --add-modules of jlink",
                        failure)
                : failure;
    }

    /**
     * The channel binding of a socket that {@link #secure} returned; null without TLS, or if the
     * server's certificate has none.
     */
    public static byte @Nullable [] channelBinding(Socket socket) {
        X509Certificate server = certificate(socket);
        return server == null ? null : ChannelBinding.of(server);
    }

    /**
     * Returns the fingerprint of the server's public key, or null without TLS. The handshake has
     * proven that the server holds the private key.
     */
    public static @Nullable String serverKey(Socket socket) {
        X509Certificate server = certificate(socket);
        if (server == null) {
            return null;
        }
        try {
            byte[] key = server.getPublicKey().getEncoded();
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** Returns the certificate that the server presented, or null. */
    private static @Nullable X509Certificate certificate(Socket socket) {
        try {
            return socket instanceof SSLSocket tls
                            && tls.getSession().getPeerCertificates()[0]
                                    instanceof X509Certificate server
                    ? server
                    : null;
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    private static SSLSocket socket(
            Socket connected, String host, int port, TlsSettings settings, boolean verify)
            throws IOException {
        TlsSettings.Contexts given = settings.contexts();
        try {
            SSLContext context = given == null ? context(host, settings, verify) : given.current();
            SSLSocket socket =
                    (SSLSocket)
                            context.getSocketFactory().createSocket(connected, host, port, true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setProtocols(PROTOCOLS);
            if (verify && given == null) {
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
            }
            socket.setSSLParameters(parameters);
            return socket;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new TlsException(
                    "cannot be contacted: TLS is not available in this JVM: " + e, e);
        }
    }

    private static SSLContext context(String host, TlsSettings settings, boolean verify)
            throws TlsException, GeneralSecurityException {
        KeyManager[] keys = {};
        Credentials own = credentials(settings);
        if (own != null) {
            keys = new KeyManager[] {own.keyManager()};
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, new TrustManager[] {trust(host, settings, verify)}, null);
        return context;
    }

    private static @Nullable Credentials credentials(TlsSettings settings) throws TlsException {
        String cert = settings.cert();
        String key = settings.key();
        if (cert == null && key == null) {
            return null;
        }
        if (cert == null || key == null) {
            throw new TlsException(
                    "cannot be contacted: tlsCert and tlsKey must be set together, but "
                            + (cert == null ? "tlsCert" : "tlsKey")
                            + " is missing");
        }
        try {
            return Credentials.read(
                    "tlsCert",
                    PemFile.path("tlsCert", cert),
                    "tlsKey",
                    PemFile.path("tlsKey", key));
        } catch (TlsException e) {
            throw unusable(e);
        }
    }

    private static X509ExtendedTrustManager trust(String host, TlsSettings settings, boolean verify)
            throws TlsException {
        String root = settings.rootCert();
        if (root != null) {
            try {
                return new ServerCheck(
                        Trust.in(
                                PemFile.certificates(
                                        "tlsRootCert", PemFile.path("tlsRootCert", root))),
                        host,
                        "a CA in tlsRootCert " + root);
            } catch (TlsException e) {
                throw unusable(e);
            }
        }
        return verify
                ? new ServerCheck(
                        Trust.inJvm(),
                        host,
                        "a CA that the JVM trusts; set tlsRootCert to the PEM file of"
                                + " the server's CA")
                : Trust.inAnybody();
    }

    private static TlsException unusable(TlsException e) {
        return new TlsException("cannot be contacted: " + e.getMessage(), e);
    }

    private static int millisLeft(long deadlineNanos) throws SocketTimeoutException {
        long millis = (deadlineNanos - System.nanoTime()) / 1_000_000;
        if (millis <= 0) {
            throw new SocketTimeoutException("the TLS handshake timed out");
        }
        return (int) Math.min(millis, Integer.MAX_VALUE);
    }

    private static SocketTimeoutException timedOut(SocketTimeoutException e) {
        SocketTimeoutException timeout =
                new SocketTimeoutException("did not finish the TLS handshake in time");
        timeout.initCause(e);
        return timeout;
    }

    /**
     * Converts a failure to one whose message can follow the server's name in a sentence. With TLS
     * 1.3, a server rejects a client certificate after the handshake, so use this for the first
     * reads too.
     */
    public static IOException explained(IOException failure, TlsSettings settings) {
        boolean ended = false;
        boolean lost = false;
        for (Throwable e = failure; e != null; e = e.getCause()) {
            if (e instanceof ServerCheck.Refused) {
                return new TlsException(String.valueOf(e.getMessage()), failure);
            }
            ended |= e instanceof EOFException;
            lost |= e instanceof SocketException || e instanceof SocketTimeoutException;
        }
        String message = String.valueOf(failure.getMessage());
        if (message.startsWith(NOT_TLS)) {
            return new TlsException("answered without TLS", failure);
        }
        if (ended) { // as a load balancer does that has no node
            return new IOException(
                    "closed the connection during the TLS handshake; it may have waited too long"
                            + " for this client, or the port is not a node's client port",
                    failure);
        }
        int alert = message.indexOf(ALERT);
        if (alert >= 0) {
            return new TlsException(
                    refusal(message.substring(alert + ALERT.length()), settings), failure);
        }
        if (!(failure instanceof SSLException)) {
            return failure;
        }
        String text = "cannot be contacted over TLS: " + message;
        return lost ? new IOException(text, failure) : new TlsException(text, failure);
    }

    /** Why the server ended the handshake. */
    private static String refusal(String alert, TlsSettings settings) {
        String cert = settings.cert();
        return switch (alert) {
            case "certificate_required" ->
                    "requires a client certificate; set tlsCert and tlsKey in the URL";
            case "bad_certificate",
                    "certificate_unknown",
                    "unknown_ca",
                    "certificate_expired",
                    "certificate_revoked",
                    "unsupported_certificate" ->
                    cert == null
                            ? "requires a client certificate ("
                                    + alert
                                    + "); set tlsCert and tlsKey"
                            : "does not accept the certificate tlsCert "
                                    + cert
                                    + " ("
                                    + alert
                                    + "); it must be valid, allow client authentication,"
                                    + " and be signed by the server's tls_ca; see the"
                                    + " server log for details";
            case "handshake_failure", "protocol_version", "insufficient_security" ->
                    "has no TLS version or cipher suite in common with this JVM ("
                            + alert
                            + ")"
                            + (cert == null && alert.equals("handshake_failure")
                                    ? ", or requires a client certificate; in"
                                            + " that case set tlsCert and tlsKey"
                                    : "");
            default -> "ended the TLS connection: " + alert;
        };
    }
}

package io.nextval.client.connection;

import io.nextval.client.WrongSetting;
import io.nextval.wire.Envelope;
import io.nextval.wire.Goodbye;
import io.nextval.wire.WireException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Explains what a peer has sent in place of a handshake. Each message can follow the peer's name in
 * a sentence.
 */
final class Refusals {
    static final String CLIENT_PORT = "use a node's client port, 7650 by default";

    // The Goodbye of each case has the SQLSTATE 08P01, so only its reason tells them apart.
    private static final Pattern OLD_NODE = Pattern.compile("this server 1 to [1-6];");
    private static final String NO_TLS = "does not support TLS";
    private static final String TOO_SLOW = "did not complete within";

    private Refusals() {}

    /** Explains a Goodbye that is not about the credentials. */
    static IOException of(Goodbye goodbye) {
        if (goodbye.reason().contains(TOO_SLOW)) {
            return new Handshake.TooSlow(
                    "timed out while it waited for this client: "
                            + goodbye.reason()
                            + "; check the network, and whether this JVM gets enough processor time");
        } else if (OLD_NODE.matcher(goodbye.reason()).find()) {
            return new Handshake.Mismatch(
                    "runs a release before 0.7.0, which is too old for this client; stop all nodes, upgrade them and start them, or use the driver and the commands of the cluster's release");
        }
        return goodbye.sqlState().equals(WireException.PROTOCOL_VIOLATION)
                ? new Handshake.Mismatch("refused the connection: " + goodbye.reason())
                : new IOException("refused the connection: " + goodbye.reason());
    }

    /** Explains an unencrypted answer to the start of a TLS handshake. */
    static IOException ofTls(byte[] answer) throws IOException {
        try {
            FrameInput input = new FrameInput(new ByteArrayInputStream(answer));
            input.fill();
            Envelope envelope = input.next();
            if (envelope == null || !(envelope.frame() instanceof Goodbye goodbye)) {
                return new WrongSetting(wrongPort(answer, "it answered without TLS"));
            }
            return goodbye.reason().contains(NO_TLS)
                    ? new WrongSetting(
                            "does not support TLS; give the server a certificate (tls_cert and"
                                    + " tls_key), or set tls=disable in the URL to send everything"
                                    + " unencrypted")
                    : of(goodbye);
        } catch (WireException e) {
            return new WrongSetting(wrongPort(answer, "it answered without TLS"), e);
        }
    }

    /** Names the protocol of bytes that are not a frame, or else adds {@code detail}. */
    static String wrongPort(byte[] answer, String detail) {
        String text = new String(answer, StandardCharsets.ISO_8859_1);
        if (text.startsWith("HTTP")) {
            return "speaks HTTP; " + CLIENT_PORT;
        } else if (text.startsWith("E\0\0")) {
            return "speaks the PostgreSQL protocol; "
                    + CLIENT_PORT
                    + ", or PostgreSQL's driver for this port";
        } else if (text.startsWith("\025\003")) { // a TLS alert
            return "expects TLS; set tls=verify-full in the URL, and " + CLIENT_PORT;
        }
        return "is not the client port of a Nextval node, which is 7650 by default ("
                + detail
                + ")";
    }
}

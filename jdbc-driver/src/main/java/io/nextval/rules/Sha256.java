package io.nextval.rules;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The SHA-256 of short texts. Thread-safe. */
public final class Sha256 {
    /** Every keyed draw needs a digest, and a new one would be a seventh of its garbage. */
    private static final ThreadLocal<MessageDigest> OF_THREAD =
            ThreadLocal.withInitial(Sha256::find);

    private Sha256() {}

    /** Returns the 32 bytes of the digest of the text in UTF-8. */
    public static byte[] of(String text) {
        return OF_THREAD.get().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    private static MessageDigest find() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM lacks the required algorithm SHA-256", e);
        }
    }
}

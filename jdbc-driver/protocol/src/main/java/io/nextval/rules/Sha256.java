package io.nextval.rules;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The SHA-256 of short texts. Thread-safe. */
public final class Sha256 {
    /** Never updated. Copying it costs less than a search among the security providers. */
    private static final MessageDigest EMPTY = find();

    private Sha256() {}

    /** Returns the 32 bytes of the digest of the text in UTF-8. */
    public static byte[] of(String text) {
        MessageDigest digest;
        try {
            digest = (MessageDigest) EMPTY.clone();
        } catch (CloneNotSupportedException ofAnotherProvider) {
            digest = find();
        }
        return digest.digest(text.getBytes(StandardCharsets.UTF_8));
    }

    private static MessageDigest find() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM lacks the required algorithm SHA-256", e);
        }
    }
}

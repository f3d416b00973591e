package io.nextval.client.settings;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A password, the SCRAM keys derived from one, or a file that contains one. It is never printed.
 * Two instances are equal if their texts, keys or paths are. They are compared by an HMAC with a
 * random key per JVM, so that neither {@code equals} nor {@code hashCode} leaks the text.
 */
public final class Password {
    /** No password. */
    public static final Password NONE = new Password("");

    private static final String HASH = "HmacSHA256";

    private final char[] text;
    private final @Nullable Keys keys;
    private final @Nullable PasswordFile file;
    private final byte[] hash;

    /**
     * The keys that SCRAM-SHA-256 derives from a password and a verifier's salt. The client key is
     * sufficient to log in for as long as the user has that verifier.
     */
    @SuppressWarnings("ArrayRecordComponent") // compared as part of a password, by its hash
    public record Keys(byte[] client, byte[] server) {
        @Override
        public String toString() {
            return "(hidden)";
        }
    }

    private Password(String text) {
        this.text = text.toCharArray();
        this.keys = null;
        this.file = null;
        this.hash = hash(StandardCharsets.UTF_16BE.encode(CharBuffer.wrap(this.text)));
    }

    private Password(Keys keys) {
        this.text = new char[0];
        this.keys = keys;
        this.file = null;
        this.hash = hash(ByteBuffer.wrap(keys.client));
    }

    private Password(PasswordFile file, String path) {
        this.text = new char[0];
        this.keys = null;
        this.file = file;
        this.hash = hash(StandardCharsets.UTF_16BE.encode(path));
    }

    /** Returns the password with this text, or {@link #NONE} if the text is empty. */
    public static Password of(String text) {
        return text.isEmpty() ? NONE : new Password(text);
    }

    /** Returns a password of which only the SCRAM keys are known. */
    public static Password of(Keys keys) {
        return new Password(keys);
    }

    /** Returns a password that {@link #candidates} reads from this file. */
    public static Password inFile(String path) {
        return new Password(new PasswordFile(path), path);
    }

    /**
     * Returns what a login tries now, in this order: this password, or those in its file.
     *
     * @throws IOException if the file is unusable, with a message that can follow a server's name
     */
    public List<Password> candidates() throws IOException {
        return file == null ? List.of(this) : file.read();
    }

    /** Notes the candidate that a server has accepted, so that the next login tries it first. */
    public void accepted(Password candidate) {
        if (file != null) {
            file.accepted(candidate);
        }
    }

    public boolean isEmpty() {
        return text.length == 0 && keys == null && file == null;
    }

    /** Null if the text is known. */
    public @Nullable Keys keys() {
        return keys;
    }

    /** Returns a copy of the text, which the caller must wipe after use. */
    public char[] chars() {
        return text.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Password password
                && (file == null) == (password.file == null)
                && MessageDigest.isEqual(hash, password.hash);
    }

    @Override
    public int hashCode() {
        return (hash[0] & 0xFF) << 24
                | (hash[1] & 0xFF) << 16
                | (hash[2] & 0xFF) << 8
                | (hash[3] & 0xFF);
    }

    @Override
    public String toString() {
        return isEmpty() ? "(none)" : "(hidden)";
    }

    private static byte[] hash(ByteBuffer secret) {
        try {
            Mac mac = Mac.getInstance(HASH);
            mac.init(Key.OF_THIS_JVM);
            mac.update(secret);
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no " + HASH, e);
        }
    }

    private static final class Key {
        static final SecretKeySpec OF_THIS_JVM = random();

        private static SecretKeySpec random() {
            byte[] key = new byte[32];
            new SecureRandom().nextBytes(key);
            return new SecretKeySpec(key, HASH);
        }
    }
}

package io.nextval.server.security.auth;

import org.jspecify.annotations.Nullable;

import java.util.Base64;

/**
 * A parsed SCRAM verifier. It checks a password without revealing it, but allows impersonating the
 * server and guessing passwords offline. It is therefore never shown.
 */
@SuppressWarnings("ArrayRecordComponent") // verifiers are never compared or modified
record Verifier(int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {
    private static final String PREFIX = "SCRAM-SHA-256$";
    private static final int KEY_BYTES = 32;
    private static final int TEXT_CHARS_MAX = 512;
    private static final int ITERATION_DIGITS_MAX = 9;

    /** Parses a verifier; returns null if the text is not one. */
    static @Nullable Verifier parse(String text) {
        if (!text.startsWith(PREFIX) || text.length() > TEXT_CHARS_MAX) {
            return null;
        }
        int colon = text.indexOf(':', PREFIX.length());
        int dollar = text.indexOf('$', PREFIX.length());
        int last = text.lastIndexOf(':');
        if (colon < 0 || dollar < colon || last < dollar) {
            return null;
        }
        int iterations = number(text.substring(PREFIX.length(), colon));
        byte[] salt = decoded(text.substring(colon + 1, dollar));
        byte[] storedKey = decoded(text.substring(dollar + 1, last));
        byte[] serverKey = decoded(text.substring(last + 1));
        if (iterations < 1
                || salt.length == 0
                || storedKey.length != KEY_BYTES
                || serverKey.length != KEY_BYTES) {
            return null;
        }
        return new Verifier(iterations, salt, storedKey, serverKey);
    }

    private static int number(String digits) {
        if (digits.isEmpty() || digits.length() > ITERATION_DIGITS_MAX) {
            return 0;
        }
        int number = 0;
        for (int i = 0; i < digits.length(); i++) {
            char c = digits.charAt(i);
            if (c < '0' || c > '9') {
                return 0;
            }
            number = number * 10 + (c - '0');
        }
        return number;
    }

    /** Decodes base64; returns an empty array if the text is invalid. */
    private static byte[] decoded(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Formats the verifier as PostgreSQL does. */
    String text() {
        Base64.Encoder base64 = Base64.getEncoder();
        return PREFIX
                + iterations
                + ':'
                + base64.encodeToString(salt)
                + '$'
                + base64.encodeToString(storedKey)
                + ':'
                + base64.encodeToString(serverKey);
    }

    /** Omits the keys. */
    @Override
    public String toString() {
        return "Verifier[" + iterations + " iterations]";
    }
}

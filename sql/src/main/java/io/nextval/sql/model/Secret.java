package io.nextval.sql.model;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The AES key with which a sequence scrambles its numbers. {@link #toString} does not show it.
 *
 * @param hex 32, 48 or 64 hexadecimal digits in lower case; empty for none
 */
public record Secret(String hex) {
    public static final Secret NONE = new Secret("");

    /** The digits of the longest key. */
    public static final int DIGITS_MAX = 64;

    private static final Pattern KEY = Pattern.compile("(?:[0-9a-f]{16}){2,4}");

    /** Whether a text is the digits of a key. */
    public static boolean isValid(String hex) {
        return KEY.matcher(hex).matches();
    }

    /** A new key of 256 bits. */
    public static Secret random() {
        byte[] key = new byte[DIGITS_MAX / 2];
        new SecureRandom().nextBytes(key);
        return new Secret(HexFormat.of().formatHex(key));
    }

    public boolean isNone() {
        return hex.isEmpty();
    }

    byte[] bytes() {
        return HexFormat.of().parseHex(hex);
    }

    @Override
    public String toString() {
        return isNone() ? "none" : "hidden";
    }
}

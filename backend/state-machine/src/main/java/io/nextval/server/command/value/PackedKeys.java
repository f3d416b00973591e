package io.nextval.server.command.value;

import java.nio.ByteBuffer;
import java.util.Base64;

/**
 * Encodes idempotency keys for dumps, as Base64 of 28 bytes per key: half of the key's SHA-256 (16
 * bytes), its number (8 bytes) and its age in seconds (4 bytes). The keys of counters have the
 * prefix {@code c:}, and each also has its tag (8 bytes), which holds its date and the hash of its
 * series. Stateless.
 */
public final class PackedKeys {
    public static final int KEY_BYTES = 28;

    public static final int TAGGED_KEY_BYTES = KEY_BYTES + Long.BYTES;

    /** The maximum number of counter keys in one string. */
    public static final int TAGGED_KEYS_MAX =
            CommandLimits.ADDED_KEYS_MAX * KEY_BYTES / TAGGED_KEY_BYTES;

    private static final String TAGGED = "c:";
    public static final int TEXT_CHARS_MAX = CommandLimits.ADDED_KEYS_MAX * KEY_BYTES / 3 * 4 + 4;

    private PackedKeys() {}

    public static void check(String packed) {
        ByteBuffer keys = packed.length() > TEXT_CHARS_MAX ? null : read(packed);
        if (keys == null
                || keys.remaining() % (isTagged(packed) ? TAGGED_KEY_BYTES : KEY_BYTES) != 0) {
            throw new CommandFormatException(
                    "these are no keys of a dump, at most "
                            + CommandLimits.ADDED_KEYS_MAX
                            + " at once");
        }
    }

    /** Decodes a string of keys. */
    public static ByteBuffer read(String packed) {
        try {
            return ByteBuffer.wrap(
                    Base64.getDecoder()
                            .decode(isTagged(packed) ? packed.substring(TAGGED.length()) : packed));
        } catch (IllegalArgumentException e) {
            throw new CommandFormatException("these are no keys of a dump: " + e.getMessage());
        }
    }

    /** Encodes a range of bytes as a string of keys. */
    public static String write(byte[] keys, int from, int to) {
        return Base64.getEncoder().encodeToString(java.util.Arrays.copyOfRange(keys, from, to));
    }

    /** Encodes a range of bytes as a string of counter keys. */
    public static String writeTagged(byte[] keys, int from, int to) {
        return TAGGED + write(keys, from, to);
    }

    /** Whether the text holds keys of counters. */
    public static boolean isTagged(String packed) {
        return packed.startsWith(TAGGED);
    }
}

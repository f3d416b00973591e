package io.nextval.server.state;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * What tells a key from all others of a group: half of its SHA-256, mixed with the number of its
 * history. Immutable.
 *
 * <p>Mixing spreads a key that many sequences have, as "1", over the table. It is undone with the
 * same number, so that a key can be taken to another history, in another cluster, by its hash.
 */
public record KeyId(long high, long low) {
    private static final long GOLDEN = 0x9E37_79B9_7F4A_7C15L;

    /** The hash of a key alone, as dumps have it. */
    public static KeyId hash(String key) {
        byte[] hash;
        try {
            hash =
                    MessageDigest.getInstance("SHA-256")
                            .digest(key.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new BrokenStateException("every JVM has SHA-256, but not this one");
        }
        return new KeyId(bigEndian(hash, 0), bigEndian(hash, 8));
    }

    /** The id of the key with this hash in a history; and the hash of the key with this id. */
    public KeyId in(int history) {
        return new KeyId(high ^ mixed(2L * history), low ^ mixed(2L * history + 1));
    }

    /** Whether each key has an id with the same first byte in both histories. */
    public static boolean mixAlike(int history, int other) {
        return (mixed(2L * history) ^ mixed(2L * other)) >>> (Long.SIZE - Byte.SIZE) == 0;
    }

    private static long bigEndian(byte[] bytes, int from) {
        long value = 0;
        for (int i = from; i < from + 8; i++) {
            value = value << 8 | (bytes[i] & 0xFF);
        }
        return value;
    }

    /** The finalizer of SplitMix64: neighbours become as different as any two. */
    private static long mixed(long number) {
        long z = (number + 1) * GOLDEN;
        z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return z ^ (z >>> 31);
    }
}

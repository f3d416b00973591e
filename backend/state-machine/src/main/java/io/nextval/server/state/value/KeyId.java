package io.nextval.server.state.value;

import io.nextval.rules.Sha256;

/**
 * Identifies an idempotency key within a group: half of the key's SHA-256, XORed with a mask
 * derived from the number of its key history. Immutable.
 *
 * <p>The mask spreads a key that many sequences use, such as "1", over the table. Applying it twice
 * restores the hash, so a key can move to another history or cluster by its hash alone.
 */
public record KeyId(long high, long low) {
    private static final long GOLDEN = 0x9E37_79B9_7F4A_7C15L;

    /** The unmasked hash of a key, as stored in dumps. */
    public static KeyId hash(String key) {
        byte[] hash = Sha256.of(key);
        return new KeyId(bigEndian(hash, 0), bigEndian(hash, 8));
    }

    /** Converts a key's hash to its id in the given history, or that id back to the hash. */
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

    /** The finalizer of SplitMix64, which maps adjacent inputs to unrelated outputs. */
    private static long mixed(long number) {
        long z = (number + 1) * GOLDEN;
        z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return z ^ (z >>> 31);
    }
}

package io.nextval.rules;

import java.nio.ByteBuffer;

/**
 * What one number adds to a digest of a summarized range. A digest is the sum of these hashes,
 * modulo 2^64. So the digests of two ranges add up to that of both, and an audit can read the
 * documents in any order.
 */
public final class SummaryHash {
    private SummaryHash() {}

    /**
     * The first eight bytes of the SHA-256 of the number, a comma and the text, in UTF-8, as in
     * {@code 42,2026-04-01}.
     */
    public static long of(long number, String text) {
        return ByteBuffer.wrap(Sha256.of(number + "," + text)).getLong();
    }

    /** The hash of a key as its document has it: without the suffixes of {@link Attempts}. */
    public static long ofKey(long number, String key) {
        String text = key;
        for (int at = Attempts.suffixAt(text); at >= 0; at = Attempts.suffixAt(text)) {
            text = text.substring(0, at);
        }
        return of(number, text);
    }
}

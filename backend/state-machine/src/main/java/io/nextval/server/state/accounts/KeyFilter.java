package io.nextval.server.state.accounts;

/**
 * A Bloom filter of the keys on one page of accounts, so that a search by key unpacks few pages. It
 * is a bare array, because every counter has a page. It is not replicated, and no result depends on
 * it. Stateless.
 *
 * <p>A key sets four bits of one word. With 16 bits for each account, about one page in 200 is
 * unpacked in vain. Bits are never cleared, so the copies of a page share one filter, and other
 * threads may read it while the applying thread adds keys.
 */
final class KeyFilter {
    private static final int ACCOUNTS_PER_WORD = 4;
    private static final long GOLDEN = 0x9E37_79B9_7F4A_7C15L;

    private KeyFilter() {}

    /** The length of a filter for so many accounts. It doubles as a page grows. */
    static int words(int accounts) {
        int least = (accounts + ACCOUNTS_PER_WORD - 1) / ACCOUNTS_PER_WORD;
        return Integer.highestOneBit(2 * least - 1);
    }

    static void add(long[] filter, String key) {
        long hash = hash(key);
        filter[word(filter, hash)] |= bits(hash);
    }

    /** False only if the key was never added. */
    static boolean mayHave(long[] filter, String key) {
        long hash = hash(key);
        return (filter[word(filter, hash)] & bits(hash)) == bits(hash);
    }

    /** Spreads the hash codes of similar keys, such as "order 1" and "order 2", over all bits. */
    private static long hash(String key) {
        long hash = key.hashCode() * GOLDEN;
        return (hash ^ (hash >>> 32)) * GOLDEN;
    }

    private static int word(long[] filter, long hash) {
        return (int) (hash >>> 32) & (filter.length - 1);
    }

    /** A shift uses the low six bits of its distance. */
    private static long bits(long hash) {
        return (1L << (hash >>> 40))
                | (1L << (hash >>> 46))
                | (1L << (hash >>> 52))
                | (1L << (hash >>> 58));
    }
}

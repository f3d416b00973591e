package io.nextval.server.state.value;

import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

/**
 * The numbers that identify counters, and tie idempotency keys to them. Thread-safe.
 *
 * <p>The <em>key</em> of a counter is the first day of its period, followed by 40 bits of the hash
 * of its series. Counters are stored in the order of their keys, so the oldest periods come first.
 * Two series can have the same hash, so a key alone does not identify a counter. The <em>tag</em>
 * of an idempotency key has the same form, with the date of the document and one more bit.
 */
public final class CounterKeys {
    private static final int HASH_BITS = 40;
    private static final long HASH = (1L << HASH_BITS) - 1;
    private static final long TAG = 1L << 62;

    private record Hashed(String series, long hash) {}

    /**
     * The hashes of recent series, because one command needs the key of its counter several times.
     * Threads may overwrite each other's entries, and no result depends on them.
     */
    private static final @Nullable Hashed[] RECENT = new @Nullable Hashed[1_024];

    private CounterKeys() {}

    public static long key(String series, int periodStart) {
        int slot = series.hashCode() & (RECENT.length - 1);
        Hashed hashed = RECENT[slot];
        if (hashed == null || !hashed.series().equals(series)) {
            hashed = new Hashed(series, KeyId.hash(series).low() & HASH);
            RECENT[slot] = hashed;
        }
        return firstKey(periodStart) | hashed.hash();
    }

    /** The least key of a period. */
    public static long firstKey(int periodStart) {
        return (long) periodStart << HASH_BITS;
    }

    /** The period of a counter's key, or the date of a tag. */
    public static int day(long keyOrTag) {
        return (int) ((keyOrTag & ~TAG) >>> HASH_BITS);
    }

    /** The tag of an idempotency key that the counter with this key issued for a date. */
    public static long tag(long key, int day) {
        return TAG | firstKey(day) | (key & HASH);
    }

    /** The key of the counter that issued an idempotency key. */
    public static long keyOfTag(long tag, Numbering numbering) {
        return firstKey(numbering.periodStart(day(tag))) | (tag & HASH);
    }

    public static boolean isTag(long tag) {
        return (tag & TAG) != 0 && tag > 0 && Days.isValid(day(tag));
    }

    /** The hash of an idempotency key within a series, which has no zero byte and may be empty. */
    public static KeyId keyId(String series, String key) {
        return KeyId.hash(series.isEmpty() ? key : series + '\0' + key);
    }
}

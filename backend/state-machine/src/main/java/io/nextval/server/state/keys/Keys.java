package io.nextval.server.state.keys;

import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.value.StateLimits;

import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of a group's sequences, each with its number. The applying thread only.
 *
 * <p>The keys of a sequence belong to its current <em>history</em>, a numbered generation. RESTART,
 * setval and DROP end the history at once, however many keys it has: lookups under the next
 * history's number find none of the old keys, and the sweep removes them later. The sweep also
 * removes expired keys, which lookups ignore from the moment they expire.
 *
 * <p>A key whose number has an account does not expire, and a sequence with accounts keeps its
 * history through setval and RESTART, because it only goes forward.
 *
 * <p>The key of a counter also has a <em>tag</em>, which says for which series and date it was
 * drawn. A second table holds the tags under the same ids, so that other keys take no more memory.
 *
 * <p>The sweep visits one segment per second of log time, and at most one per log entry. When the
 * table is nearly full, it visits one for every entry. Its position is part of the replicated
 * state.
 */
public final class Keys {
    /** The tag of a key whose sequence has no counters. */
    public static final long NO_TAG = 0;

    static final long SWEEP_MILLIS = 1_000;

    /** How many keys {@link #sweepAhead} looks at: a few milliseconds of work at most. */
    public static final int SWEPT_AHEAD = 65_536;

    /** The sequences that own the keys. */
    public interface Owners {
        /** For how many seconds keys of this history are kept; -1 if it has ended. */
        long keepSeconds(int history);

        /** Whether the number has an account, so that its key does not expire. */
        boolean hasAccount(int history, long tag, long number);

        /** Reports a change in the number of keys of this history; {@code more} may be negative. */
        void counted(int history, int more);
    }

    /** Selects keys by their tags and numbers. */
    public interface Selection {
        boolean has(long tag, long number);
    }

    private final KeyTable table = new KeyTable();
    private final KeyTable tags = new KeyTable();
    private final Owners owners;

    /** The number of the newest history; 0 before the first. */
    private int lastHistory;

    /** The segment that was swept last, and the second of log time that the sweep has reached. */
    private int sweptSegment;

    private long sweptAt;

    /** Capacity reserved for the keys of an incoming transfer. */
    private long reserved;

    private int limit = StateLimits.KEYS_PER_GROUP_MAX;

    public Keys(Owners owners) {
        this.owners = owners;
    }

    /** The number of the key with this hash in a history; null if the key is unknown or expired. */
    public @Nullable Long find(KeyId hash, int history, long nowMillis) {
        KeyId id = hash.in(history);
        KeyTable.Kept kept = history == 0 ? null : table.find(id);
        return kept == null || isExpired(id.high(), id.low(), kept.value(), kept.mark(), nowMillis)
                ? null
                : (Long) kept.value();
    }

    /** The tag of a key that {@link #find} has found. */
    public long tag(KeyId hash, int history) {
        KeyId id = hash.in(history);
        return tag(id.high(), id.low());
    }

    /** The tag of the entry with this id. */
    public long tag(long high, long low) {
        KeyTable.Kept kept = tags.size() == 0 ? null : tags.find(new KeyId(high, low));
        return kept == null ? NO_TAG : kept.value();
    }

    /** Whether an entry has expired or its history has ended, so that the sweep will remove it. */
    public boolean isExpired(long high, long low, long number, long mark, long nowMillis) {
        return isExpired(high, low, number, mark, owners.keepSeconds(historyOf(mark)), nowMillis);
    }

    /** The mark's log time is rounded down, so the comparison is strict: no key expires early. */
    private boolean isExpired(
            long high, long low, long number, long mark, long keepSeconds, long nowMillis) {
        return keepSeconds < 0
                || (nowMillis / 1_000 - secondsOf(mark) > keepSeconds
                        && !owners.hasAccount(historyOf(mark), tag(high, low), number));
    }

    /** How many keys of a history are still kept. Reads the whole table. */
    public long countKept(int history, long nowMillis) {
        long keepSeconds = owners.keepSeconds(history);
        long[] kept = {0};
        table.look(
                0,
                KeyTable.SEGMENTS,
                (high, low, number, mark) -> {
                    if (historyOf(mark) == history
                            && !isExpired(high, low, number, mark, keepSeconds, nowMillis)) {
                        kept[0]++;
                    }
                });
        return kept[0];
    }

    /** Whether this many more keys would exceed the group's limit. */
    public boolean isFull(int more) {
        return table.size() + reserved + more > limit;
    }

    /** The group's limit on keys, see {@link io.nextval.server.state.memory.FixedLimits}. */
    public int limit() {
        return limit;
    }

    public void setLimit(int keys) {
        limit = keys;
    }

    /** Reserves capacity for this many keys, replacing any earlier reservation. */
    public void reserve(long count) {
        reserved = count;
    }

    /** Gives the key with this hash its tag. */
    public void putTag(KeyId hash, int history, long tag) {
        KeyId id = hash.in(history);
        tags.put(id.high(), id.low(), tag, mark(history, 0));
    }

    /** Gives the key with this hash its number, as of a log time. */
    public void put(KeyId hash, int history, long tag, long number, long atMillis) {
        KeyId id = hash.in(history);
        if (tag != NO_TAG) {
            putTag(hash, history, tag);
        }
        int before = table.size();
        table.put(id.high(), id.low(), number, mark(history, atMillis / 1_000));
        owners.counted(history, table.size() - before);
    }

    /**
     * Allocates the number of a new history. Numbers wrap around after the maximum; by then the
     * sweep has long removed the keys of the first histories.
     */
    public int nextHistory() {
        do {
            lastHistory = lastHistory == Integer.MAX_VALUE ? 1 : lastHistory + 1;
        } while (owners.keepSeconds(lastHistory) >= 0);
        return lastHistory;
    }

    /**
     * Removes the key of an account that is to be summarized. A key that has another number stays.
     *
     * @return false, without a change, if KEEP KEYS still covers the key
     */
    public boolean release(KeyId hash, int history, long number, long nowMillis) {
        KeyTable.Kept kept = history == 0 ? null : table.find(hash.in(history));
        if (kept != null
                && kept.value() == number
                && nowMillis / 1_000 - secondsOf(kept.mark()) <= owners.keepSeconds(history)) {
            return false;
        }
        remove(hash, history, number);
        return true;
    }

    /** Removes a key if it has this number. */
    public void remove(KeyId hash, int history, long number) {
        KeyId id = hash.in(history);
        KeyTable.Kept kept = history == 0 ? null : table.find(id);
        if (kept != null && kept.value() == number) {
            table.remove(id);
            tags.remove(id);
            owners.counted(history, -1);
        }
    }

    /** Whether a known key got its number after this log time. */
    public boolean isYounger(KeyId hash, int history, long atMillis) {
        KeyTable.Kept kept = table.find(hash.in(history));
        return kept != null && secondsOf(kept.mark()) > atMillis / 1_000;
    }

    /** Removes some keys of a history, and returns how many. Scans the whole table. */
    public int forget(int history, Selection selection) {
        int before = table.size();
        for (int segment = 0; segment < KeyTable.SEGMENTS; segment++) {
            sweep(
                    segment,
                    (high, low, number, mark) ->
                            historyOf(mark) == history && selection.has(tag(high, low), number));
        }
        owners.counted(history, table.size() - before);
        return before - table.size();
    }

    /** Advances the sweep. Called at the start of each log entry. */
    public void sweep(long nowMillis) {
        if (table.size() == 0) {
            return;
        }
        long due = nowMillis / SWEEP_MILLIS;
        if (due > sweptAt || table.size() >= limit / 8 * 7) {
            // After a long idle time, catch up by at most one pass over the table.
            sweptAt = Math.min(due, Math.max(sweptAt + 1, due - KeyTable.SEGMENTS));
            sweepNext(nowMillis);
        }
    }

    /** Sweeps many segments at once, to give memory back without waiting for the clock. */
    public void sweepAhead(long nowMillis) {
        if (table.size() > 0) {
            long segments =
                    (long) KeyTable.SEGMENTS * SWEPT_AHEAD / Math.max(table.size(), SWEPT_AHEAD);
            for (long i = 0; i < segments; i++) {
                sweepNext(nowMillis);
            }
        }
    }

    /** As {@link #sweepAhead}, at most once per second: expired keys may be filling a quota. */
    public void sweepForQuota(long nowMillis) {
        long due = nowMillis / SWEEP_MILLIS;
        if (sweptAt <= due) {
            sweepAhead(nowMillis);
            sweptAt = due + 1;
        }
    }

    private void sweepNext(long nowMillis) {
        sweptSegment = (sweptSegment + 1) % KeyTable.SEGMENTS;
        sweep(sweptSegment, new Sweep(nowMillis));
    }

    private void sweep(int segment, KeyTable.Useless useless) {
        int before = table.size();
        table.sweep(segment, useless);
        if (table.size() < before) {
            tags.sweep(segment, (high, low, tag, mark) -> table.find(new KeyId(high, low)) == null);
        }
    }

    /** Caches the retention of the previous entry's history, because most entries share one. */
    private final class Sweep implements KeyTable.Useless {
        private final long nowMillis;
        private int history;
        private long keepSeconds;

        Sweep(long nowMillis) {
            this.nowMillis = nowMillis;
        }

        @Override
        public boolean test(long high, long low, long number, long mark) {
            if (historyOf(mark) != history) {
                history = historyOf(mark);
                keepSeconds = owners.keepSeconds(history);
            }
            return isExpired(high, low, number, mark, keepSeconds, nowMillis);
        }

        @Override
        public void removed(long mark) {
            if (keepSeconds >= 0) {
                owners.counted(history, -1);
            }
        }
    }

    /** Notifies the owners of an entry that was read from a snapshot. */
    void restored(long mark) {
        owners.counted(historyOf(mark), 1);
    }

    static long mark(int history, long seconds) {
        return (long) history << 32 | (seconds & 0xFFFF_FFFFL);
    }

    public static int historyOf(long mark) {
        return (int) (mark >>> 32);
    }

    /**
     * The log time at which the key got its number, in seconds. Negative if an imported or
     * transferred key is older than this group's log.
     */
    public static long secondsOf(long mark) {
        return (int) mark;
    }

    public KeyTable table() {
        return table;
    }

    /** The tags of the keys that have one, as the values of their ids. */
    public KeyTable tags() {
        return tags;
    }

    int lastHistory() {
        return lastHistory;
    }

    int sweptSegment() {
        return sweptSegment;
    }

    long sweptAt() {
        return sweptAt;
    }

    void restored(int history, int segment, long at) {
        lastHistory = history;
        sweptSegment = segment;
        sweptAt = at;
    }

    /** Whether any sequence ever had a key. */
    public boolean known() {
        return lastHistory != 0;
    }
}

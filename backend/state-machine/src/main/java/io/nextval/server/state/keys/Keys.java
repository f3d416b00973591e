package io.nextval.server.state.keys;

import io.nextval.server.state.KeyId;
import io.nextval.server.state.StateLimits;

import org.jspecify.annotations.Nullable;

/**
 * The keys of a group's sequences and the numbers they got. The applying thread only.
 *
 * <p>A sequence's keys belong to its <em>history</em>, which has a number. RESTART, setval and DROP
 * end it at once, whatever it holds: nothing is found under the number of the next one, and the
 * sweep takes what is left. So does it with keys that were kept for long enough; those are not
 * found any more even before it comes by.
 *
 * <p>A key whose number has an account does not expire, and a sequence with accounts keeps its
 * history through setval and RESTART, because it only goes forward.
 *
 * <p>The key of a counter also has a <em>tag</em>, which says for which series and date it was
 * drawn. A second table holds the tags under the same ids, so that other keys take no more memory.
 *
 * <p>The sweep goes through the table in steps of log time, a segment a second, and at most one for
 * an entry of the log. If room gets scarce it does not wait for the second. Where it stands is part
 * of the state.
 */
public final class Keys {
    /** The tag of a key whose sequence has no counters. */
    public static final long NO_TAG = 0;

    static final long SWEEP_MILLIS = 1_000;

    /** From so many keys on, each entry of the log sweeps. */
    private static final int SCARCE = StateLimits.KEYS_PER_GROUP_MAX / 8 * 7;

    /** How many keys {@link #sweepAhead} looks at: a few milliseconds of work at most. */
    public static final int SWEPT_AHEAD = 65_536;

    /** The sequences whose keys these are. */
    public interface Owners {
        /** For how many seconds keys of this history are kept; -1 if it has ended. */
        long keepSeconds(int history);

        /** Whether the number has an account, so that its key does not expire. */
        boolean hasAccount(int history, long tag, long number);

        /** The table has so many more keys of this history, or fewer. */
        void counted(int history, int more);
    }

    /** Selects keys by their tags and numbers. */
    public interface Selection {
        boolean has(long tag, long number);
    }

    private final KeyTable table = new KeyTable();
    private final KeyTable tags = new KeyTable();
    private final Owners owners;

    /** The number of the history that began last; 0 before the first. */
    private int lastHistory;

    /** The segment that was swept last, and when one was due, in steps of log time. */
    private int sweptSegment;

    private long sweptAt;

    /** Room that is set aside for the keys of a transfer. */
    private long reserved;

    public Keys(Owners owners) {
        this.owners = owners;
    }

    /** The number that the key with this hash got in a history, if it is still kept. */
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

    /** Whether an entry is kept no longer, so that it only waits for the sweep. */
    public boolean isExpired(long high, long low, long number, long mark, long nowMillis) {
        return isExpired(high, low, number, mark, owners.keepSeconds(historyOf(mark)), nowMillis);
    }

    /** Log time in the mark is rounded down, so a key is never kept for less than was said. */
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

    /** Whether there is no room for so many keys. */
    public boolean isFull(int more) {
        return table.size() + reserved + more > StateLimits.KEYS_PER_GROUP_MAX;
    }

    /** Sets room aside for so many keys, instead of what was set aside before. */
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
     * The number of a history that begins. Behind the greatest they begin again: by then the sweep
     * has long removed what the first ones left.
     */
    public int nextHistory() {
        do {
            lastHistory = lastHistory == Integer.MAX_VALUE ? 1 : lastHistory + 1;
        } while (owners.keepSeconds(lastHistory) >= 0);
        return lastHistory;
    }

    /** Removes some keys of a history, and returns how many. Reads the whole table. */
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

    /** An entry of the log begins. */
    public void sweep(long nowMillis) {
        if (table.size() == 0) {
            return;
        }
        long due = nowMillis / SWEEP_MILLIS;
        if (due > sweptAt || table.size() >= SCARCE) {
            // After a long silence there is no more to do than once around.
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

    /** As {@link #sweepAhead}, once in a second at most: expired keys may be filling a quota. */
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

    /** Remembers the history of the entry before; most entries are of one. */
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

    /** Tells the owners of an entry that was read from a snapshot. */
    void restored(long mark) {
        owners.counted(historyOf(mark), 1);
    }

    static long mark(int history, long seconds) {
        return (long) history << 32 | (seconds & 0xFFFF_FFFFL);
    }

    public static int historyOf(long mark) {
        return (int) (mark >>> 32);
    }

    /** Log time when the key got its number; below 0 if that was in the cluster before this. */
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

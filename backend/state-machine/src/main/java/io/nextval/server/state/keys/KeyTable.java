package io.nextval.server.state.keys;

import io.nextval.server.state.value.KeyId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A table of 32-byte entries sorted by id, with copy-on-write snapshots. Changed by the applying
 * thread only; a {@link #view} is read by one thread, which may be another.
 *
 * <p>Ids are evenly distributed, and their upper bits select one of 4,096 segments. A segment is a
 * short list of pages, and a page holds a few entries in one array. An operation on an entry
 * touches one page, and occasionally the list of one segment, so it never pauses for the whole
 * table.
 *
 * <p>A view shares the segments that exist when it is taken. While any view is open, the table
 * copies a shared segment or page before it changes it, see {@link #isShared}. The reader releases
 * each segment that it has passed, so old and new pages coexist only briefly.
 */
public final class KeyTable {
    /** The position of the segment number in the upper half of an id. */
    private static final int SEGMENT_SHIFT = 52;

    public static final int SEGMENTS = 1 << (Long.SIZE - SEGMENT_SHIFT);

    /** Longs of an entry: the id's two halves, the value, the mark. */
    private static final int LONGS = 4;

    /** Entries per page. Few, because a change copies a page while a snapshot is written. */
    private static final int PAGE_ENTRIES = 32;

    /** Entries per page after a sweep, so that some can be inserted without a split. */
    private static final int SWEPT_ENTRIES = 24;

    /** A page with fewer entries takes some of its neighbour, so that removals free memory. */
    private static final int SPARSE_ENTRIES = 14;

    /** A page's array grows by this many entries at a time, to waste little memory. */
    private static final int GROWTH_ENTRIES = 4;

    /** Receives an entry as its four longs. */
    public interface Sink<E extends Exception> {
        void take(long high, long low, long value, long mark) throws E;
    }

    /**
     * Visits the entries of some segments, without a snapshot. The table must not change meanwhile.
     */
    public <E extends Exception> void look(int first, int count, Sink<E> to) throws E {
        for (int i = first; i < first + count; i++) {
            read(segments[i], to);
        }
    }

    private static <E extends Exception> void read(@Nullable Segment segment, Sink<E> to) throws E {
        for (int p = 0; segment != null && p < segment.count; p++) {
            Page page = segment.pages[p];
            long[] longs = page.longs;
            for (int at = 0; at < page.size * LONGS; at += LONGS) {
                to.take(longs[at], longs[at + 1], longs[at + 2], longs[at + 3]);
            }
        }
    }

    /** Selects the entries that a sweep removes. */
    interface Useless {
        boolean test(long high, long low, long value, long mark);

        /** Called after an entry that passed {@link #test} was removed. */
        default void removed(long mark) {}
    }

    private static final class Page {
        long[] longs;
        int size;
        int stamp;

        Page(long[] longs, int size, int stamp) {
            this.longs = longs;
            this.size = size;
            this.stamp = stamp;
        }
    }

    /** A search costs what it reads from memory, so it reads only one page, and little of that. */
    private static final class Segment {
        Page[] pages;

        /** The upper half of each page's first id. */
        long[] firsts;

        int count;
        int stamp;

        Segment(Page[] pages, int count, int stamp) {
            this(pages, new long[pages.length], count, stamp);
            for (int at = 0; at < count; at++) {
                noteFirst(at);
            }
        }

        Segment(Page[] pages, long[] firsts, int count, int stamp) {
            this.pages = pages;
            this.firsts = firsts;
            this.count = count;
            this.stamp = stamp;
        }

        void noteFirst(int at) {
            firsts[at] = pages[at].longs[0];
        }

        /** The index of the page that would contain the id. */
        int pageOf(long high, long low) {
            int at = 0;
            // The ids of a segment have the same sign.
            for (int span = count; span > 1; span -= span >>> 1) {
                at += firsts[at + (span >>> 1)] <= high ? span >>> 1 : 0;
            }
            while (at > 0 && firsts[at] == high && compare(pages[at].longs, 0, high, low) > 0) {
                at--;
            }
            return at;
        }

        /**
         * The index of the id on its page, or {@code -1 - insertionPoint} if it is absent. The
         * search begins where evenly distributed ids would have it.
         */
        int indexOf(int at, long high, long low) {
            Page page = pages[at];
            long end = at + 1 < count ? firsts[at + 1] : high | ((1L << SEGMENT_SHIFT) - 1);
            double share = (double) (high - firsts[at]) / (end - firsts[at] + 1.0);
            int index = Math.max(0, Math.min(page.size, (int) (share * page.size)));
            while (index < page.size && compare(page.longs, index * LONGS, high, low) < 0) {
                index++;
            }
            while (index > 0 && compare(page.longs, (index - 1) * LONGS, high, low) >= 0) {
                index--;
            }
            return index < page.size && compare(page.longs, index * LONGS, high, low) == 0
                    ? index
                    : -1 - index;
        }

        /** Inserts a page before the one with this index. */
        void insert(int at, Page page) {
            if (count == pages.length) {
                pages = Arrays.copyOf(pages, count + count / 8 + 1);
                firsts = Arrays.copyOf(firsts, pages.length);
            }
            System.arraycopy(pages, at, pages, at + 1, count - at);
            System.arraycopy(firsts, at, firsts, at + 1, count - at);
            pages[at] = page;
            noteFirst(at);
            count++;
        }

        void remove(int at) {
            count--;
            System.arraycopy(pages, at + 1, pages, at, count - at);
            System.arraycopy(firsts, at + 1, firsts, at, count - at);
            pages = Arrays.copyOf(pages, count);
            firsts = Arrays.copyOf(firsts, count);
        }
    }

    private final @Nullable Segment[] segments = new @Nullable Segment[SEGMENTS];
    private final SpareArrays spare = new SpareArrays(GROWTH_ENTRIES * LONGS, PAGE_ENTRIES * LONGS);
    private int size;

    /** The id that was appended last. */
    private long lastHigh;

    private long lastLow;

    /** Incremented for each view. Segments and pages with an older stamp may be shared. */
    private int stamp;

    /** The readers of views that may still be open. */
    private final List<Reader> readers = new ArrayList<>(1);

    /** How many entries there are. */
    public int size() {
        return size;
    }

    /** The value and the mark of an id; null if it is not there. */
    @Nullable Kept find(KeyId id) {
        Segment segment = segments[segmentOf(id.high())];
        if (segment == null) {
            return null;
        }
        int pageIndex = segment.pageOf(id.high(), id.low());
        Page page = segment.pages[pageIndex];
        int at = segment.indexOf(pageIndex, id.high(), id.low()) * LONGS;
        return at < 0 ? null : new Kept(page.longs[at + 2], page.longs[at + 3]);
    }

    /** The data stored under an id. */
    record Kept(long value, long mark) {}

    /** Adds an entry, or replaces the value and mark of an existing one. */
    void put(long high, long low, long value, long mark) {
        Segment segment = own(segmentOf(high));
        int at = segment.pageOf(high, low);
        int index = segment.indexOf(at, high, low);
        if (index < 0) {
            index = -1 - index;
            if (segment.pages[at].size == PAGE_ENTRIES) {
                int kept = split(segment, at, index);
                if (index >= kept) {
                    at++;
                    index -= kept;
                }
            }
            insert(own(segment, at), index);
            size++;
        }
        set(segment, at, index, high, low, value, mark);
    }

    private void set(
            Segment segment, int at, int index, long high, long low, long value, long mark) {
        long[] longs = own(segment, at).longs;
        longs[index * LONGS] = high;
        longs[index * LONGS + 1] = low;
        longs[index * LONGS + 2] = value;
        longs[index * LONGS + 3] = mark;
        if (index == 0) {
            segment.noteFirst(at);
        }
    }

    /** Removes an entry if it is there. */
    void remove(KeyId id) {
        if (find(id) == null) {
            return;
        }
        Segment segment = own(segmentOf(id.high()));
        int at = segment.pageOf(id.high(), id.low());
        Page page = own(segment, at);
        int from = segment.indexOf(at, id.high(), id.low()) * LONGS;
        page.size--;
        System.arraycopy(page.longs, from + LONGS, page.longs, from, page.size * LONGS - from);
        size--;
        if (from == 0) {
            segment.noteFirst(at);
        }
        if (page.size == 0 && segment.count == 1) {
            segments[segmentOf(id.high())] = null;
        } else if (page.size < SPARSE_ENTRIES && segment.count > 1) {
            rebalance(segment, Math.min(at, segment.count - 2));
        } else if (page.longs.length > (page.size + 2 * GROWTH_ENTRIES) * LONGS) {
            page.longs = Arrays.copyOf(page.longs, (page.size + GROWTH_ENTRIES / 2) * LONGS);
        }
    }

    /** Joins a page with the next one, or divides their entries evenly if they are too many. */
    private void rebalance(Segment segment, int at) {
        Page left = segment.pages[at];
        Page right = segment.pages[at + 1];
        int entries = left.size + right.size;
        Page both = new Page(Arrays.copyOf(left.longs, entries * LONGS), entries, stamp);
        System.arraycopy(right.longs, 0, both.longs, left.size * LONGS, right.size * LONGS);
        if (entries > PAGE_ENTRIES) {
            segment.pages[at] = part(both, 0, entries / 2);
            segment.pages[at + 1] = part(both, entries / 2, entries);
            segment.noteFirst(at + 1);
        } else {
            segment.pages[at] = both;
            segment.remove(at + 1);
        }
        segment.noteFirst(at);
    }

    /**
     * Appends an entry from a snapshot; false if its id does not follow the previous one. Nothing
     * else may have changed the table.
     */
    boolean append(long high, long low, long value, long mark) {
        int order = Long.compareUnsigned(high, lastHigh);
        if (size > 0 && (order < 0 || (order == 0 && Long.compareUnsigned(low, lastLow) <= 0))) {
            return false;
        }
        lastHigh = high;
        lastLow = low;
        Segment segment = own(segmentOf(high));
        if (segment.pages[segment.count - 1].size == PAGE_ENTRIES) {
            segment.insert(segment.count, new Page(new long[GROWTH_ENTRIES * LONGS], 0, stamp));
        }
        int at = segment.count - 1;
        insert(own(segment, at), segment.pages[at].size);
        set(segment, at, segment.pages[at].size - 1, high, low, value, mark);
        size++;
        return true;
    }

    /** Opens a gap for one entry in a page that no view shares. */
    private void insert(Page page, int index) {
        long[] from = page.longs;
        if (page.size * LONGS == from.length) {
            page.longs = spare.take(from.length + GROWTH_ENTRIES * LONGS);
            System.arraycopy(from, 0, page.longs, 0, index * LONGS);
        }
        System.arraycopy(
                from, index * LONGS, page.longs, (index + 1) * LONGS, (page.size - index) * LONGS);
        page.size++;
        if (page.longs != from) {
            spare.give(from);
        }
    }

    /**
     * Splits a full page, and returns how many entries stay in it: half, or all if the new entry is
     * the last of its segment, so that ascending ids fill their pages.
     */
    private int split(Segment segment, int at, int index) {
        Page full = segment.pages[at];
        boolean atEnd = at == segment.count - 1 && index == full.size;
        int kept = atEnd ? full.size : full.size / 2;
        Page right = part(full, kept, full.size);
        if (!atEnd) {
            segment.pages[at] = part(full, 0, kept);
            if (full.stamp == stamp || !isShared()) {
                spare.give(full.longs);
            }
        }
        segment.insert(at + 1, right);
        return kept;
    }

    private Page part(Page of, int from, int to) {
        long[] longs = spare.take((to - from + GROWTH_ENTRIES) * LONGS);
        System.arraycopy(of.longs, from * LONGS, longs, 0, (to - from) * LONGS);
        return new Page(longs, to - from, stamp);
    }

    /** Rebuilds one segment without the selected entries. */
    void sweep(int index, Useless useless) {
        Segment old = segments[index];
        if (old == null || !hasAny(old, useless)) {
            return;
        }
        Page[] pages = new Page[old.count * PAGE_ENTRIES / SWEPT_ENTRIES + 1];
        int count = 0;
        int left = 0;
        for (int i = 0; i < old.count; i++) {
            Page page = old.pages[i];
            size -= page.size;
            for (int at = 0; at < page.size * LONGS; at += LONGS) {
                if (isUseless(page, at, useless)) {
                    useless.removed(page.longs[at + 3]);
                } else {
                    if (count == 0 || pages[count - 1].size == SWEPT_ENTRIES) {
                        pages[count++] = new Page(new long[SWEPT_ENTRIES * LONGS], 0, stamp);
                    }
                    Page to = pages[count - 1];
                    System.arraycopy(page.longs, at, to.longs, to.size * LONGS, LONGS);
                    to.size++;
                    left++;
                }
            }
        }
        size += left;
        segments[index] = left == 0 ? null : new Segment(pages, count, stamp);
    }

    private static boolean hasAny(Segment segment, Useless useless) {
        for (int i = 0; i < segment.count; i++) {
            Page page = segment.pages[i];
            for (int at = 0; at < page.size * LONGS; at += LONGS) {
                if (isUseless(page, at, useless)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isUseless(Page page, int at, Useless useless) {
        long[] longs = page.longs;
        return useless.test(longs[at], longs[at + 1], longs[at + 2], longs[at + 3]);
    }

    private static int compare(long[] longs, int at, long high, long low) {
        int order = Long.compareUnsigned(longs[at], high);
        return order != 0 ? order : Long.compareUnsigned(longs[at + 1], low);
    }

    private static int segmentOf(long high) {
        return (int) (high >>> SEGMENT_SHIFT);
    }

    private Segment own(int index) {
        Segment found = segments[index];
        if (found == null) {
            Page page = new Page(new long[GROWTH_ENTRIES * LONGS], 0, stamp);
            found = new Segment(new Page[] {page}, 1, stamp);
            segments[index] = found;
        } else if (found.stamp != stamp) {
            if (isShared()) {
                Page[] pages = Arrays.copyOf(found.pages, found.pages.length);
                found = new Segment(pages, found.firsts.clone(), found.count, stamp);
                segments[index] = found;
            }
            found.stamp = stamp;
        }
        return found;
    }

    private Page own(Segment in, int at) {
        Page found = in.pages[at];
        if (found.stamp != stamp) {
            if (isShared()) {
                found = new Page(found.longs.clone(), found.size, stamp);
                in.pages[at] = found;
            }
            found.stamp = stamp;
        }
        return found;
    }

    /**
     * Whether an open view may still read segments and pages with an older stamp. Once the applying
     * thread has seen every reader's volatile {@code done} flag, it may modify them in place and
     * restamp them. A later view increments the stamp, which marks them as shared again.
     */
    private boolean isShared() {
        if (!readers.isEmpty()) {
            readers.removeIf(reader -> reader.done);
        }
        return !readers.isEmpty();
    }

    /** The flag with which the reader of a view tells the applying thread that it has finished. */
    private static final class Reader {
        volatile boolean done;
    }

    /** A snapshot of the table. The caller must read it or call {@link View#end}. */
    public View view() {
        stamp++;
        Reader reader = new Reader();
        readers.add(reader);
        return new View(segments.clone(), size, reader);
    }

    /** A snapshot of a table, to be read once, by one thread. */
    public static final class View {
        private final @Nullable Segment[] segments;
        private final int size;
        private final Reader reader;
        private boolean read;

        private View(@Nullable Segment[] segments, int size, Reader reader) {
            this.segments = segments;
            this.size = size;
            this.reader = reader;
        }

        /** How many entries it has. */
        public int size() {
            return size;
        }

        /** Visits the entries in unsigned order of their ids, and then closes the view. */
        public <E extends Exception> void read(Sink<E> to) throws E {
            if (read) {
                throw new IllegalStateException("a view of keys is read once");
            }
            read = true;
            try {
                for (int i = 0; i < SEGMENTS; i++) {
                    Segment segment = segments[i];
                    segments[i] = null;
                    KeyTable.read(segment, to);
                }
            } finally {
                end();
            }
        }

        /** Closes the view. Required if it is never read, or the table keeps copying pages. */
        public void end() {
            reader.done = true;
        }
    }
}

package io.nextval.server.state.keys;

import io.nextval.server.state.KeyId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A table of 32 bytes an entry, in the order of its ids, that can be read as it was while it
 * changes. Changed by the applying thread only; what {@link #view} gives is for one reader, on any
 * thread.
 *
 * <p>The upper bits of an id choose one of 4,096 segments, and ids are evenly spread. A segment is
 * a short list of pages, a page a few entries in one array. Whatever happens to an entry, it
 * touches one page, and now and then the list of one segment: no step grows with the table.
 *
 * <p>A view has the segments of its moment. As long as somebody reads it, what it has is copied
 * before it is changed, see {@link #isShared}; the reader lets go of what it has passed, so that
 * old and new pages are there together for a short time only.
 */
public final class KeyTable {
    /** Where a segment's bits begin in the upper half of an id. */
    private static final int SEGMENT_SHIFT = 52;

    public static final int SEGMENTS = 1 << (Long.SIZE - SEGMENT_SHIFT);

    /** Longs of an entry: the id's two halves, the value, the mark. */
    private static final int LONGS = 4;

    /** Entries in a page: while a snapshot is written, each change copies one. */
    private static final int PAGE_ENTRIES = 32;

    /** Entries in a page of a segment that was made anew: there is room for some more. */
    private static final int SWEPT_ENTRIES = 24;

    /** An array grows by so many entries at a time, so that few places are empty. */
    private static final int ROOM_ENTRIES = 4;

    /** Takes an entry; the arguments are its four longs. */
    public interface Sink<E extends Exception> {
        void take(long high, long low, long value, long mark) throws E;
    }

    /** Gives the entries of some segments, for a reader who is done before the next change. */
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

    /** Whether an entry is of no use any more. */
    interface Useless {
        boolean test(long high, long low, long value, long mark);

        /** An entry for which {@link #test} held was removed. */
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

        /** Where the id is, or minus one minus where it would be. */
        int indexOf(long high, long low) {
            int from = 0;
            int to = size - 1;
            while (from <= to) {
                int middle = (from + to) >>> 1;
                int order = compare(longs, middle * LONGS, high, low);
                if (order == 0) {
                    return middle;
                } else if (order < 0) {
                    from = middle + 1;
                } else {
                    to = middle - 1;
                }
            }
            return -1 - from;
        }
    }

    private static final class Segment {
        Page[] pages;
        int count;
        int stamp;

        Segment(Page[] pages, int count, int stamp) {
            this.pages = pages;
            this.count = count;
            this.stamp = stamp;
        }

        /** The page in which the id is if it is there. */
        int pageOf(long high, long low) {
            int from = 1;
            int to = count - 1;
            while (from <= to) {
                int middle = (from + to) >>> 1;
                if (compare(pages[middle].longs, 0, high, low) <= 0) {
                    from = middle + 1;
                } else {
                    to = middle - 1;
                }
            }
            return from - 1;
        }
    }

    private final @Nullable Segment[] segments = new @Nullable Segment[SEGMENTS];
    private int size;

    /** The id that was appended last. */
    private long lastHigh;

    private long lastLow;

    /** How many views there were; what is of an earlier one may be in it. */
    private int stamp;

    /** The readers that may not be done yet. */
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
        Page page = segment.pages[segment.pageOf(id.high(), id.low())];
        int at = page.indexOf(id.high(), id.low()) * LONGS;
        return at < 0 ? null : new Kept(page.longs[at + 2], page.longs[at + 3]);
    }

    /** What is kept with an id. */
    record Kept(long value, long mark) {}

    /** Adds an entry, or gives the one that is there another value and mark. */
    void put(long high, long low, long value, long mark) {
        Segment segment = own(segmentOf(high));
        int at = segment.pageOf(high, low);
        int index = segment.pages[at].indexOf(high, low);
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
        long[] longs = own(segment, at).longs; // the array may be another now
        longs[index * LONGS] = high;
        longs[index * LONGS + 1] = low;
        longs[index * LONGS + 2] = value;
        longs[index * LONGS + 3] = mark;
    }

    /** Adds an entry behind all others, as a snapshot has them; false if it is not behind. */
    boolean append(long high, long low, long value, long mark) {
        int order = Long.compareUnsigned(high, lastHigh);
        if (size > 0 && (order < 0 || (order == 0 && Long.compareUnsigned(low, lastLow) <= 0))) {
            return false;
        }
        lastHigh = high;
        lastLow = low;
        put(high, low, value, mark);
        return true;
    }

    private static void insert(Page page, int index) {
        long[] from = page.longs;
        if (page.size * LONGS == from.length) {
            page.longs = Arrays.copyOf(from, from.length + ROOM_ENTRIES * LONGS);
        }
        System.arraycopy(
                from, index * LONGS, page.longs, (index + 1) * LONGS, (page.size - index) * LONGS);
        page.size++;
    }

    /**
     * Makes room in a full page; returns how many entries stay in it. Half of them do, but all if
     * the new one comes behind everything, as when a snapshot is read.
     */
    private int split(Segment segment, int at, int index) {
        Page full = segment.pages[at];
        boolean atEnd = at == segment.count - 1 && index == full.size;
        int kept = atEnd ? full.size : full.size / 2;
        Page behind = part(full, kept, full.size);
        if (!atEnd) {
            segment.pages[at] = part(full, 0, kept);
        }
        if (segment.count == segment.pages.length) {
            segment.pages = Arrays.copyOf(segment.pages, segment.count + segment.count / 8 + 1);
        }
        System.arraycopy(segment.pages, at + 1, segment.pages, at + 2, segment.count - at - 1);
        segment.pages[at + 1] = behind;
        segment.count++;
        return kept;
    }

    private Page part(Page of, int from, int to) {
        long[] longs = new long[(to - from + ROOM_ENTRIES) * LONGS];
        System.arraycopy(of.longs, from * LONGS, longs, 0, (to - from) * LONGS);
        return new Page(longs, to - from, stamp);
    }

    /** Removes what is of no use from one segment, by making it anew. */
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
            Page page = new Page(new long[ROOM_ENTRIES * LONGS], 0, stamp);
            found = new Segment(new Page[] {page}, 1, stamp);
            segments[index] = found;
        } else if (found.stamp != stamp) {
            if (isShared()) {
                Page[] pages = Arrays.copyOf(found.pages, found.pages.length);
                found = new Segment(pages, found.count, stamp);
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
     * Whether somebody may still read what is of an earlier stamp. Who has seen the last reader go
     * may change it in its place; a later view has a stamp of its own.
     */
    private boolean isShared() {
        if (!readers.isEmpty()) {
            readers.removeIf(reader -> reader.done);
        }
        return !readers.isEmpty();
    }

    /** Who reads a view; says so when it is done. */
    private static final class Reader {
        volatile boolean done;
    }

    /** The table as it is now. */
    public View view() {
        stamp++;
        Reader reader = new Reader();
        readers.add(reader);
        return new View(segments.clone(), size, reader);
    }

    /** A table as it was once, to be read by one thread, once. */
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

        /** Gives the entries in the order of their ids, unsigned. */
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

        /** Nobody reads it any more; to be said of one that is never read. */
        public void end() {
            reader.done = true;
        }
    }
}

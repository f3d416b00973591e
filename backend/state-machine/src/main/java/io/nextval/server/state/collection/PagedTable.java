package io.nextval.server.state.collection;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * A table by number, ascending, that can be read as it was while it changes. Changed by the
 * applying thread only; what {@link #view} gives is for any thread, for as long as it likes.
 *
 * <p>The entries are in pages. A view has the pages of its moment, and since then each of them is
 * copied before it is changed for the first time, see {@link Page#stamp}. So a view costs next to
 * nothing to take, however large the table is, and later a copy of what changes. The values must
 * not change as long as a view may show them; {@link #stamp} tells the holder of a value whether
 * there is a view that is younger than it.
 */
public final class PagedTable<T> {
    /** Entries in a page: few enough to copy one in no time, enough to have few pages. */
    private static final int PAGE_ENTRIES = 256;

    private static final class Page {
        final long[] keys = new long[PAGE_ENTRIES];
        final @Nullable Object[] values = new @Nullable Object[PAGE_ENTRIES];
        int size;

        /** That of the table when the page was made; if that is another now, a view has it. */
        final int stamp;

        Page(int stamp) {
            this.stamp = stamp;
        }

        void take(Page from, int first, int end) {
            System.arraycopy(from.keys, first, keys, 0, end - first);
            System.arraycopy(from.values, first, values, 0, end - first);
            size = end - first;
        }
    }

    private @Nullable Page[] pages = {};

    /** The first key of each page, so that the way to one leads through no others. */
    private long[] firstKeys = {};

    private int pageCount;
    private int size;
    private int stamp;

    public int size() {
        return size;
    }

    /** Differs from what it was before the last view was taken. */
    public int stamp() {
        return stamp;
    }

    /** The table as it is now. */
    public View<T> view() {
        stamp++;
        return new View<>(Arrays.copyOf(pages, pageCount), pageCount, size);
    }

    /**
     * A table with the same entries. From now on only that one may change, and any thread may read
     * this one.
     */
    public PagedTable<T> fork() {
        PagedTable<T> fork = new PagedTable<>();
        fork.pages = pages.clone();
        fork.firstKeys = firstKeys.clone();
        fork.pageCount = pageCount;
        fork.size = size;
        fork.stamp = stamp + 1;
        return fork;
    }

    /** The values from a key on, in the order of their keys, until the table is changed. */
    public Iterator<T> from(long key) {
        int at = pageOf(key);
        if (at < 0) {
            return look().iterator();
        }
        int index = Arrays.binarySearch(pages[at].keys, 0, pages[at].size, key);
        index = index < 0 ? -1 - index : index;
        return index == pages[at].size ? look().iterator(at + 1, 0) : look().iterator(at, index);
    }

    /** The same at no cost at all, until the table is changed. The applying thread only. */
    public View<T> look() {
        return new View<>(pages, pageCount, size);
    }

    /** Sets the value of a key; whether there was one before. */
    public boolean put(long key, T value) {
        int at = Math.max(pageOf(key), 0);
        if (pageCount == 0) {
            insertPage(0, new Page(stamp), key);
        }
        int index = Arrays.binarySearch(pages[at].keys, 0, pages[at].size, key);
        if (index >= 0) {
            own(at).values[index] = value;
            return true;
        }
        index = -1 - index;
        if (pages[at].size == PAGE_ENTRIES) {
            int kept = split(at, index);
            if (index >= kept) {
                at++;
                index -= kept;
            }
        }
        Page page = own(at);
        System.arraycopy(page.keys, index, page.keys, index + 1, page.size - index);
        System.arraycopy(page.values, index, page.values, index + 1, page.size - index);
        page.keys[index] = key;
        page.values[index] = value;
        page.size++;
        firstKeys[at] = page.keys[0];
        size++;
        return false;
    }

    /** The value of a key, null if there is none. */
    public @Nullable T get(long key) {
        int at = pageOf(key);
        int index = at < 0 ? -1 : Arrays.binarySearch(pages[at].keys, 0, pages[at].size, key);
        if (index < 0) {
            return null;
        }
        @SuppressWarnings("unchecked") // put takes nothing else
        T value = (T) pages[at].values[index];
        return value;
    }

    /** Removes a key; whether it was there. */
    public boolean remove(long key) {
        int at = pageOf(key);
        int index = at < 0 ? -1 : Arrays.binarySearch(pages[at].keys, 0, pages[at].size, key);
        if (index < 0) {
            return false;
        }
        Page page = own(at);
        page.size--;
        System.arraycopy(page.keys, index + 1, page.keys, index, page.size - index);
        System.arraycopy(page.values, index + 1, page.values, index, page.size - index);
        page.values[page.size] = null;
        size--;
        if (page.size == 0) {
            removePage(at);
        } else {
            firstKeys[at] = page.keys[0];
            joinNeighbours(at);
        }
        return true;
    }

    /** The page in which the key is if it is there; -1 if it is below all. */
    private int pageOf(long key) {
        int at = Arrays.binarySearch(firstKeys, 0, pageCount, key);
        return at >= 0 ? at : -2 - at;
    }

    private Page own(int at) {
        Page page = pages[at];
        if (page.stamp != stamp) {
            Page copy = new Page(stamp);
            copy.take(page, 0, page.size);
            pages[at] = copy;
            return copy;
        }
        return page;
    }

    /**
     * Makes room in a full page; returns how many entries stay in it. Half of them do, but all if
     * the new one comes behind them: tables that grow at their end have full pages.
     */
    private int split(int at, int index) {
        Page full = pages[at];
        boolean atEnd = at == pageCount - 1 && index == full.size;
        int kept = atEnd ? full.size : full.size / 2;
        Page behind = new Page(stamp);
        behind.take(full, kept, full.size);
        Page before = new Page(stamp);
        before.take(full, 0, kept);
        pages[at] = before;
        insertPage(at + 1, behind, atEnd ? Long.MAX_VALUE : behind.keys[0]);
        return kept;
    }

    /** After many removals there would else be many pages with little in them. */
    private void joinNeighbours(int at) {
        int first = at + 1 < pageCount ? at : at - 1;
        if (first >= 0 && pages[first].size + pages[first + 1].size <= PAGE_ENTRIES / 2) {
            Page page = own(first);
            Page next = pages[first + 1];
            System.arraycopy(next.keys, 0, page.keys, page.size, next.size);
            System.arraycopy(next.values, 0, page.values, page.size, next.size);
            page.size += next.size;
            removePage(first + 1);
        }
    }

    private void insertPage(int at, Page page, long firstKey) {
        if (pageCount == pages.length) {
            int capacity = Math.max(8, 2 * pageCount);
            pages = Arrays.copyOf(pages, capacity);
            firstKeys = Arrays.copyOf(firstKeys, capacity);
        }
        System.arraycopy(pages, at, pages, at + 1, pageCount - at);
        System.arraycopy(firstKeys, at, firstKeys, at + 1, pageCount - at);
        pages[at] = page;
        firstKeys[at] = firstKey;
        pageCount++;
    }

    private void removePage(int at) {
        pageCount--;
        System.arraycopy(pages, at + 1, pages, at, pageCount - at);
        System.arraycopy(firstKeys, at + 1, firstKeys, at, pageCount - at);
        pages[pageCount] = null;
    }

    /** A table as it was once. Any thread. */
    public static final class View<T> implements Iterable<T> {
        private final @Nullable Page[] pages;
        private final int pageCount;
        private final int size;

        private View(@Nullable Page[] pages, int pageCount, int size) {
            this.pages = pages;
            this.pageCount = pageCount;
            this.size = size;
        }

        public int size() {
            return size;
        }

        /** The values in the order of their keys. */
        @Override
        public Iterator<T> iterator() {
            return iterator(0, 0);
        }

        private Iterator<T> iterator(int firstPage, int firstIndex) {
            return new Iterator<>() {
                private int page = firstPage;
                private int index = firstIndex;

                @Override
                public boolean hasNext() {
                    return page < pageCount;
                }

                @Override
                public T next() {
                    if (page == pageCount) {
                        throw new NoSuchElementException();
                    }
                    Page in = pages[page];
                    @SuppressWarnings("unchecked") // put takes nothing else
                    T value = (T) in.values[index];
                    index++;
                    if (index == in.size) {
                        index = 0;
                        page++;
                    }
                    return value;
                }
            };
        }
    }
}

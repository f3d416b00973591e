package io.nextval.server.state.collection;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * A table sorted by {@code long} key, with copy-on-write snapshots. Changed by the applying thread
 * only; a {@link #view} is thread-safe and stays valid indefinitely.
 *
 * <p>The entries are stored in pages. A view shares the pages that exist when it is taken, and the
 * table copies each of them before it first changes it, see {@link Page#stamp}. So taking a view
 * copies only the list of pages, and later the pages that change. A value must not be modified
 * while a view may contain it. Its holder compares {@link #stamp} to learn whether a view was taken
 * since the value was stored.
 */
public final class PagedTable<T> {
    /** Entries per page: few enough to copy quickly, enough to keep the number of pages low. */
    private static final int PAGE_ENTRIES = 256;

    private static final class Page {
        final long[] keys = new long[PAGE_ENTRIES];
        final @Nullable Object[] values = new @Nullable Object[PAGE_ENTRIES];
        int size;

        /**
         * The table's stamp when the page was created. If they differ, a view may share the page.
         */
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

    /** The first key of each page, so that a lookup touches only one page. */
    private long[] firstKeys = {};

    private int pageCount;
    private int size;
    private int stamp;

    public int size() {
        return size;
    }

    /** A version number that changes whenever a view is taken. */
    public int stamp() {
        return stamp;
    }

    /** A snapshot of the table. */
    public View<T> view() {
        stamp++;
        return new View<>(Arrays.copyOf(pages, pageCount), pageCount, size);
    }

    /** A snapshot of one entry; empty if the key is absent. */
    public View<T> view(long key) {
        stamp++;
        PagedTable<T> one = new PagedTable<>();
        T value = get(key);
        if (value != null) {
            one.put(key, value);
        }
        return one.look();
    }

    /**
     * A copy that shares the pages. From now on only the copy may change, and other threads may
     * read the original.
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

    /** The values from a key on, in key order. Valid until the table changes. */
    public Iterator<T> from(long key) {
        int at = pageOf(key);
        if (at < 0) {
            return look().iterator();
        }
        int index = Arrays.binarySearch(pages[at].keys, 0, pages[at].size, key);
        index = index < 0 ? -1 - index : index;
        return index == pages[at].size ? look().iterator(at + 1, 0) : look().iterator(at, index);
    }

    /** A view that copies nothing, valid until the table changes. The applying thread only. */
    public View<T> look() {
        return new View<>(pages, pageCount, size);
    }

    /** Sets the value of a key, and returns whether the key was present. */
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
        @SuppressWarnings("unchecked") // put accepts only T
        T value = (T) pages[at].values[index];
        return value;
    }

    /** Removes a key, and returns whether it was present. */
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

    /** The index of the page that would contain the key; -1 if it precedes all pages. */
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
     * Splits a full page, and returns how many entries stay in it: half, or all if the new entry is
     * the last of the table. So a table that grows at its end has full pages.
     */
    private int split(int at, int index) {
        Page full = pages[at];
        boolean atEnd = at == pageCount - 1 && index == full.size;
        int kept = atEnd ? full.size : full.size / 2;
        Page right = new Page(stamp);
        right.take(full, kept, full.size);
        Page left = new Page(stamp);
        left.take(full, 0, kept);
        pages[at] = left;
        insertPage(at + 1, right, atEnd ? Long.MAX_VALUE : right.keys[0]);
        return kept;
    }

    /** Merges sparse neighbours, so that removals do not leave many nearly empty pages. */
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

    /** A snapshot of a table. Thread-safe. */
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
                    @SuppressWarnings("unchecked") // put accepts only T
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

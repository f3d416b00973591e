package io.nextval.server.state.accounts;

import io.nextval.server.state.Account;
import io.nextval.server.state.AccountList;
import io.nextval.server.state.BrokenStateException;
import io.nextval.server.state.HeapBytes;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Iterator;

/**
 * The accounts of one sequence, in the order in which its numbers were drawn. The applying thread
 * only, but whoever has a {@link #copy} may read what was copied on any thread.
 *
 * <p>A sequence that keeps accounts never goes back, so the order of the draws is that of the
 * numbers, upwards or downwards. So the numbers are found by halves, and once all up to a number
 * have ended, nothing is ever open before it again: {@link #settled} only moves on.
 */
public final class Accounts implements AccountList {
    /** What came of the wish to settle a number or to make it void. */
    public enum Ending {
        ENDED,
        /** It was said before, in the same words. */
        SAID_BEFORE,
        CONTRADICTED,
        UNKNOWN,
        FORGOTTEN
    }

    private final boolean downwards;
    private @Nullable AccountPage[] pages = {};
    private int pageCount;

    /** The pages with this owner are nobody else's. */
    private final Object owner = new Object();

    /** The first page with an open number; {@link #pageCount} if there is none. */
    private int firstOpen;

    /** The last number whose account was forgotten, null if none was. */
    private @Nullable Long forgotten;

    /**
     * @param downwards whether the numbers fall
     */
    public Accounts(boolean downwards) {
        this.downwards = downwards;
    }

    /** The same accounts; from now on only the copy may change. */
    public Accounts copy() {
        Accounts copy = new Accounts(downwards);
        copy.pages = Arrays.copyOf(pages, pageCount);
        copy.pageCount = pageCount;
        copy.firstOpen = firstOpen;
        copy.forgotten = forgotten;
        return copy;
    }

    @Override
    public boolean downwards() {
        return downwards;
    }

    /** The last number that was drawn, null if there is none. */
    public @Nullable Long last() {
        return pageCount == 0 ? forgotten : (Long) page(pageCount - 1).last();
    }

    /**
     * The last number up to which all have ended, itself included; null if the first one is open,
     * or there is none.
     */
    public @Nullable Long settled() {
        if (firstOpen == pageCount) {
            return last();
        }
        Account[] accounts = page(firstOpen).accounts();
        int open = indexOfOpen(accounts);
        if (open > 0) {
            return accounts[open - 1].number();
        }
        return firstOpen == 0 ? forgotten : (Long) page(firstOpen - 1).last();
    }

    /** The first number that is open, null if there is none. */
    public @Nullable Account firstOpen() {
        if (firstOpen == pageCount) {
            return null;
        }
        Account[] accounts = page(firstOpen).accounts();
        return accounts[indexOfOpen(accounts)];
    }

    private static int indexOfOpen(Account[] accounts) {
        int index = 0;
        while (!accounts[index].open()) {
            index++;
        }
        return index;
    }

    /** Opens the accounts of numbers that were just drawn. */
    public void drawn(
            long first,
            long count,
            long increment,
            @Nullable String key,
            long nowMillis,
            AccountBook book) {
        long number = first;
        AccountPage page = null;
        for (long i = 0; i < count; i++) {
            if (page == null || page.count() == AccountPage.ACCOUNTS_MAX) {
                page = pageToAdd(book);
            }
            page.add(Account.drawn(number, nowMillis, book.user(), key));
            number += increment;
        }
        book.take(count * (AccountBytes.EACH + AccountBytes.of(key)));
        book.opened(count);
    }

    /** What the accounts of numbers that are about to be drawn will count for the limit. */
    public static long bytesOf(long count, @Nullable String key) {
        return Math.multiplyExact(count, AccountBytes.EACH + AccountBytes.of(key));
    }

    private AccountPage pageToAdd(AccountBook book) {
        if (pageCount > 0 && page(pageCount - 1).count() < AccountPage.ACCOUNTS_MAX) {
            firstOpen = Math.min(firstOpen, pageCount - 1);
            return own(pageCount - 1, book);
        }
        AccountPage page = new AccountPage(owner);
        add(page);
        book.unpacked(page);
        return page;
    }

    private void add(AccountPage page) {
        if (pageCount == pages.length) {
            pages = Arrays.copyOf(pages, Math.max(4, pageCount + (pageCount >> 1)));
        }
        pages[pageCount] = page;
        pageCount++;
    }

    /** Adds a page of a snapshot. */
    void restored(Account[] accounts, byte[] packed, AccountBook book) {
        AccountPage page = new AccountPage(owner, accounts, packed);
        if (firstOpen == pageCount && page.open() == 0) {
            firstOpen++;
        }
        add(page);
        book.take(page.bytes());
        book.opened(page.open());
    }

    AccountPage page(int index) {
        AccountPage page = pages[index];
        if (page == null) {
            throw new BrokenStateException("page " + index + " of accounts is missing");
        }
        return page;
    }

    /** The page, unpacked, to be changed. */
    private AccountPage own(int index, AccountBook book) {
        AccountPage page = page(index);
        if (page.owner != owner) {
            page.replaced = true;
            page = page.copy(owner);
            pages[index] = page;
            book.unpacked(page);
        } else if (page.packed()) {
            page.unpack();
            book.unpacked(page);
        }
        page.used = true;
        return page;
    }

    /** Whether a number is drawn before another one. */
    public boolean before(long a, long b) {
        return downwards ? a > b : a < b;
    }

    /** Whether this number can still be drawn, being behind all that were. */
    public boolean isNew(long number) {
        Long last = last();
        return last == null || before(last, number);
    }

    /**
     * Whether a sequence that is put at a value gives new numbers only.
     *
     * @param called whether the value counts as handed out, so that the next one follows it
     */
    public boolean goOn(long value, boolean called) {
        Long last = last();
        return isNew(value) || (called && last != null && last == value);
    }

    /** The page in which the number is if it is anywhere; -1 if it comes before all. */
    int pageOf(long number) {
        int low = 0;
        int high = pageCount - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (before(number, page(middle).first())) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    private int indexOf(Account[] accounts, int count, long number) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long found = accounts[middle].number();
            if (found == number) {
                return middle;
            } else if (before(number, found)) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return -1;
    }

    /** The account of a number; null if there is none. */
    public @Nullable Account find(long number) {
        int at = pageOf(number);
        if (at < 0) {
            return null;
        }
        Account[] accounts = page(at).accounts();
        int index = indexOf(accounts, page(at).count(), number);
        return index < 0 ? null : accounts[index];
    }

    @Override
    public Iterator<Account> between(
            long least, long greatest, boolean openOnly, boolean latestFirst) {
        return new AccountCursor(
                this,
                downwards ? greatest : least,
                downwards ? least : greatest,
                openOnly,
                latestFirst);
    }

    /**
     * What {@link #end} would answer.
     *
     * @param reason why the number is void; null to settle it
     */
    public Ending ending(long number, @Nullable String reason) {
        Account account = find(number);
        if (account == null) {
            return forgotten != null && !before(forgotten, number)
                    ? Ending.FORGOTTEN
                    : Ending.UNKNOWN;
        } else if (account.open()) {
            return Ending.ENDED;
        }
        boolean same =
                reason == null
                        ? account.state() == Account.State.SETTLED
                        : reason.equals(account.reason());
        return same ? Ending.SAID_BEFORE : Ending.CONTRADICTED;
    }

    /** Settles an open number, or makes it void if there is a reason. */
    public void end(long number, @Nullable String reason, long nowMillis, AccountBook book) {
        int at = pageOf(number);
        AccountPage page = own(at, book);
        int index = indexOf(page.accounts(), page.count(), number);
        int before = page.bytes();
        page.end(index, page.accounts()[index].ended(reason, nowMillis, book.user()));
        book.take(page.bytes() - before);
        book.opened(-1);
        while (firstOpen < pageCount && page(firstOpen).open() == 0) {
            firstOpen++;
        }
    }

    /** Forgets the accounts of all numbers up to this one, which have ended; returns how many. */
    public long forget(long upTo, AccountBook book) {
        long gone = 0;
        int pagesGone = 0;
        while (pagesGone < pageCount && !before(upTo, page(pagesGone).last())) {
            AccountPage page = page(pagesGone);
            gone += page.count();
            book.take(-page.bytes());
            page.replaced = true;
            forgotten = page.last();
            pagesGone++;
        }
        pageCount -= pagesGone;
        firstOpen -= pagesGone;
        pages = Arrays.copyOfRange(pages, pagesGone, pagesGone + pageCount);
        if (pageCount > 0 && !before(upTo, page(0).first())) {
            gone += forgetInFirst(upTo, book);
        }
        return gone;
    }

    private int forgetInFirst(long upTo, AccountBook book) {
        AccountPage page = page(0);
        Account[] accounts = page.accounts();
        int gone = 0;
        while (!before(upTo, accounts[gone].number())) {
            gone++;
        }
        forgotten = accounts[gone - 1].number();
        Account[] rest = Arrays.copyOfRange(accounts, gone, page.count());
        AccountPage left = new AccountPage(owner, rest, rest);
        page.replaced = true;
        pages[0] = left;
        book.take(left.bytes() - page.bytes());
        book.unpacked(left);
        return gone;
    }

    /** What all accounts count together for the limit of the group. */
    public long bytes() {
        long bytes = 0;
        for (int i = 0; i < pageCount; i++) {
            bytes += page(i).bytes();
        }
        return bytes;
    }

    /** The same with what open numbers have reserved, see {@link AccountBook#heapBytes}. */
    public long heapBytes() {
        return bytes() + open() * HeapBytes.PREPAID_REASON;
    }

    private long open() {
        long open = 0;
        for (int i = firstOpen; i < pageCount; i++) {
            open += page(i).open();
        }
        return open;
    }

    /** Takes all accounts out of the book; the sequence keeps them no more. */
    public void close(AccountBook book) {
        book.take(-bytes());
        book.opened(-open());
    }

    /** The last number whose account was forgotten, null if none was. */
    @Nullable Long forgotten() {
        return forgotten;
    }

    void setForgotten(@Nullable Long upTo) {
        forgotten = upTo;
    }

    public int pageCount() {
        return pageCount;
    }

    /** A page as a snapshot has it. */
    byte[] pageInSnapshot(int index) {
        return page(index).bytesInSnapshot();
    }
}

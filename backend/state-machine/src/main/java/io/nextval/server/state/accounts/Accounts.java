package io.nextval.server.state.accounts;

import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The accounts of one sequence, in the order in which its numbers were drawn. The applying thread
 * only; after {@link #copy}, other threads may read the original.
 *
 * <p>A sequence with accounts never goes back, so the accounts are sorted by number, ascending or
 * descending, and are found by binary search. Once all numbers up to some number have ended, no
 * draw opens an earlier one, so {@link #settled} only moves forward. Only a restore inserts
 * accounts between others.
 */
public final class Accounts implements AccountList {

    /** The limit on distinct user names in the restored accounts of one sequence. */
    public static final int RESTORED_USERS_MAX = 100_000;

    private final boolean downwards;
    private @Nullable AccountPage[] pages = {};
    private int pageCount;

    /** Marks the pages that this object does not share, and may modify in place. */
    private final Object owner = new Object();

    /** The first page with an open number; {@link #pageCount} if there is none. */
    private int firstOpen;

    /** The last number whose account was forgotten, null if none was. */
    private @Nullable Long forgotten;

    /** Copy-on-write. The name at index {@code i} has the id {@code -1 - i}. */
    private List<String> restoredUsers = List.of();

    private long count;
    private long bytes;
    private long open;

    /** The latest time of a draw while {@link #inTimeOrder} holds, else -1. Not replicated. */
    long latestMillis;

    /** False while the accounts are known to be in order. Not replicated. */
    private boolean orderInDoubt;

    /**
     * @param downwards whether the sequence is descending
     */
    public Accounts(boolean downwards) {
        this.downwards = downwards;
    }

    /** A copy that shares the pages. From now on only the copy may change. */
    public Accounts copy() {
        Accounts copy = new Accounts(downwards);
        copy.pages = Arrays.copyOf(pages, pageCount);
        copy.pageCount = pageCount;
        copy.firstOpen = firstOpen;
        copy.forgotten = forgotten;
        copy.restoredUsers = restoredUsers;
        copy.count = count;
        copy.bytes = bytes;
        copy.open = open;
        copy.latestMillis = latestMillis;
        copy.orderInDoubt = orderInDoubt;
        return copy;
    }

    @Override
    public boolean downwards() {
        return downwards;
    }

    @Override
    public boolean inTimeOrder() {
        return latestMillis >= 0;
    }

    /** Notes that an account has come between others, whatever its time. */
    void doubtTimeOrder() {
        latestMillis = -1;
    }

    private void noteTime(long drawnMillis) {
        latestMillis =
                latestMillis < 0 || drawnMillis < Math.max(1, latestMillis) ? -1 : drawnMillis;
    }

    @Override
    public String restoredUser(long id) {
        return restoredUsers.get((int) (-1 - id));
    }

    public List<String> restoredUsers() {
        return restoredUsers;
    }

    /** Gives these names the next ids. */
    public void addRestoredUsers(Collection<String> names, AccountBook book) {
        if (!names.isEmpty()) {
            restoredUsers = Stream.concat(restoredUsers.stream(), names.stream()).toList();
            took(0, names.stream().mapToLong(HeapBytes::text).sum(), 0, book);
        }
    }

    void took(long accounts, long moreBytes, long opened, AccountBook book) {
        count += accounts;
        bytes += moreBytes;
        open += opened;
        book.take(moreBytes);
        book.opened(opened);
    }

    /** Whether the number lies between the first and the last account, both included. */
    public boolean spans(long number) {
        return pageCount > 0
                && !before(number, page(0).first())
                && !before(page(pageCount - 1).last(), number);
    }

    /** The last number that was drawn or skipped, null if there is none. */
    public @Nullable Long last() {
        return pageCount == 0 ? forgotten : (Long) page(pageCount - 1).last();
    }

    /**
     * The last number up to which all have ended, itself included; null if the first one is open,
     * or there is none.
     */
    @Override
    public @Nullable Long settled() {
        if (firstOpen == pageCount) {
            return last();
        }
        Account[] accounts = page(firstOpen).accounts();
        int index = indexOfOpen(accounts);
        if (index > 0) {
            return accounts[index - 1].last();
        }
        return firstOpen == 0 ? forgotten : (Long) page(firstOpen - 1).last();
    }

    @Override
    public long openCount() {
        return open;
    }

    @Override
    public long voidCount() {
        return IntStream.range(0, pageCount).mapToLong(i -> page(i).voided()).sum();
    }

    @Override
    public BigInteger skippedCount() {
        return IntStream.range(0, pageCount)
                .mapToObj(i -> page(i).skipped())
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    @Override
    public long summarizedCount() {
        return Summaries.rangesOf(this).mapToLong(Account::count).sum();
    }

    @Override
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

    /** Opens the accounts of numbers that were just drawn for a date, see {@link Account#day}. */
    public void drawn(
            long first,
            long drawn,
            long increment,
            @Nullable String key,
            int day,
            AccountBook book) {
        orderInDoubt |= !isNew(first);
        for (long done = 0; done < drawn; ) {
            int free = pageCount == 0 ? 0 : AccountPage.ACCOUNTS_MAX - page(pageCount - 1).count();
            Account[] more =
                    new Account
                            [(int)
                                    Math.min(
                                            drawn - done,
                                            free > 0 ? free : AccountPage.ACCOUNTS_MAX)];
            for (int i = 0; i < more.length; i++, done++) {
                more[i] =
                        Account.drawn(first + done * increment, book.wallMillis(), book.user(), key)
                                .on(day);
            }
            if (free > 0) {
                firstOpen = Math.min(firstOpen, pageCount - 1);
                own(pageCount - 1).append(more);
            } else {
                add(new AccountPage(owner, more));
            }
        }
        noteTime(book.wallMillis());
        took(drawn, bytesOf(drawn, key), drawn, book);
    }

    /** What an account counts toward the memory budget. */
    public static long heapBytesOf(Account account) {
        return AccountBytes.of(account) + (account.open() ? HeapBytes.PREPAID_REASON : 0L);
    }

    /** The size of the accounts that a draw would open, for the group's limit. */
    public static long bytesOf(long drawn, @Nullable String key) {
        return Math.multiplyExact(drawn, AccountBytes.EACH + AccountBytes.of(key));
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
        orderInDoubt |= !inOrder(last(), Arrays.asList(accounts));
        AccountPage page = new AccountPage(owner, accounts, packed);
        if (firstOpen == pageCount && page.open() == 0) {
            firstOpen++;
        }
        add(page);
        for (Account account : accounts) {
            noteTime(account.drawnMillis());
        }
        took(page.count(), page.bytes(), page.open(), book);
    }

    AccountPage page(int index) {
        AccountPage page = pages[index];
        if (page == null) {
            throw new BrokenStateException("page " + index + " of accounts is missing");
        }
        return page;
    }

    /** Returns the page, which the caller may modify; a shared one is copied first. */
    AccountPage own(int index) {
        AccountPage page = page(index);
        if (page.owner != owner) {
            page = new AccountPage(owner, page);
            pages[index] = page;
        }
        return page;
    }

    /** Whether a number is drawn before another one. */
    public boolean before(long a, long b) {
        return downwards ? a > b : a < b;
    }

    /** Whether this number comes after all that were drawn or skipped. */
    public boolean isNew(long number) {
        Long last = last();
        return last == null || before(last, number);
    }

    /**
     * Whether a sequence at this position issues only numbers that have no account.
     *
     * @param called whether the value counts as issued, so that the next one follows it
     */
    public boolean goOn(long value, boolean called) {
        Long last = last();
        return isNew(value) || (called && last != null && last == value);
    }

    /** Whether the accounts are in order. Unpacks all pages if that is in doubt. */
    public boolean isOrdered() {
        return !orderInDoubt || inOrder(forgotten, stored());
    }

    private boolean inOrder(@Nullable Long after, Iterable<Account> accounts) {
        Long previous = after;
        for (Account account : accounts) {
            Account.Span span = account.span();
            if ((previous != null && !before(previous, account.number()))
                    || (span != null
                            && !AccountEntry.isRange(account.number(), span.last(), span.step()))) {
                return false;
            }
            previous = account.last();
        }
        return true;
    }

    /**
     * The furthest number that has or had an account, even if they are unsorted. One must exist.
     */
    public long furthest() {
        long furthest = Objects.requireNonNull(forgotten != null ? forgotten : last());
        for (Account account : stored()) {
            furthest = before(furthest, account.last()) ? account.last() : furthest;
        }
        return furthest;
    }

    /** All accounts as they are stored, whether or not that is in order. */
    Iterable<Account> stored() {
        return () ->
                new AccountCursor(
                        this,
                        downwards ? Long.MAX_VALUE : Long.MIN_VALUE,
                        downwards ? Long.MIN_VALUE : Long.MAX_VALUE,
                        false,
                        false);
    }

    /** The index of the page that would contain the number; -1 if it precedes all pages. */
    int pageOf(long number) {
        return AccountPage.floor(pageCount, i -> page(i).first(), number, downwards);
    }

    /** The account of a number, or the range around it; null if there is none. */
    @Override
    public @Nullable Account find(long number) {
        return find(number, false);
    }

    /** Like {@link #find}, for a caller that looks up many adjacent numbers. */
    public @Nullable Account findAdjacent(long number) {
        return find(number, true);
    }

    private @Nullable Account find(long number, boolean adjacent) {
        int at = pageOf(number);
        if (at < 0 || before(page(at).last(), number)) {
            return null;
        }
        AccountPage page = page(at);
        Account found;
        if (orderInDoubt) {
            Account[] all = page.accounts();
            found = all[AccountPage.floor(all, number, downwards)];
        } else {
            if (adjacent || page.open() > 0) {
                page.divide(number, downwards);
            }
            found = page.floor(number, downwards);
        }
        return before(found.last(), number) ? null : found;
    }

    @Override
    public List<Account> withKey(String key) {
        List<Account> found = new ArrayList<>();
        for (int i = 0; i < pageCount; i++) {
            if (page(i).mayHaveKey(key)) {
                Arrays.stream(page(i).accounts())
                        .filter(account -> key.equals(account.key()))
                        .forEach(found::add);
            }
        }
        return found;
    }

    /** Whether the number is at or before the last one whose account was forgotten. */
    public boolean isForgotten(long number) {
        return forgotten != null && !before(forgotten, number);
    }

    /** Whether the number belongs to the account, and does not lie between two steps of a range. */
    public static boolean isOf(Account account, long number) {
        Account.Span span = account.span();
        return span == null || new Grid(account.number(), span.step()).has(number);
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

    @Override
    public Iterator<Account> summaries() {
        return Summaries.rangesOf(this).iterator();
    }

    /** Settles a number, or voids it if there is a reason. Returns false if it had ended. */
    public boolean end(long number, @Nullable String reason, AccountBook book) {
        Account found = Objects.requireNonNull(findAdjacent(number));
        if (!found.open() && found.state() != Account.State.SKIPPED) {
            return false;
        }
        Account drawn = found.open() ? found : Account.drawn(number, 0, 0, null);
        put(drawn.ended(reason, book.wallMillis(), book.user()), found, book);
        return true;
    }

    /**
     * Stores an account. A single number replaces the account of that number, or is cut out of its
     * skipped range. A range must not overlap any account.
     */
    public void put(Account account, AccountBook book) {
        put(account, findAdjacent(account.number()), book);
    }

    private void put(Account account, @Nullable Account there, AccountBook book) {
        long number = account.number();
        orderInDoubt |= account.span() != null && !isNew(number);
        if (there == null && isNew(number)) {
            noteTime(account.drawnMillis());
        } else if (there == null || there.drawnMillis() != account.drawnMillis()) {
            latestMillis = -1;
        }
        Account.Span span = there == null ? null : there.span();
        if (there != null && span != null && number != there.number()) {
            place(there.part(there.number(), number - span.step()), book);
        }
        place(account, book);
        if (there != null && span != null && number != span.last()) {
            place(there.part(number + span.step(), span.last()), book);
        }
        skipEndedPages();
    }

    private void skipEndedPages() {
        while (firstOpen < pageCount && page(firstOpen).open() == 0) {
            firstOpen++;
        }
    }

    /** Inserts an account, or replaces the one that begins with the same number. */
    private void place(Account account, AccountBook book) {
        int at = Math.max(0, pageOf(account.number()));
        AccountPage page = pageCount == 0 ? null : own(at);
        if (page == null) {
            add(new AccountPage(owner, new Account[] {account}));
            took(1, AccountBytes.of(account), account.open() ? 1 : 0, book);
        } else {
            if (orderInDoubt) {
                page.compact();
            } else {
                page.divide(account.number(), downwards);
            }
            took(-page.count(), -page.bytes(), -page.open(), book);
            if (!page.put(account, downwards)) {
                split(at, account);
                took(1, AccountBytes.of(account), account.open() ? 1 : 0, book);
            }
            took(page.count(), page.bytes(), page.open(), book);
        }
        if (account.open()) {
            firstOpen = Math.min(firstOpen, at);
        }
    }

    /**
     * Inserts into a full page. The last page stays full, because accounts mostly come in order.
     */
    private void split(int at, Account account) {
        AccountPage full = page(at);
        Account[] accounts = full.accounts();
        int index = AccountPage.floor(accounts, account.number(), downwards) + 1;
        List<Account> all = new ArrayList<>(Arrays.asList(accounts));
        all.add(index, account);
        int kept = at == pageCount - 1 ? Math.max(index, all.size() / 2) : all.size() / 2;
        Account[] left = all.subList(0, kept).toArray(new Account[0]);
        Account[] right = all.subList(kept, all.size()).toArray(new Account[0]);

        add(full);
        System.arraycopy(pages, at + 1, pages, at + 2, pageCount - at - 2);
        pages[at] = new AccountPage(owner, left);
        pages[at + 1] = new AccountPage(owner, right);
        firstOpen += firstOpen > at ? 1 : 0;
    }

    /**
     * Forgets the accounts of all numbers up to this one, which have ended; returns how many. A
     * range that reaches beyond the number stays whole.
     */
    public long forget(long upTo, AccountBook book) {
        long countBefore = count;
        int pagesGone = 0;
        while (pagesGone < pageCount && !before(upTo, page(pagesGone).last())) {
            forgotten = page(pagesGone++).last();
        }
        List<Account> rest = List.of();
        if (pagesGone < pageCount && !before(upTo, page(pagesGone).first())) {
            rest = Arrays.asList(page(pagesGone++).accounts());
            while (!before(upTo, rest.get(0).last())) {
                forgotten = rest.get(0).last();
                rest = rest.subList(1, rest.size());
            }
        }
        replacePages(0, pagesGone, rest, book);
        return countBefore - count;
    }

    /**
     * Replaces the pages from {@code from} to before {@code to} with full pages of these accounts.
     */
    void replacePages(int from, int to, List<Account> accounts, AccountBook book) {
        int added = (accounts.size() + AccountPage.ACCOUNTS_MAX - 1) / AccountPage.ACCOUNTS_MAX;
        int more = added - (to - from);
        for (int i = from; i < to; i++) {
            took(-page(i).count(), -page(i).bytes(), -page(i).open(), book);
        }
        @Nullable AccountPage[] next = more == 0 ? pages : Arrays.copyOf(pages, pageCount + more);
        System.arraycopy(pages, to, next, to + more, pageCount - to);
        for (int i = 0; i < added; i++) {
            int end = Math.min(accounts.size(), (i + 1) * AccountPage.ACCOUNTS_MAX);
            AccountPage page =
                    new AccountPage(
                            owner,
                            accounts.subList(i * AccountPage.ACCOUNTS_MAX, end)
                                    .toArray(new Account[0]));
            took(page.count(), page.bytes(), page.open(), book);
            next[from + i] = page;
        }
        pages = next;
        pageCount += more;
        firstOpen = firstOpen >= to ? firstOpen + more : Math.min(firstOpen, from);
        skipEndedPages();
    }

    /** Restores a backup's last forgotten number, unless accounts exist at or before it. */
    public void restoreForgotten(long upTo) {
        if (!isForgotten(upTo) && (pageCount == 0 || before(upTo, page(0).first()))) {
            forgotten = upTo;
        }
    }

    /** How many accounts there are; a range is one. */
    @Override
    public long count() {
        return count;
    }

    /** The total size of the accounts, for the group's limit. */
    public long bytes() {
        return bytes;
    }

    /** Like {@link #bytes}, plus the reserve of open numbers; see {@link AccountBook#heapBytes}. */
    public long heapBytes() {
        return bytes + open * HeapBytes.PREPAID_REASON;
    }

    /** Subtracts all accounts from the book's totals, when the sequence discards them. */
    public void close(AccountBook book) {
        book.take(-bytes);
        book.opened(-open);
    }

    /** The last number whose account was forgotten, null if none was. */
    @Override
    public @Nullable Long forgotten() {
        return forgotten;
    }

    void setForgotten(@Nullable Long upTo) {
        forgotten = upTo;
    }

    public int pageCount() {
        return pageCount;
    }
}

package io.nextval.server.state.accounts;

import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntToLongFunction;

/**
 * A page of consecutive accounts of one sequence. The applying thread modifies it only while it is
 * not shared, see {@link #owner}. Other threads may read a shared page.
 *
 * <p>The accounts are always packed, in one or more <em>parts</em>. A page that is changing has
 * small parts, and a change packs only one of them again. So a draw or a settle costs the same
 * however many accounts and counters there are. A page at rest is one part, which is also its form
 * in a snapshot. The division into parts is not replicated, and no result depends on it.
 */
final class AccountPage {
    /** Small enough to unpack quickly, large enough to keep the number of pages low. */
    static final int ACCOUNTS_MAX = 512;

    /** The accounts in a small part. With fewer, the parts' headers would exceed the budget. */
    private static final int PART_ACCOUNTS = 16;

    /** The token of the {@link Accounts} that may modify this page; any other must copy it. */
    final Object owner;

    // Counts of at most ACCOUNTS_MAX. Each counter has a page, so its size matters.
    private short count;
    private short open;
    private short voided;
    private short skippedRanges;
    private boolean hasSummaries;

    /** How many summarized accounts may still have their keys in the filter. */
    private short staleKeys;

    /** The total size of the accounts, for the group's limit. */
    private int bytes;

    private long first;
    private long last;

    /** When the oldest settled account that is still whole was settled. */
    private long firstSettledMillis = Long.MAX_VALUE;

    /** A {@link KeyFilter}; null if no account has a key. */
    private long @Nullable [] keys;

    /** Any thread may replace the array with another division of the same accounts. */
    private volatile byte[][] parts;

    /** A page of these accounts, of which there is at least one. */
    AccountPage(Object owner, Account[] accounts) {
        this(owner, accounts, pack(accounts));
    }

    /** Like the previous constructor, for a caller that already has the packed bytes. */
    AccountPage(Object owner, Account[] accounts, byte[] packed) {
        this.owner = owner;
        parts = new byte[][] {packed};
        first = accounts[0].number();
        last = accounts[accounts.length - 1].last();
        for (Account account : accounts) {
            tally(account, 1);
        }
        noteKeys(accounts);
    }

    /** A copy for another owner. */
    AccountPage(Object owner, AccountPage original) {
        this.owner = owner;
        parts = original.parts.clone();
        count = original.count;
        open = original.open;
        voided = original.voided;
        skippedRanges = original.skippedRanges;
        keys = original.keys;
        staleKeys = original.staleKeys;
        hasSummaries = original.hasSummaries;
        firstSettledMillis = original.firstSettledMillis;
        bytes = original.bytes;
        first = original.first;
        last = original.last;
    }

    int count() {
        return count;
    }

    int open() {
        return open;
    }

    int voided() {
        return voided;
    }

    /** The count of numbers in the page's skipped ranges. */
    BigInteger skipped() {
        return skippedRanges == 0
                ? BigInteger.ZERO
                : Arrays.stream(accounts())
                        .filter(account -> account.state() == Account.State.SKIPPED)
                        .map(range -> BigInteger.valueOf(range.count()))
                        .reduce(BigInteger.ZERO, BigInteger::add);
    }

    int bytes() {
        return bytes;
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    /** Whether an account that is not summarized was settled at or before this time. */
    boolean hasSettled(long untilMillis) {
        return firstSettledMillis <= untilMillis;
    }

    /** When the oldest settled account that is still whole was settled; the maximum if none is. */
    long firstSettledMillis() {
        return firstSettledMillis;
    }

    boolean hasSummaries() {
        return hasSummaries;
    }

    /** False only if no account has this key. */
    boolean mayHaveKey(String key) {
        return keys != null && KeyFilter.mayHave(keys, key);
    }

    /** Unpacks all accounts. */
    Account[] accounts() {
        byte[][] now = parts;
        return joined(now, now.length).accounts();
    }

    private static PackedAccounts joined(byte[][] parts, int count) {
        if (count == 1) {
            return PackedAccounts.read(parts[0]);
        }
        PackedAccounts[] read = new PackedAccounts[count];
        Arrays.setAll(read, i -> PackedAccounts.read(parts[i]));
        return PackedAccounts.join(read);
    }

    /** The packed accounts, as stored in a snapshot. */
    byte[] bytesInSnapshot() {
        byte[][] now = parts;
        return now.length == 1 ? now[0] : joined(now, now.length).pack();
    }

    /** Joins the parts. */
    void compact() {
        parts = new byte[][] {bytesInSnapshot()};
    }

    /**
     * Divides a large part with this number, for a caller that expects more lookups or changes
     * there. The accounts must be in order.
     */
    void divide(long number, boolean downwards) {
        byte[][] now = parts;
        int part = partOf(now, number, downwards);
        if (PackedAccounts.count(now[part]) > PART_ACCOUNTS) {
            parts = with(now, part, 1, divided(PackedAccounts.read(now[part]).accounts()));
        }
    }

    /**
     * The last account that does not begin after a number, or else the first one. The accounts must
     * be in order, or the page must be compact.
     */
    Account floor(long number, boolean downwards) {
        byte[][] now = parts;
        PackedAccounts part = PackedAccounts.read(now[partOf(now, number, downwards)]);
        return part.account(Math.max(0, floor(part.count(), part::number, number, downwards)));
    }

    /** The index of the last account that does not begin after the number; -1 if all do. */
    static int floor(Account[] accounts, long number, boolean downwards) {
        return floor(accounts.length, i -> accounts[i].number(), number, downwards);
    }

    /**
     * Searches among ascending or descending numbers for the last one that is not after this one.
     */
    static int floor(int size, IntToLongFunction numbers, long number, boolean downwards) {
        int low = 0;
        int high = size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long there = numbers.applyAsLong(middle);
            if (downwards ? number > there : number < there) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    /** Tries the last part first, because most calls are about a recent number. */
    private static int partOf(byte[][] parts, long number, boolean downwards) {
        int last = parts.length - 1;
        long there = PackedAccounts.firstNumber(parts[last]);
        return (downwards ? number <= there : number >= there)
                ? last
                : Math.max(
                        0,
                        floor(last, i -> PackedAccounts.firstNumber(parts[i]), number, downwards));
    }

    /** Adds accounts at the end. They must fit. */
    void append(Account[] more) {
        byte[][] now = parts;
        int tail = now.length - 1;
        int before = PackedAccounts.count(now[tail]);
        if (before >= PART_ACCOUNTS) {
            parts = with(now, now.length, 0, divided(more));
        } else {
            PackedAccounts joined =
                    PackedAccounts.join(PackedAccounts.read(now[tail]), PackedAccounts.of(more));
            if (joined.count() <= PART_ACCOUNTS) {
                now[tail] = joined.pack();
            } else {
                parts = with(now, tail, 1, divided(joined.accounts()));
            }
        }
        for (Account account : more) {
            tally(account, 1);
        }
        noteKeys(more);
        last = more[more.length - 1].last();
        if (count == ACCOUNTS_MAX) {
            compact();
        }
    }

    /**
     * Replaces the account that begins with the same number, or inserts this one. The accounts must
     * be in order, or the page must be compact.
     *
     * @return false if the page is full, and has not changed
     */
    boolean put(Account account, boolean downwards) {
        int part = partOf(parts, account.number(), downwards);
        PackedAccounts columns = PackedAccounts.read(parts[part]);
        int index = floor(columns.count(), columns::number, account.number(), downwards);
        Account old =
                index >= 0 && columns.number(index) == account.number()
                        ? columns.account(index)
                        : null;
        if (old == null && count == ACCOUNTS_MAX) {
            return false;
        } else if (old != null) {
            tally(old, -1);
        }
        tally(account, 1);
        if (old != null && differsInCellsOnly(old, account)) {
            columns.setCells(index, account);
            parts[part] = columns.pack();
        } else {
            List<Account> accounts = new ArrayList<>(Arrays.asList(columns.accounts()));
            if (old == null) {
                accounts.add(index + 1, account);
            } else {
                accounts.set(index, account);
            }
            first = part == 0 ? accounts.get(0).number() : first;
            last = part == parts.length - 1 ? accounts.get(accounts.size() - 1).last() : last;
            parts = with(parts, part, 1, divided(accounts.toArray(new Account[0])));
            noteKeys(account);
        }
        if (count == ACCOUNTS_MAX && (old == null || (open == 0 && old.open()))) {
            compact();
        }
        return true;
    }

    private static boolean differsInCellsOnly(Account a, Account b) {
        return a.span() == null
                && b.span() == null
                && Objects.equals(a.key(), b.key())
                && Objects.equals(a.reason(), b.reason());
    }

    /**
     * The first parts of a page.
     *
     * @param laterSettledMillis when the oldest account in the other parts was settled
     */
    record Front(int parts, List<Account> accounts, long laterSettledMillis) {}

    /**
     * The fewest first parts that have all summaries, and all accounts that were settled by then.
     * The caller must own the page.
     */
    Front front(long untilMillis) {
        byte[][] now = parts;
        long later = Long.MAX_VALUE;
        int length = now.length;
        for (; length > 1; length--) {
            PackedAccounts.Ages ages = PackedAccounts.ages(now[length - 1]);
            if (ages.hasSummaries() || ages.firstSettledMillis() <= untilMillis) {
                break;
            }
            later = Math.min(later, ages.firstSettledMillis());
        }
        return new Front(length, Arrays.asList(joined(now, length).accounts()), later);
    }

    /** Replaces the front with accounts that cover the same numbers, and have no new key. */
    void replace(Front front, List<Account> accounts) {
        int keysGone = 0;
        for (Account account : front.accounts()) {
            tally(account, -1);
            keysGone += account.key() == null ? 0 : 1;
        }
        firstSettledMillis = front.laterSettledMillis();
        for (Account account : accounts) {
            tally(account, 1);
            keysGone -= account.key() == null ? 0 : 1;
        }
        parts = with(parts, 0, front.parts(), divided(accounts.toArray(new Account[0])));
        staleKeys = (short) (staleKeys + keysGone);
        if (keys != null && (staleKeys > count / 2 || keys.length > KeyFilter.words(count))) {
            keys = null;
            staleKeys = 0;
            noteKeys(accounts());
        }
    }

    private void tally(Account account, int sign) {
        count = (short) (count + sign);
        open = (short) (open + (account.open() ? sign : 0));
        voided = (short) (voided + (account.state() == Account.State.VOID ? sign : 0));
        skippedRanges =
                (short) (skippedRanges + (account.state() == Account.State.SKIPPED ? sign : 0));
        hasSummaries |= account.summary() != null;
        if (account.state() == Account.State.SETTLED) {
            firstSettledMillis = Math.min(firstSettledMillis, account.endedMillis());
        }
        bytes += sign * AccountBytes.of(account);
    }

    /**
     * Adds the keys of accounts that were just stored, to a larger filter if the page needs one.
     */
    private void noteKeys(Account... stored) {
        int words = KeyFilter.words(count);
        boolean outgrown = keys != null && keys.length < words;
        long[] filter = outgrown ? null : keys;
        for (Account account : outgrown ? accounts() : stored) {
            String key = account.key();
            if (key != null) {
                filter = filter == null ? new long[words] : filter;
                KeyFilter.add(filter, key);
            }
        }
        keys = filter;
    }

    /** A new array, in which other parts have the place of {@code replaced} parts. */
    private static byte[][] with(byte[][] parts, int from, int replaced, byte[][] added) {
        byte[][] next = Arrays.copyOf(parts, parts.length - replaced + added.length);
        System.arraycopy(
                parts, from + replaced, next, from + added.length, parts.length - from - replaced);
        System.arraycopy(added, 0, next, from, added.length);
        return next;
    }

    /** Parts of equal size, so that repeated inserts leave none less than half full. */
    private static byte[][] divided(Account[] accounts) {
        byte[][] divided = new byte[(accounts.length + PART_ACCOUNTS - 1) / PART_ACCOUNTS][];
        for (int i = 0; i < divided.length; i++) {
            divided[i] =
                    pack(
                            Arrays.copyOfRange(
                                    accounts,
                                    i * accounts.length / divided.length,
                                    (i + 1) * accounts.length / divided.length));
        }
        return divided;
    }

    private static byte[] pack(Account[] accounts) {
        return PackedAccounts.of(accounts).pack();
    }
}

package io.nextval.server.state.accounts;

import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.view.Account;
import io.nextval.wire.codec.ByteReader;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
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

    private static final Account[] NONE = {};

    /** The token of the {@link Accounts} that may modify this page; any other must copy it. */
    final Object owner;

    // Counts of at most ACCOUNTS_MAX. Each counter has a page, so its size matters.
    private short count;
    private short open;
    private short voided;
    private short skippedRanges;
    private boolean hasSummaries;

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
        return now.length == 1
                ? unpack(now[0])
                : Arrays.stream(now)
                        .flatMap(part -> Arrays.stream(unpack(part)))
                        .toArray(Account[]::new);
    }

    /** The packed accounts, as stored in a snapshot. */
    byte[] bytesInSnapshot() {
        byte[][] now = parts;
        return now.length == 1 ? now[0] : pack(accounts());
    }

    /** Joins the parts. */
    void compact() {
        parts = new byte[][] {bytesInSnapshot()};
    }

    /** Divides the page into small parts, for a caller that expects more lookups or changes. */
    void divide() {
        if (parts.length == 1 && count > PART_ACCOUNTS) {
            parts = divided(accounts());
        }
    }

    /**
     * The last account that does not begin after a number, or else the first one. The accounts must
     * be in order, or the page must be compact.
     */
    Account floor(long number, boolean downwards) {
        byte[][] now = parts;
        Account[] accounts = unpack(now[partOf(now, number, downwards)]);
        return accounts[Math.max(0, floor(accounts, number, downwards))];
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

    private static int partOf(byte[][] parts, long number, boolean downwards) {
        return Math.max(
                0,
                floor(
                        parts.length,
                        i -> PackedAccounts.firstNumber(reader(parts[i])),
                        number,
                        downwards));
    }

    /** Adds accounts at the end. They must fit. */
    void append(Account[] more) {
        divide();
        byte[] tail = parts[parts.length - 1];
        boolean tailIsFull = PackedAccounts.count(reader(tail)) >= PART_ACCOUNTS;
        Account[] before = tailIsFull ? NONE : unpack(tail);
        Account[] joined = Arrays.copyOf(before, before.length + more.length);
        System.arraycopy(more, 0, joined, before.length, more.length);
        replace(parts.length - (tailIsFull ? 0 : 1), tailIsFull ? 0 : 1, joined);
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
        Account[] accounts = unpack(parts[part]);
        int index = floor(accounts, account.number(), downwards);
        int openBefore = open;
        int countBefore = count;
        if (index >= 0 && accounts[index].number() == account.number()) {
            tally(accounts[index], -1);
        } else if (count == ACCOUNTS_MAX) {
            return false;
        } else {
            index++;
            accounts = Arrays.copyOf(accounts, accounts.length + 1);
            System.arraycopy(accounts, index, accounts, index + 1, accounts.length - index - 1);
        }
        accounts[index] = account;
        tally(account, 1);
        first = part == 0 ? accounts[0].number() : first;
        last = part == parts.length - 1 ? accounts[accounts.length - 1].last() : last;
        replace(part, 1, accounts);
        noteKeys(account);
        if (count == ACCOUNTS_MAX && (countBefore < count || (open == 0 && openBefore > 0))) {
            compact();
        }
        return true;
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

    /** Puts small parts with these accounts in the place of {@code replaced} parts. */
    private void replace(int from, int replaced, Account[] accounts) {
        byte[][] now = parts;
        byte[][] added = divided(accounts);
        byte[][] next =
                added.length == replaced
                        ? now
                        : Arrays.copyOf(now, now.length - replaced + added.length);
        System.arraycopy(
                now, from + replaced, next, from + added.length, now.length - from - replaced);
        System.arraycopy(added, 0, next, from, added.length);
        parts = next;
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
        return PackedAccounts.pack(accounts, accounts.length);
    }

    private static Account[] unpack(byte[] packed) {
        return PackedAccounts.unpack(reader(packed), ACCOUNTS_MAX);
    }

    private static ByteReader reader(byte[] packed) {
        return new ByteReader(ByteBuffer.wrap(packed), BrokenStateException::new);
    }
}

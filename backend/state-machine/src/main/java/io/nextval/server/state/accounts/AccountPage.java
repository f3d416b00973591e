package io.nextval.server.state.accounts;

import io.nextval.server.state.BrokenStateException;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.view.Account;
import io.nextval.wire.codec.ByteReader;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A page of consecutive accounts of one sequence. The applying thread modifies it only while it is
 * not shared, see {@link #owner}. Other threads may read a shared page.
 */
final class AccountPage {
    /** Small enough to unpack quickly, large enough to keep the number of pages low. */
    static final int ACCOUNTS_MAX = 512;

    private static final int ACCOUNTS_MIN = 8;

    /** An {@link Account} and the reference to it. */
    private static final int OBJECT_BYTES = 76;

    /** The token of the {@link Accounts} that may modify this page; any other must copy it. */
    final Object owner;

    private int count;

    /** How many of its numbers are open. */
    private int open;

    /** The total size of the accounts, for the group's limit. */
    private int bytes;

    private long first;
    private long last;

    /**
     * Either an {@code Account[]} with {@link #count} valid elements, or the packed bytes. The form
     * may switch while another thread reads the page; the content stays the same.
     */
    private volatile Object form;

    /** Whether the page was unpacked or changed since the last eviction scan. */
    boolean used = true;

    /** Whether the page was replaced or removed, so that the cache need not pack it. */
    boolean replaced;

    AccountPage(Object owner) {
        this.owner = owner;
        this.form = new Account[ACCOUNTS_MIN];
    }

    /**
     * A page of these accounts.
     *
     * @param form the same array, or its packed bytes
     */
    AccountPage(Object owner, Account[] accounts, Object form) {
        this.owner = owner;
        this.form = form;
        count = accounts.length;
        first = accounts[0].number();
        last = accounts[count - 1].last();
        for (Account account : accounts) {
            open += account.open() ? 1 : 0;
            bytes += AccountBytes.of(account);
        }
    }

    /** An unpacked copy for another owner. */
    AccountPage copy(Object to) {
        AccountPage copy = new AccountPage(to);
        copy.form = form instanceof byte[] ? accounts() : Arrays.copyOf(accounts(), count);
        copy.count = count;
        copy.open = open;
        copy.bytes = bytes;
        copy.first = first;
        copy.last = last;
        return copy;
    }

    int count() {
        return count;
    }

    int open() {
        return open;
    }

    int bytes() {
        return bytes;
    }

    /** Roughly the heap that the page takes while it is unpacked. */
    long unpackedBytes() {
        long texts = bytes - (long) count * AccountBytes.EACH;
        return (long) count * OBJECT_BYTES
                + Math.min(texts, 2L * count) * HeapBytes.STRING
                + 2 * texts;
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    boolean packed() {
        return form instanceof byte[];
    }

    /** The accounts, in the first {@link #count} elements. The caller must not modify the array. */
    Account[] accounts() {
        Object now = form;
        return now instanceof byte[] packed ? unpacked(packed) : (Account[]) now;
    }

    private static Account[] unpacked(byte[] packed) {
        ByteReader in = new ByteReader(ByteBuffer.wrap(packed), BrokenStateException::new);
        return PackedAccounts.unpack(in, ACCOUNTS_MAX);
    }

    /** The packed accounts, as stored in a snapshot. */
    byte[] bytesInSnapshot() {
        Object now = form;
        return now instanceof byte[] packed ? packed : PackedAccounts.pack((Account[]) now, count);
    }

    void pack() {
        form = bytesInSnapshot();
    }

    /** Unpacks the page so that its owner can modify it. */
    void unpack() {
        form = accounts();
    }

    /** Inserts an account at this index. The page must be unpacked and not full. */
    void insert(int index, Account account) {
        Account[] now = (Account[]) form;
        if (count == now.length) {
            now = Arrays.copyOf(now, Math.min(Math.max(2 * count, ACCOUNTS_MIN), ACCOUNTS_MAX));
            form = now;
        }
        System.arraycopy(now, index, now, index + 1, count - index);
        count++;
        place(now, index, account);
    }

    /** Replaces the account at this index. */
    void set(int index, Account account) {
        Account[] now = (Account[]) form;
        open -= now[index].open() ? 1 : 0;
        bytes -= AccountBytes.of(now[index]);
        place(now, index, account);
    }

    private void place(Account[] now, int index, Account account) {
        now[index] = account;
        open += account.open() ? 1 : 0;
        bytes += AccountBytes.of(account);
        first = now[0].number();
        last = now[count - 1].last();
    }
}

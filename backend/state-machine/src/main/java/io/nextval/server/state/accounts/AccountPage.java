package io.nextval.server.state.accounts;

import io.nextval.server.state.BrokenStateException;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.view.Account;
import io.nextval.wire.codec.ByteReader;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Some neighbouring accounts of a sequence. Changed by the applying thread, and only while nobody
 * else has the page, see {@link #owner}; what it holds may be read on any thread.
 */
final class AccountPage {
    /** Few enough to unpack them in no time, enough to have few pages. */
    static final int ACCOUNTS_MAX = 512;

    private static final int ACCOUNTS_MIN = 8;

    /** An {@link Account} and the reference to it. */
    private static final int OBJECT_BYTES = 76;

    /** That of {@link Accounts} which may change the page; all others copy it. */
    final Object owner;

    private int count;

    /** How many of its numbers are open. */
    private int open;

    /** What all count together for the limit of the group. */
    private int bytes;

    private long first;
    private long last;

    /**
     * Either the accounts, the first {@link #count} of which count, or the bytes that they are
     * packed into. One takes the place of the other, whoever reads; neither changes what is said.
     */
    private volatile Object form;

    /** Whether it was unpacked or changed since the book looked at it. */
    boolean used = true;

    /** Whether another page is in its place now. */
    boolean replaced;

    AccountPage(Object owner) {
        this.owner = owner;
        this.form = new Account[ACCOUNTS_MIN];
    }

    /**
     * A page of these accounts.
     *
     * @param form they themselves, or the bytes that they are packed into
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

    /** The same for another owner, unpacked. */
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

    /** The accounts, not to be changed; there may be more room behind them. */
    Account[] accounts() {
        Object now = form;
        return now instanceof byte[] packed ? unpacked(packed) : (Account[]) now;
    }

    private static Account[] unpacked(byte[] packed) {
        ByteReader in = new ByteReader(ByteBuffer.wrap(packed), BrokenStateException::new);
        return PackedAccounts.unpack(in, ACCOUNTS_MAX);
    }

    /** The accounts as a snapshot has them. */
    byte[] bytesInSnapshot() {
        Object now = form;
        return now instanceof byte[] packed ? packed : PackedAccounts.pack((Account[]) now, count);
    }

    void pack() {
        form = bytesInSnapshot();
    }

    /** For the owner, who may change the page then. */
    void unpack() {
        form = accounts();
    }

    /** Puts an account before the one at this index, or at the end; the page is not full. */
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

    /** Puts an account in the place of another. */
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

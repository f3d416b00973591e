package io.nextval.server.state.accounts;

import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Iterates over accounts, unpacking one page at a time. Used by one thread, which need not be the
 * applying thread.
 */
final class AccountCursor implements Iterator<Account> {
    private final Accounts accounts;
    private final long first;
    private final long last;
    private final boolean openOnly;
    private final int step;
    private int page;
    private Account[] unpacked = {};
    private int count;
    private int index;
    private @Nullable Account next;

    /**
     * @param first the bound that comes first in the order of drawing, inclusive
     * @param last the other bound, inclusive; the iteration starts here if {@code back} is set
     */
    AccountCursor(Accounts accounts, long first, long last, boolean openOnly, boolean back) {
        this.accounts = accounts;
        this.first = first;
        this.last = last;
        this.openOnly = openOnly;
        this.step = back ? -1 : 1;
        // A reader of all accounts must not depend on their order: they may be damaged.
        boolean all = first == (accounts.downwards() ? Long.MAX_VALUE : Long.MIN_VALUE);
        page =
                (back ? accounts.pageOf(last) : all ? 0 : Math.max(0, accounts.pageOf(first)))
                        - step;
        next = find();
    }

    private @Nullable Account find() {
        while (true) {
            while (index >= 0 && index < count) {
                Account account = unpacked[index];
                index += step;
                boolean early = accounts.before(account.number(), first);
                boolean late = accounts.before(last, account.number());
                if (step > 0 ? late : early) {
                    return null;
                } else if (!early && !late && (account.open() || !openOnly)) {
                    return account;
                }
            }
            do {
                page += step;
                if (page < 0 || page >= accounts.pageCount()) {
                    return null;
                }
            } while (openOnly && accounts.page(page).open() == 0);
            unpacked = accounts.page(page).accounts();
            count = accounts.page(page).count();
            index = step > 0 ? 0 : count - 1;
        }
    }

    @Override
    public boolean hasNext() {
        return next != null;
    }

    @Override
    public Account next() {
        Account now = next;
        if (now == null) {
            throw new NoSuchElementException();
        }
        next = find();
        return now;
    }
}

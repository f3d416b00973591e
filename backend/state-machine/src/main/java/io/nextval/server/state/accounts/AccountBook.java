package io.nextval.server.state.accounts;

import io.nextval.server.state.StateLimits;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.memory.MemoryBudget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * State that the accounts of all sequences in a group share: the caller of the current command,
 * their total size, and the cache of unpacked pages. The applying thread only.
 */
public final class AccountBook {
    /** The capacity of the cache of unpacked pages. Evicted pages are packed. */
    private static final int UNPACKED_MAX = 128;

    /** The heap limit for unpacked pages, unless half the budget's side bytes is more. */
    private static final long UNPACKED_BYTES_MIN = 4 << 20;

    /** The unpacked pages are measured again after accounts have grown by this many bytes. */
    private static final long WEIGH_AFTER_BYTES = 64 << 10;

    /** The unpacked pages in second-chance eviction order. May contain replaced pages. */
    private final ArrayDeque<AccountPage> unpacked = new ArrayDeque<>();

    private final int unpackedMax;
    private long bytes;
    private long open;
    private long user;
    private long wallMillis;
    private boolean budgeted;
    private long unpackedBytesMax = UNPACKED_BYTES_MIN;
    private long grownBytes;

    public AccountBook() {
        this(UNPACKED_MAX);
    }

    AccountBook(int unpackedMax) {
        this.unpackedMax = unpackedMax;
    }

    /** Sets the user of the next command; 0 if unauthenticated. */
    public void askedBy(long userId) {
        user = userId;
        if (grownBytes > WEIGH_AFTER_BYTES) {
            packHeavy(null); // no page is being modified between two commands
        }
    }

    public long user() {
        return user;
    }

    /** The wall-clock time of the entry that is applied; 0 if it has none. */
    public void at(long millis) {
        wallMillis = millis;
    }

    public long wallMillis() {
        return wallMillis;
    }

    /** The total size of all accounts, see {@link StateLimits#ACCOUNT_BYTES_PER_GROUP_MAX}. */
    public long bytes() {
        return bytes;
    }

    /** Adds to the total size; {@code more} may be negative. */
    public void take(long more) {
        bytes += more;
        grownBytes += Math.max(0, more);
    }

    /** Adds to the count of open numbers; {@code more} may be negative. */
    void opened(long more) {
        open += more;
    }

    /** What all accounts count toward the memory budget, prepaid reasons included. */
    public long heapBytes() {
        return bytes + open * HeapBytes.PREPAID_REASON;
    }

    public void setBudget(MemoryBudget budget) {
        budgeted = budget.isSet();
        unpackedBytesMax = Math.max(UNPACKED_BYTES_MIN, budgeted ? budget.sideBytes() / 2 : 0);
    }

    /** Whether a log can have produced this size. Under a budget, reasons may exceed the limit. */
    boolean isPossible() {
        return budgeted || hasRoom(0);
    }

    /** Whether this many more bytes fit within the limit. */
    public boolean hasRoom(long more) {
        return bytes + more <= StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX;
    }

    /** Registers a page that was created or unpacked for a change, and evicts others if needed. */
    void unpacked(AccountPage page) {
        page.used = true; // protects it from the eviction below
        unpacked.add(page);
        while (unpacked.size() > unpackedMax) {
            AccountPage oldest = unpacked.remove();
            if (oldest.used && !oldest.replaced) {
                oldest.used = false;
                unpacked.add(oldest);
            } else if (!oldest.replaced) {
                oldest.pack();
            }
        }
        packHeavy(page);
    }

    /** Packs the oldest pages until the rest fit the limit. Long strings make a page megabytes. */
    private void packHeavy(@Nullable AccountPage inUse) {
        grownBytes = 0;
        long weight = 0;
        for (AccountPage page : unpacked) {
            weight += page.unpackedBytes();
        }
        Iterator<AccountPage> pages = unpacked.iterator();
        while (weight > unpackedBytesMax && pages.hasNext()) {
            AccountPage page = pages.next();
            if (page != inUse) {
                weight -= page.unpackedBytes();
                pages.remove();
                if (!page.replaced) {
                    page.pack();
                }
            }
        }
    }
}

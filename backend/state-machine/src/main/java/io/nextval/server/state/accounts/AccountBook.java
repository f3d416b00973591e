package io.nextval.server.state.accounts;

import io.nextval.server.state.StateLimits;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.memory.MemoryBudget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * What the accounts of all sequences of a group have in common: who asks for the command that is
 * applied now, how much room they take, and which of their pages are unpacked. The applying thread
 * only.
 */
public final class AccountBook {
    /** So many pages stay unpacked; beyond it those that are in use are unpacked again. */
    private static final int UNPACKED_MAX = 128;

    /** Unpacked pages may take so much heap, or half the budget's side bytes if that is more. */
    private static final long UNPACKED_BYTES_MIN = 4 << 20;

    /** Unpacked pages are weighed again after accounts have grown by so much. */
    private static final long WEIGH_AFTER_BYTES = 64 << 10;

    /** The pages that are unpacked, and some that are not any more, by when they were looked at. */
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

    /** Who asks for the next command; 0 for somebody who did not log in. */
    public void askedBy(long userId) {
        user = userId;
        if (grownBytes > WEIGH_AFTER_BYTES) {
            packHeavy(null); // between two commands, nobody is changing a page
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

    /** What all accounts count together, see {@link StateLimits#ACCOUNT_BYTES_PER_GROUP_MAX}. */
    public long bytes() {
        return bytes;
    }

    /** Counts more, or less. */
    public void take(long more) {
        bytes += more;
        grownBytes += Math.max(0, more);
    }

    /** Counts more open numbers, or fewer. */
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

    /** Whether a log can have led to so many accounts: under a budget, reasons exceed the limit. */
    boolean isPossible() {
        return budgeted || hasRoom(0);
    }

    /** Whether there is room for so much more. */
    public boolean hasRoom(long more) {
        return bytes + more <= StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX;
    }

    /** A page was made, or unpacked to be changed. */
    void unpacked(AccountPage page) {
        page.used = true; // so that this one stays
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

    /** Packs the oldest pages until the rest is light enough; long texts make a page megabytes. */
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

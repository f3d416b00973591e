package io.nextval.server.state.accounts;

import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.value.StateLimits;

/**
 * State that the accounts of all sequences in a group share: the caller of the current command, and
 * their total size. The applying thread only.
 */
public final class AccountBook {

    private long bytes;
    private long open;
    private long user;
    private long wallMillis;
    private boolean budgeted;

    /** Sets the user of the next command; 0 if unauthenticated. */
    public void askedBy(long userId) {
        user = userId;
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
    }

    /** Whether a log can have produced this size. Under a budget, reasons may exceed the limit. */
    boolean isPossible() {
        return budgeted || hasRoom(0);
    }

    /** Whether this many more bytes fit within the limit. */
    public boolean hasRoom(long more) {
        return bytes + more <= StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX;
    }
}

package io.nextval.server.state.sequences;

import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.Positions;
import io.nextval.server.state.view.CounterInfo;

import org.jspecify.annotations.Nullable;

/**
 * The position of one series in one period. Immutable except for its accounts.
 *
 * @param key see {@link CounterKeys}
 * @param stamp the stamp of the table in {@link Counters} when the counter was stored; if it
 *     differs now, a reader may share the accounts
 * @param next another counter with the same key, whose series sorts after this one
 */
public record Counter(
        long key,
        String series,
        long lastValue,
        boolean isCalled,
        int latestDay,
        @Nullable Accounts accounts,
        int stamp,
        @Nullable Counter next)
        implements CounterInfo {

    @Override
    public int periodStart() {
        return CounterKeys.day(key);
    }

    Counter before(@Nullable Counter other) {
        return new Counter(key, series, lastValue, isCalled, latestDay, accounts, stamp, other);
    }

    long accountCount() {
        return accounts == null ? 0 : accounts.count();
    }

    boolean hasAccountAround(long number) {
        return accounts != null && accounts.spans(number);
    }

    /** Whether the counter has passed a number. */
    public boolean hasPassed(long number, long increment) {
        return Positions.hasPassed(lastValue, isCalled, increment, number);
    }

    /** The counter's size for the memory budget, excluding the content of its accounts. */
    public long heapBytes() {
        return heapBytes(series, accounts != null);
    }

    public static long heapBytes(String series, boolean hasAccounts) {
        return HeapBytes.COUNTER
                + HeapBytes.text(series)
                + (hasAccounts ? HeapBytes.ACCOUNT_LIST : 0);
    }
}

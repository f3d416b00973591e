package io.nextval.server.state.sequences;

import io.nextval.server.state.Quota;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.function.Predicate;

/**
 * The counters of one sequence, and the settings that they share. Changed by the applying thread
 * only; after {@link #copy}, any thread may read the original.
 */
final class Counters {
    private PagedTable<Counter> table = new PagedTable<>();

    private int closedBefore = Days.NONE;
    private long skip;
    private long quota = Quota.DEFAULT;

    // Sums over all counters.
    private long count;
    private long counterBytes;
    private long accountCount;
    private long accountBytes;

    /** The same counters; from now on only the copy may change. */
    Counters copy() {
        Counters copy = new Counters();
        copy.table = table.fork();
        copy.closedBefore = closedBefore;
        copy.skip = skip;
        copy.quota = quota;
        copy.count = count;
        copy.counterBytes = counterBytes;
        copy.accountCount = accountCount;
        copy.accountBytes = accountBytes;
        return copy;
    }

    @Nullable Counter find(long key, String series) {
        Counter counter = table.get(key);
        while (counter != null && !counter.series().equals(series)) {
            counter = counter.next();
        }
        return counter;
    }

    /** Whether any counter with this key passes the test. */
    boolean any(long key, Predicate<Counter> test) {
        Counter counter = table.get(key);
        while (counter != null && !test.test(counter)) {
            counter = counter.next();
        }
        return counter != null;
    }

    /** The accounts of a counter, which the caller may change; null if it has none. */
    @Nullable Accounts ownAccounts(Counter counter) {
        Accounts accounts = counter.accounts();
        if (accounts != null && counter.stamp() != table.stamp()) {
            accounts = accounts.copy();
            put(counter.key(), counter.series(), counter.lastValue(), counter.isCalled(), accounts);
        }
        return accounts;
    }

    /** Adds or replaces a counter. Changes within its accounts go to {@link #countAccounts}. */
    void put(
            long key,
            String series,
            long lastValue,
            boolean isCalled,
            @Nullable Accounts accounts) {
        Counter counter =
                new Counter(key, series, lastValue, isCalled, accounts, table.stamp(), null);
        table.put(key, with(without(table.get(key), series), counter));
        count++;
        counterBytes += counter.heapBytes();
    }

    /** Removes a counter that has no accounts left. */
    void remove(Counter counter) {
        Counter rest = without(table.get(counter.key()), counter.series());
        if (rest == null) {
            table.remove(counter.key());
        } else {
            table.put(counter.key(), rest);
        }
    }

    private static Counter with(@Nullable Counter chain, Counter counter) {
        return chain == null || counter.series().compareTo(chain.series()) < 0
                ? counter.before(chain)
                : chain.before(with(chain.next(), counter));
    }

    /** The chain without the counter of a series, which is taken out of the sums. */
    private @Nullable Counter without(@Nullable Counter chain, String series) {
        if (chain == null) {
            return null;
        } else if (!chain.series().equals(series)) {
            return chain.before(without(chain.next(), series));
        }
        count--;
        counterBytes -= chain.heapBytes();
        return chain.next();
    }

    /** Adds the size of some accounts to the sums, or with a sign of -1 subtracts it. */
    void countAccounts(@Nullable Accounts accounts, int sign) {
        if (accounts != null) {
            countAccounts(sign * accounts.count(), sign * accounts.heapBytes());
        }
    }

    void countAccounts(long more, long moreBytes) {
        accountCount += more;
        accountBytes += moreBytes;
    }

    /** The counters from a key on, until one is changed. */
    Iterator<Counter> from(long key) {
        Iterator<Counter> chains = table.from(key);
        return new Iterator<>() {
            private @Nullable Counter next;

            @Override
            public boolean hasNext() {
                return next != null || chains.hasNext();
            }

            @Override
            public Counter next() {
                Counter counter = next != null ? next : chains.next();
                next = counter.next();
                return counter;
            }
        };
    }

    Iterable<Counter> all() {
        return () -> from(0);
    }

    /** Whether every date of a period is closed. */
    boolean isClosed(int periodStart, Numbering numbering) {
        return periodStart != Days.NONE && numbering.periodEnd(periodStart) < closedBefore;
    }

    /** Whether a number was or may have been issued. Only CLOSE removes counters. */
    boolean isUsed() {
        return count > 0 || closedBefore != Days.NONE || skip > 0;
    }

    long count() {
        return count;
    }

    /** What the counters take of the memory budget, without the content of their accounts. */
    long heapBytes() {
        return count == 0 ? 0 : HeapBytes.COUNTER_TABLE + counterBytes;
    }

    long accountCount() {
        return accountCount;
    }

    long accountBytes() {
        return accountBytes;
    }

    int closedBefore() {
        return closedBefore;
    }

    void setClosedBefore(int day) {
        closedBefore = day;
    }

    /** How many values a new counter skips, because a lost cluster may have issued them. */
    long skip() {
        return skip;
    }

    void setSkip(long values) {
        skip = values;
    }

    long quota() {
        return quota;
    }

    void setQuota(long limit) {
        quota = limit;
    }

    CounterSummary summary() {
        return new CounterSummary(count, closedBefore, skip, quota);
    }
}

package io.nextval.server.state.sequences;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.value.Summary;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.Quota;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The counters of one sequence, and the settings that they share. Changed by the applying thread
 * only; after {@link #copy}, any thread may read the original.
 */
public final class Counters {
    private PagedTable<Counter> table = new PagedTable<>();

    private int closedBefore = Days.NONE;
    private long skip;
    private long quota = Quota.DEFAULT;

    // Sums over all counters.
    private long count;
    private long counterBytes;
    private long accountCount;
    private long accountBytes;

    /** How many series differ from their form in a creditor reference. */
    private long irregular;

    /** Returns a copy. From now on only the copy may change. */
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
        copy.irregular = irregular;
        return copy;
    }

    public @Nullable Counter find(long key, String series) {
        Counter counter = table.get(key);
        while (counter != null && !counter.series().equals(series)) {
            counter = counter.next();
        }
        return counter;
    }

    /** Whether any counter with this key passes the test. */
    public boolean any(long key, Predicate<Counter> test) {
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
            put(
                    counter.key(),
                    counter.series(),
                    counter.lastValue(),
                    counter.isCalled(),
                    counter.latestDay(),
                    accounts);
        }
        return accounts;
    }

    /** Adds or replaces a counter. Changes within its accounts go to {@link #countAccounts}. */
    public void put(
            long key,
            String series,
            long lastValue,
            boolean isCalled,
            int latestDay,
            @Nullable Accounts accounts) {
        Counter counter =
                new Counter(
                        key, series, lastValue, isCalled, latestDay, accounts, table.stamp(), null);
        long before = count;
        table.put(key, with(without(table.get(key), series), counter));
        irregular += count == before && isIrregular(series) ? 1 : 0;
        count++;
        counterBytes += counter.heapBytes();
    }

    /** Removes a counter that has no accounts left. */
    public void remove(Counter counter) {
        Counter rest = without(table.get(counter.key()), counter.series());
        irregular -= isIrregular(counter.series()) ? 1 : 0;
        if (rest == null) {
            table.remove(counter.key());
        } else {
            table.put(counter.key(), rest);
        }
    }

    private static boolean isIrregular(String series) {
        return !Numbering.asReference(series).equals(series);
    }

    /**
     * A series of the period that a creditor reference cannot tell from a new one; null if there is
     * none. Reads all counters of the period, unless every series has only capitals and digits.
     */
    @Nullable String lookalike(String series, int periodStart) {
        String reference = Numbering.asReference(series);
        if (irregular == 0) {
            return find(CounterKeys.key(reference, periodStart), reference) == null
                    ? null
                    : reference;
        }
        for (Iterator<Counter> all = from(CounterKeys.firstKey(periodStart)); all.hasNext(); ) {
            Counter other = all.next();
            if (other.periodStart() != periodStart) {
                break;
            } else if (Numbering.asReference(other.series()).equals(reference)) {
                return other.series();
            }
        }
        return null;
    }

    /** Gives each counter the date of its last account as its latest one, or none. */
    public void resetDates(boolean fromAccounts) {
        List<Counter> all = new ArrayList<>();
        all().forEach(all::add);
        for (Counter counter : all) {
            Accounts accounts = ownAccounts(counter);
            Account last =
                    accounts == null || !fromAccounts
                            ? null
                            : accounts.find(requireNonNull(accounts.last()));
            put(
                    counter.key(),
                    counter.series(),
                    counter.lastValue(),
                    counter.isCalled(),
                    last == null ? Days.NONE : latestDay(last),
                    accounts);
        }
    }

    private static int latestDay(Account account) {
        Summary summary = account.summary();
        return summary == null ? account.day() : summary.lastDay();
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
    public void countAccounts(@Nullable Accounts accounts, int sign) {
        if (accounts != null) {
            countAccounts(sign * accounts.count(), sign * accounts.heapBytes());
        }
    }

    public void countAccounts(long more, long moreBytes) {
        accountCount += more;
        accountBytes += moreBytes;
    }

    /** Iterates over the counters from a key on. Valid until a counter changes. */
    public Iterator<Counter> from(long key) {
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

    public Iterable<Counter> all() {
        return () -> from(0);
    }

    /** Whether every date of a period is closed. */
    public boolean isClosed(int periodStart, Numbering numbering) {
        return periodStart != Days.NONE && numbering.periodEnd(periodStart) < closedBefore;
    }

    /** Whether a number was or may have been issued. Only CLOSE removes counters. */
    boolean isUsed() {
        return count > 0 || closedBefore != Days.NONE || skip > 0;
    }

    public long count() {
        return count;
    }

    /** The counters' size for the memory budget, excluding the content of their accounts. */
    public long heapBytes() {
        return count == 0 ? 0 : HeapBytes.COUNTER_TABLE + counterBytes;
    }

    long accountCount() {
        return accountCount;
    }

    long accountBytes() {
        return accountBytes;
    }

    public int closedBefore() {
        return closedBefore;
    }

    public void setClosedBefore(int day) {
        closedBefore = day;
    }

    /** How many values a new counter skips, because a lost cluster may have issued them. */
    public long skip() {
        return skip;
    }

    public void setSkip(long values) {
        skip = values;
    }

    public long quota() {
        return quota;
    }

    public void setQuota(long limit) {
        quota = limit;
    }

    CounterSummary summary() {
        return new CounterSummary(count, closedBefore, skip, quota);
    }
}

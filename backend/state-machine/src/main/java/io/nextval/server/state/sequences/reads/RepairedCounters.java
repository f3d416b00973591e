package io.nextval.server.state.sequences.reads;

import io.nextval.server.state.accounts.AccountBook;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.OrderedAccounts;
import io.nextval.server.state.sequences.Counter;
import io.nextval.server.state.sequences.Counters;
import io.nextval.server.state.sequences.Invariants;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.Violation;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;

/** See {@link io.nextval.server.state.view.CounterReader#listRepaired}. Thread-safe. */
record RepairedCounters(SequenceInfo sequence, Counters counters) implements CounterList {

    @Override
    public Iterator<Counter> from(long key) {
        Iterator<Counter> stored = counters.from(key);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return stored.hasNext();
            }

            @Override
            public Counter next() {
                return repaired(stored.next());
            }
        };
    }

    @Override
    public @Nullable CounterInfo find(String series, int periodStart) {
        Counter counter = counters.find(CounterKeys.key(series, periodStart), series);
        return counter == null ? null : repaired(counter);
    }

    private Counter repaired(Counter counter) {
        Violation violation = sequence.violation(counter.key());
        if (violation == null) {
            // The counter may have been damaged since the last check or its preview.
            violation =
                    Invariants.ofPosition(
                            sequence.definition(),
                            counter.key(),
                            counter.lastValue(),
                            counter.isCalled(),
                            counter.accounts());
        }
        if (violation == null) {
            return counter;
        }
        Accounts accounts = counter.accounts();
        if (accounts != null && !accounts.isOrdered()) {
            accounts = OrderedAccounts.of(accounts, new AccountBook()).accounts();
        }
        boolean stays = counter.hasPassed(violation.reached(), sequence.definition().increment());
        return new Counter(
                counter.key(),
                counter.series(),
                stays ? counter.lastValue() : violation.reached(),
                !stays || counter.isCalled(),
                counter.latestDay(),
                accounts,
                counter.stamp(),
                null);
    }
}

package io.nextval.server.query.run;

import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Presents a sequence that has accounts but no counters as a list of one counter, so that {@code
 * nextval.numbers} reads both kinds alike. Immutable.
 */
public record SingleCounter(SequenceInfo sequence, AccountList accounts)
        implements CounterList, CounterInfo {
    /** Returns the sequences of a group that pass the test and have counters or accounts. */
    public static Stream<CounterList> andOthers(SequenceList group, Predicate<SequenceName> test) {
        return Stream.concat(
                group.accounts(test).stream()
                        .map(s -> new SingleCounter(s.sequence(), s.accounts())),
                group.counters(test).stream());
    }

    @Override
    public Iterator<CounterInfo> from(long key) {
        return key <= key() ? List.<CounterInfo>of(this).iterator() : Collections.emptyIterator();
    }

    @Override
    public @Nullable CounterInfo find(String series, int periodStart) {
        return series.isEmpty() && periodStart == Days.NONE ? this : null;
    }

    @Override
    public long key() {
        return 0;
    }

    @Override
    public String series() {
        return "";
    }

    @Override
    public int periodStart() {
        return Days.NONE;
    }

    @Override
    public long lastValue() {
        return sequence.lastValue();
    }

    @Override
    public boolean isCalled() {
        return sequence.isCalled();
    }

    @Override
    public int latestDay() {
        return Days.NONE;
    }
}

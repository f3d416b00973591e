package io.nextval.server.query.view;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.CounterFilter;
import io.nextval.server.query.run.Execution;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Visits the counters that pass a {@link CounterFilter}, of the sequences on which the user has
 * USAGE or SELECT. A known series costs one lookup per period, and a range of periods is a range of
 * keys. Reads no accounts. One run, one thread.
 */
final class CounterCursor {
    private static final int READING = Privileges.USAGE | Privileges.SELECT;

    private final Execution run;
    private final CounterFilter filter;
    private final Iterator<CounterList> lists;
    private @Nullable CounterList list;
    private Iterator<? extends CounterInfo> rest = Collections.emptyIterator();

    /**
     * @param shown passes the sequences that the view is about
     */
    CounterCursor(Execution run, CounterFilter filter, Predicate<SequenceInfo> shown) {
        this.run = run;
        this.filter = filter;
        Actor actor = run.session().actor();
        lists =
                run.data().counters().stream()
                        .filter(
                                each ->
                                        shown.test(each.sequence())
                                                && actor.may(READING, each.sequence()))
                        .filter(each -> filter.sequences().test(each.sequence().fullName()))
                        .iterator();
    }

    /** The sequence of the counter that {@link #next} returned last. */
    SequenceInfo sequence() {
        return Objects.requireNonNull(list).sequence();
    }

    /** Returns the next counter, or null after the last one. */
    @Nullable CounterInfo next() {
        while (rest.hasNext() || lists.hasNext()) {
            run.budget().step();
            if (rest.hasNext()) {
                CounterInfo counter = nextOf(Objects.requireNonNull(list));
                if (counter != null && filter.test().test(sequence(), counter)) {
                    return counter;
                }
            } else {
                list = lists.next();
                rest = list.from(CounterKeys.firstKey(filter.firstPeriod()));
            }
        }
        return null;
    }

    private @Nullable CounterInfo nextOf(CounterList counters) {
        CounterInfo counter = rest.next();
        int period = counter.periodStart();
        String series = filter.series();
        if (period > filter.lastPeriod()) {
            rest = Collections.emptyIterator();
            return null;
        } else if (series == null) {
            return counter;
        }
        rest = counters.from(CounterKeys.firstKey(period + 1));
        return counters.find(series, period);
    }
}

package io.nextval.server.query.view;

import io.nextval.server.query.run.CounterFilter;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.util.function.IntPredicate;

/**
 * The rows of {@code nextval.series}, one for each counter, produced lazily. One run, one thread.
 */
public final class SeriesRows implements Operator.Cursor {
    private static final int SETTLED = CatalogView.SERIES.column("settled");

    private final CounterCursor counters;

    /** Finding the settled number unpacks a page of accounts, so it is done only on demand. */
    private final boolean needsSettled;

    /**
     * @param used selects the columns that the query uses; the others may be null
     */
    public SeriesRows(Execution run, CounterFilter filter, IntPredicate used) {
        counters = new CounterCursor(run, filter, sequence -> sequence.counters() != null);
        needsSettled = used.test(SETTLED);
    }

    @Override
    public @Nullable Object @Nullable [] next() {
        CounterInfo counter = counters.next();
        if (counter == null) {
            return null;
        }
        SequenceInfo sequence = counters.sequence();
        AccountList accounts = counter.accounts();
        long count = accounts == null ? 0 : accounts.count();
        return new @Nullable Object[] {
            sequence.schema(),
            sequence.name(),
            series(counter),
            date(counter.periodStart()),
            periodEnd(sequence, counter),
            counter.lastValue(),
            counter.isCalled(),
            sequence.definition().accounts() ? (Long) count : null,
            accounts != null && needsSettled ? accounts.settled() : null,
            accounts == null ? null : accounts.forgotten(),
            date(earliestDay(sequence, counter))
        };
    }

    /**
     * A counter without a draw accepts its whole period; a dump cannot tell it from one on the
     * first day.
     */
    private static int earliestDay(SequenceInfo sequence, CounterInfo counter) {
        int day = Math.max(counter.periodStart(), counter.latestDay());
        return sequence.definition().numbering().datesInOrder() && day > Days.MIN ? day : Days.NONE;
    }

    /** The series as the views show it: NULL if the sequence has none. */
    public static @Nullable String series(CounterInfo counter) {
        return CatalogRows.known(counter.series());
    }

    /** A day of {@link Days} as the views show it. */
    public static @Nullable LocalDate date(int day) {
        return day == Days.NONE ? null : Days.date(day);
    }

    private static @Nullable LocalDate periodEnd(SequenceInfo sequence, CounterInfo counter) {
        return date(sequence.definition().numbering().periodEnd(counter.periodStart()));
    }
}

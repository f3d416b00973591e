package io.nextval.server.query.run;

import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.SequenceInfo;

import org.jspecify.annotations.Nullable;

import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Which counters a query needs. Not thread-safe.
 *
 * @param sequences passes the names of all sequences that matter
 * @param series the only series that matters; null if that is not known
 * @param firstPeriod no period that starts before this day matters, see {@link
 *     io.nextval.sql.model.Days}
 * @param lastPeriod no period that starts after this day matters
 * @param test passes exactly the counters that fulfil the query's conditions on sequence, series
 *     and period
 */
public record CounterFilter(
        Predicate<SequenceName> sequences,
        @Nullable String series,
        int firstPeriod,
        int lastPeriod,
        BiPredicate<SequenceInfo, CounterInfo> test) {}

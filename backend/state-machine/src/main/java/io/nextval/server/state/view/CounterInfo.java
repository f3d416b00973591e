package io.nextval.server.state.view;

import org.jspecify.annotations.Nullable;

/** One counter of a {@link CounterList}. Thread-safe. */
public interface CounterInfo {
    /** Its place in the list, see {@link CounterList#from}. Two counters rarely share one. */
    long key();

    /** Empty if the sequence has no series. */
    String series();

    /** The first day of its period, see {@link io.nextval.sql.Days}. */
    int periodStart();

    /** The last value issued, or the next one unless {@link #isCalled}. */
    long lastValue();

    boolean isCalled();

    /** The earliest date that a draw may have, under WITH DATES IN ORDER; otherwise 0. */
    int latestDay();

    /** Null if it has never had an account. */
    @Nullable AccountList accounts();
}

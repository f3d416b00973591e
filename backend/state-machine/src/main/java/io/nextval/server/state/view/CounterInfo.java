package io.nextval.server.state.view;

import org.jspecify.annotations.Nullable;

/** One counter of a {@link CounterList}. Thread-safe. */
public interface CounterInfo {
    /** The counter's position in the list, see {@link CounterList#from}. Collisions are rare. */
    long key();

    /** Empty if the sequence has no series. */
    String series();

    /** The first day of its period, see {@link io.nextval.sql.model.Days}. */
    int periodStart();

    /** The last value issued, or the next one unless {@link #isCalled}. */
    long lastValue();

    boolean isCalled();

    /** The earliest date that a draw may have, under WITH DATES IN ORDER; otherwise 0. */
    int latestDay();

    /** The counter's accounts; null if it has never had any. */
    @Nullable AccountList accounts();
}

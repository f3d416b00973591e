package io.nextval.server.state.view;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;

/** A snapshot of a sequence's counters at one log entry. Thread-safe. */
public interface CounterList {
    SequenceInfo sequence();

    /** The counters from a key on: by period, and within a period in no useful order. */
    Iterator<? extends CounterInfo> from(long key);

    /** The counter of a series and a period; null if there is none. */
    @Nullable CounterInfo find(String series, int periodStart);
}

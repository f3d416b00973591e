package io.nextval.server.state.estimate;

import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;

/**
 * Finds, for the sequences of one group, the counter that is closest to exhaustion. Counters of
 * closed periods are ignored, because they issue no more numbers. Each sequence is scanned once,
 * when it is first asked for, so callers must not be on the applying thread. One thread at a time.
 */
public final class FurthestCounters {
    private final SequenceList sequences;
    private final Map<Long, SequenceInfo> positioned = new HashMap<>();
    private @Nullable Map<Long, CounterList> lists;

    public FurthestCounters(SequenceList sequences) {
        this.sequences = sequences;
    }

    /** Returns the counters of a sequence of this group, or null if it has none. */
    public @Nullable CounterList counters(SequenceInfo sequence) {
        if (sequence.counters() == null) {
            return null;
        }
        Map<Long, CounterList> byId = lists;
        if (byId == null) {
            byId = new HashMap<>();
            for (CounterList list : sequences.counters(name -> true)) {
                byId.put(list.sequence().id(), list);
            }
            lists = byId;
        }
        return byId.get(sequence.id());
    }

    /**
     * Returns the sequence with the position of its furthest counter, or unchanged if it has none.
     * The rates stay those of all counters together, so they allow no forecast for that counter.
     */
    public SequenceInfo positioned(SequenceInfo sequence) {
        CounterList list = counters(sequence);
        return list == null
                ? sequence
                : positioned.computeIfAbsent(sequence.id(), id -> at(sequence, furthest(list)));
    }

    /** Whether the first counter has fewer numbers left than the second. */
    private static boolean isAhead(CounterInfo first, CounterInfo second, long increment) {
        return first.lastValue() == second.lastValue()
                ? first.isCalled() && !second.isCalled()
                : first.lastValue() > second.lastValue() == increment > 0;
    }

    private static @Nullable CounterInfo furthest(CounterList list) {
        SequenceDefinition definition = list.sequence().definition();
        int closedBefore = Objects.requireNonNull(list.sequence().counters()).closedBefore();
        int firstOpen =
                closedBefore == Days.NONE
                        ? Days.NONE
                        : definition.numbering().periodStart(closedBefore);
        CounterInfo furthest = null;
        Iterator<? extends CounterInfo> counters = list.from(CounterKeys.firstKey(firstOpen));
        while (counters.hasNext()) {
            CounterInfo counter = counters.next();
            if (furthest == null || isAhead(counter, furthest, definition.increment())) {
                furthest = counter;
            }
        }
        return furthest;
    }

    private static SequenceInfo at(SequenceInfo s, @Nullable CounterInfo counter) {
        return counter == null ? s : s.at(counter.lastValue(), counter.isCalled());
    }
}

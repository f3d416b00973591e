package io.nextval.server.state.sequences;

import io.nextval.server.state.estimate.NumbersLeft;
import io.nextval.server.state.view.SequenceInfo;

import java.util.ArrayList;
import java.util.List;

/**
 * The sequences that passed a mark on the way to their end by the latest entry, for the node that
 * tells people of it. No part of the replicated state: only what an entry does is noted, so that
 * nobody hears of it again after a restart. The applying thread only.
 */
public final class ExhaustionMarks {
    /** There may be as many in an entry as it has commands. */
    private static final int NOTED_MAX = 16;

    private final List<SequenceInfo> noted = new ArrayList<>();

    /** Notes a sequence that a command has moved, if it passed a mark by that. */
    void moved(Sequence sequence, int markBefore, long nowMillis) {
        if (NumbersLeft.markPassed(sequence.definition(), sequence.lastValue()) > markBefore
                && noted.size() < NOTED_MAX) {
            noted.add(sequence.info(nowMillis));
        }
    }

    /** Forgets those of the entry before. */
    public void forget() {
        if (!noted.isEmpty()) {
            noted.clear();
        }
    }

    public List<SequenceInfo> noted() {
        return noted.isEmpty() ? List.of() : List.copyOf(noted);
    }
}

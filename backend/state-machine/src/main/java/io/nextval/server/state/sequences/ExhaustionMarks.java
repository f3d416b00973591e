package io.nextval.server.state.sequences;

import io.nextval.server.state.value.NumbersLeft;
import io.nextval.server.state.view.SequenceInfo;

import java.util.ArrayList;
import java.util.List;

/**
 * The sequences that the latest entry moved past a warning threshold of exhaustion, for the leader
 * to log. Not part of the replicated state: only crossings are recorded, so a restart repeats no
 * warning. The applying thread only.
 */
public final class ExhaustionMarks {
    /** Without a limit, an entry could record as many as it has commands. */
    private static final int NOTED_MAX = 16;

    private final List<SequenceInfo> noted = new ArrayList<>();

    /** Records a sequence that a command has moved, if it crossed a threshold. */
    public void moved(Sequence sequence, int markBefore, long nowMillis) {
        if (NumbersLeft.markPassed(sequence.definition(), sequence.lastValue()) > markBefore
                && noted.size() < NOTED_MAX) {
            noted.add(sequence.info(nowMillis));
        }
    }

    /** Clears what the previous entry recorded. */
    public void forget() {
        if (!noted.isEmpty()) {
            noted.clear();
        }
    }

    public List<SequenceInfo> noted() {
        return noted.isEmpty() ? List.of() : List.copyOf(noted);
    }

    /** Like {@link #moved}, for a sequence whose definition is unchanged. */
    public void movedFrom(Sequence sequence, long lastValueBefore, long nowMillis) {
        moved(sequence, NumbersLeft.markPassed(sequence.definition(), lastValueBefore), nowMillis);
    }
}

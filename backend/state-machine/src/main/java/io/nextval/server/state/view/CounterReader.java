package io.nextval.server.state.view;

import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;

import org.jspecify.annotations.Nullable;

/**
 * Reads one counter of a sequence, by the sequence's id, or the positions for a dump. It changes
 * nothing that is replicated. The applying thread only.
 */
public interface CounterReader {
    /** The answer that drawing a formatted number would get now, ignoring limits. */
    Answer peek(long id, CounterChoice choice);

    /**
     * The number of a formatted text, as {@link Answer.Granted}, or a refusal; null if the sequence
     * has not passed such a number.
     */
    @Nullable Answer numberOf(long id, String series, String code);

    /** Why a choice selects no counter; null if it selects one, or the sequence needs none. */
    @Nullable Answer refusal(long id, CounterChoice choice);

    /**
     * The accounts of a choice that was not refused, to be read at once; null if there are none.
     */
    @Nullable AccountList accounts(long id, CounterChoice choice);

    /**
     * The counters of a sequence, valid until the next entry; null if it has none. They appear as
     * after a repair, so that a backup of them can be loaded: a damaged counter is at the furthest
     * number that it has reached, and has its accounts in order. That includes damage that no check
     * has recorded yet.
     */
    default @Nullable CounterList listRepaired(SequenceName name, long nowMillis) {
        return listRepaired(name, nowMillis, false);
    }

    /**
     * As {@link #listRepaired(SequenceName, long)}, for one page of a dump.
     *
     * @param laterPage whether the keys were already checked for the first page
     */
    @Nullable CounterList listRepaired(SequenceName name, long nowMillis, boolean laterPage);

    /** A list of only this sequence, which other threads may read; empty if there is none. */
    SequenceList sequence(long id, long nowMillis);

    /**
     * The sequences of the group, for a dump. {@link SequenceList#first} shows them with the damage
     * that no check has recorded yet.
     */
    SequenceList sequencesForDump(long nowMillis);
}

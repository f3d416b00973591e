package io.nextval.server.state.view;

import io.nextval.server.state.value.SequenceName;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A snapshot of a group's sequences at one log entry. The applying thread creates it cheaply. It is
 * thread-safe, and stays valid while further entries are applied.
 */
public interface SequenceList {
    int size();

    /** The first {@code most} matching sequences by {@code order}. The result is unsorted. */
    List<SequenceInfo> first(
            Predicate<SequenceName> test, Comparator<SequenceName> order, long most);

    /** The matching sequences that keep accounts and have no counters, unsorted. */
    List<SequenceAccounts> accounts(Predicate<SequenceName> test);

    /** The matching sequences that have counters, unsorted. */
    List<CounterList> counters(Predicate<SequenceName> test);

    /**
     * Visits all sequences.
     *
     * @param nowMillis the log time at which to compute draw rates; it advances even without
     *     entries
     */
    void forEach(long nowMillis, Consumer<SequenceInfo> reader);
}

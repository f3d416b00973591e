package io.nextval.server.state.view;

import io.nextval.server.state.SequenceName;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The sequences of a group as they were at one entry of its log. The applying thread makes it, at
 * next to no cost; any thread may read it, for as long as it likes, while the log goes on.
 */
public interface SequenceList {
    int size();

    /** Of those whose names pass the test, so many that come first, in no order. */
    List<SequenceInfo> first(
            Predicate<SequenceName> test, Comparator<SequenceName> order, long most);

    /**
     * Of those whose names pass the test, all that keep accounts and have no counters, in no order.
     */
    List<SequenceAccounts> accounts(Predicate<SequenceName> test);

    /** Of those whose names pass the test, all that have counters, in no order. */
    List<CounterList> counters(Predicate<SequenceName> test);

    /**
     * Shows all of them to a reader.
     *
     * @param nowMillis log time, which goes on without entries; what was drawn up to it counts
     */
    void forEach(long nowMillis, Consumer<SequenceInfo> reader);
}

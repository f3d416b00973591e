package io.nextval.server.cluster.reads;

import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceAccounts;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A view of the sequences in a list whose names match a predicate. */
record FilteredSequences(SequenceList all, Predicate<SequenceName> shown) implements SequenceList {
    @Override
    public int size() {
        int[] size = {0};
        forEach(0, info -> size[0]++);
        return size[0];
    }

    @Override
    public List<SequenceInfo> first(
            Predicate<SequenceName> test, Comparator<SequenceName> order, long most) {
        return all.first(test.and(shown), order, most);
    }

    @Override
    public List<SequenceAccounts> accounts(Predicate<SequenceName> test) {
        return all.accounts(test.and(shown));
    }

    @Override
    public List<CounterList> counters(Predicate<SequenceName> test) {
        return all.counters(test.and(shown));
    }

    @Override
    public void forEach(long nowMillis, Consumer<SequenceInfo> reader) {
        all.forEach(
                nowMillis,
                info -> {
                    if (shown.test(info.fullName())) {
                        reader.accept(info);
                    }
                });
    }
}

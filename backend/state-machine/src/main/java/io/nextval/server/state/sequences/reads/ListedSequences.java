package io.nextval.server.state.sequences.reads;

import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.sequences.Counter;
import io.nextval.server.state.sequences.Counters;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceAccounts;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;
import io.nextval.server.state.view.Violation;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A {@link SequenceList} of a {@link SequenceTable}. */
public final class ListedSequences implements SequenceList {
    private final PagedTable.View<Sequence> sequences;
    private final long logTimeMillis;

    /** By id; null to show the violations that the sequences have recorded. */
    private final @Nullable Map<Long, List<Violation>> previewed;

    ListedSequences(
            PagedTable.View<Sequence> sequences,
            long logTimeMillis,
            @Nullable Map<Long, List<Violation>> previewed) {
        this.previewed = previewed;
        this.sequences = sequences;
        this.logTimeMillis = logTimeMillis;
    }

    /** The applying thread only. */
    public static SequenceList of(SequenceTable table, long logTimeMillis) {
        return new ListedSequences(table.view(), logTimeMillis, null);
    }

    @Override
    public int size() {
        return sequences.size();
    }

    @Override
    public List<SequenceInfo> first(
            Predicate<SequenceName> test, Comparator<SequenceName> order, long most) {
        Collection<Sequence> kept = new ArrayList<>();
        if (most < sequences.size()) {
            Comparator<Sequence> byName = Comparator.comparing(Sequence::name, order);
            PriorityQueue<Sequence> first = new PriorityQueue<>(byName.reversed());
            for (Sequence sequence : sequences) {
                boolean before =
                        first.size() < most
                                || (most > 0 && byName.compare(sequence, first.element()) < 0);
                if (before && test.test(sequence.name())) {
                    first.add(sequence);
                    if (first.size() > most) {
                        first.remove();
                    }
                }
            }
            kept = first;
        } else {
            for (Sequence sequence : sequences) {
                if (test.test(sequence.name())) {
                    kept.add(sequence);
                }
            }
        }
        List<SequenceInfo> infos = new ArrayList<>(kept.size());
        for (Sequence sequence : kept) {
            SequenceInfo info = sequence.info(logTimeMillis);
            infos.add(
                    previewed == null
                            ? info
                            : info.with(previewed.getOrDefault(info.id(), List.of())));
        }
        return infos;
    }

    @Override
    public List<SequenceAccounts> accounts(Predicate<SequenceName> test) {
        List<SequenceAccounts> found = new ArrayList<>();
        for (Sequence sequence : sequences) {
            Accounts accounts = sequence.accounts();
            if (accounts != null && test.test(sequence.name())) {
                found.add(new SequenceAccounts(sequence.info(logTimeMillis), accounts));
            }
        }
        return found;
    }

    @Override
    public void forEach(long nowMillis, Consumer<SequenceInfo> reader) {
        long now = Math.max(nowMillis, logTimeMillis);
        for (Sequence sequence : sequences) {
            reader.accept(sequence.info(now));
        }
    }

    @Override
    public List<CounterList> counters(Predicate<SequenceName> test) {
        List<CounterList> found = new ArrayList<>();
        for (Sequence sequence : sequences) {
            Counters counters = sequence.counters();
            if (counters != null && test.test(sequence.name())) {
                found.add(new ListedCounters(sequence.info(logTimeMillis), counters));
            }
        }
        return found;
    }

    record ListedCounters(SequenceInfo sequence, Counters counters) implements CounterList {
        @Override
        public Iterator<Counter> from(long key) {
            return counters.from(key);
        }

        @Override
        public @Nullable CounterInfo find(String series, int periodStart) {
            return counters.find(CounterKeys.key(series, periodStart), series);
        }
    }
}

package io.nextval.server.cli.spill;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** A stable external merge sort: add all items, then read them in order. Not thread-safe. */
public final class SortedSpill<T> implements Iterable<T>, Closeable {
    /** An item has a few kilobytes at most, and the command a heap of 256 MiB. */
    private static final int RUN_ITEMS = 16_384;

    /**
     * This many runs of one level are merged into a run of the next, which limits the open files.
     */
    private static final int FAN_IN = 128;

    private final Codec<T> codec;
    private final Comparator<T> order;
    private final int runItems;
    private final int fanIn;
    private final List<T> buffer = new ArrayList<>();

    /** The oldest first, so their levels descend. */
    private final List<Run<T>> runs = new ArrayList<>();

    private record Run<T>(SpillFile<T> items, int level) {}

    private record Head<T>(T item, int run) {}

    public SortedSpill(Codec<T> codec, Comparator<T> order) {
        this(codec, order, RUN_ITEMS, FAN_IN);
    }

    SortedSpill(Codec<T> codec, Comparator<T> order, int runItems, int fanIn) {
        this.codec = codec;
        this.order = order;
        this.runItems = runItems;
        this.fanIn = fanIn;
    }

    public void add(T item) {
        buffer.add(item);
        if (buffer.size() < runItems) {
            return;
        }
        buffer.sort(order);
        runs.add(run(buffer.iterator(), 0));
        buffer.clear();
        while (runs.size() >= fanIn
                && runs.get(runs.size() - fanIn).level() == runs.get(runs.size() - 1).level()) {
            List<Run<T>> last = runs.subList(runs.size() - fanIn, runs.size());
            Run<T> merged = run(merge(last, List.of()), last.get(0).level() + 1);
            last.forEach(run -> run.items().close());
            last.clear();
            runs.add(merged);
        }
    }

    private Run<T> run(Iterator<T> items, int level) {
        SpillFile<T> file = new SpillFile<>(codec);
        items.forEachRemaining(file::add);
        return new Run<>(file, level);
    }

    @Override
    public Iterator<T> iterator() {
        buffer.sort(order);
        return merge(runs, buffer);
    }

    private Iterator<T> merge(List<Run<T>> some, List<T> newest) {
        List<Iterator<T>> sources =
                Stream.concat(
                                some.stream().map(run -> run.items().iterator()),
                                Stream.of(newest.iterator()))
                        .toList();
        PriorityQueue<Head<T>> heads =
                new PriorityQueue<>(
                        Comparator.comparing((Head<T> head) -> head.item(), order)
                                .thenComparingInt(Head::run));
        for (int i = 0; i < sources.size(); i++) {
            if (sources.get(i).hasNext()) {
                heads.add(new Head<>(sources.get(i).next(), i));
            }
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !heads.isEmpty();
            }

            @Override
            public T next() {
                Head<T> head = heads.remove();
                Iterator<T> source = sources.get(head.run());
                if (source.hasNext()) {
                    heads.add(new Head<>(source.next(), head.run()));
                }
                return head.item();
            }
        };
    }

    @Override
    public void close() {
        runs.forEach(run -> run.items().close());
    }
}

package io.nextval.server.statuspage;

import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.statuspage.SequenceIndex.Row;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** The sort orders of the sequence list. Ties are sorted by name. */
enum SequenceOrder {
    /** By used fraction, highest first. A cycling sequence is never exhausted, so it is last. */
    FULL(info -> info.definition().cycle() ? -1 : info.usedRatio()),
    /** By the numbers drawn in the last hour, highest first. */
    BUSY(SequenceInfo::drawnLastHour),
    NAME(info -> 0);

    @SuppressWarnings("ImmutableEnumChecker") // the functions are stateless
    private final ToDoubleFunction<SequenceInfo> measure;

    SequenceOrder(ToDoubleFunction<SequenceInfo> measure) {
        this.measure = measure;
    }

    /** A row and its sort key; the least one comes first in the list. */
    private record Found(double measure, Row row) implements Comparable<Found> {
        @Override
        public int compareTo(Found other) {
            return isBefore(measure, row, other)
                    ? -1
                    : isBefore(other.measure, other.row, this) ? 1 : 0;
        }
    }

    private static boolean isBefore(double measure, Row row, Found other) {
        if (measure != other.measure) {
            return measure > other.measure;
        }
        int schemas = row.info().schema().compareTo(other.row.info().schema());
        return schemas == 0
                ? row.info().name().compareTo(other.row.info().name()) < 0
                : schemas < 0;
    }

    /** Returns the order that a URL parameter names, or {@link #FULL} for an unknown name. */
    static SequenceOrder of(String name) {
        for (SequenceOrder order : values()) {
            if (order.name().equalsIgnoreCase(name)) {
                return order;
            }
        }
        return FULL;
    }

    /**
     * Returns the first rows without sorting the others; most need only one comparison.
     *
     * @param count at least 1
     * @param known whether the user may see a sequence's sort key; if not, it comes last
     */
    List<Row> first(List<Row> rows, int count, Predicate<SequenceInfo> known) {
        PriorityQueue<Found> first = new PriorityQueue<>(Comparator.reverseOrder());
        for (Row row : rows) {
            SequenceInfo info = row.info();
            double own = known.test(info) ? measure.applyAsDouble(info) : -2;
            Found last = first.size() < count ? null : first.element();
            if (last == null || isBefore(own, row, last)) {
                if (last != null) {
                    first.remove();
                }
                first.add(new Found(own, row));
            }
        }
        List<Found> sorted = new ArrayList<>(first);
        Collections.sort(sorted);
        return sorted.stream().map(Found::row).toList();
    }
}

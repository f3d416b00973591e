package io.nextval.server.monitoring.page;

import io.nextval.server.monitoring.page.SequenceIndex.Row;
import io.nextval.server.state.view.SequenceInfo;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** What comes first in the list of sequences. Those that are equal are in the order of names. */
enum SequenceOrder {
    /** Those that are used most; one that cycles never ends. */
    FULL(info -> info.definition().cycle() ? -1 : info.usedRatio()),
    /** Those from which most is drawn. */
    BUSY(SequenceInfo::drawnLastHour),
    NAME(info -> 0);

    @SuppressWarnings("ImmutableEnumChecker") // these functions have nothing that could change
    private final ToDoubleFunction<SequenceInfo> measure;

    SequenceOrder(ToDoubleFunction<SequenceInfo> measure) {
        this.measure = measure;
    }

    /** A row and its measure; what comes first in the list is the least. */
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

    /** The order of this name in an address; {@link #FULL} if there is none. */
    static SequenceOrder of(String name) {
        for (SequenceOrder order : values()) {
            if (order.name().equalsIgnoreCase(name)) {
                return order;
            }
        }
        return FULL;
    }

    /**
     * The first rows, without sorting the others: most are passed over at a glance.
     *
     * @param count at least 1
     * @param known whether the measure of a sequence may have a say; else it comes last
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

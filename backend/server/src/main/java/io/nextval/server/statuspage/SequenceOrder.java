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
    /**
     * By used fraction, highest first. The sequences that cycle or have used almost nothing follow,
     * the busiest first and the unused ones last.
     */
    FULL(SequenceOrder::fullness),
    /** By the numbers drawn in the last hour, highest first. */
    BUSY(SequenceInfo::drawnLastHour),
    NAME(info -> 0);

    /** The page shows any smaller fraction as "below 0.1 %". */
    private static final double USED_RATIO_MIN = 0.001;

    @SuppressWarnings("ImmutableEnumChecker") // the functions are stateless
    private final ToDoubleFunction<SequenceInfo> measure;

    SequenceOrder(ToDoubleFunction<SequenceInfo> measure) {
        this.measure = measure;
    }

    /** Returns the used fraction if it matters, and otherwise a rank from -1 to 0. */
    private static double fullness(SequenceInfo info) {
        if (!info.definition().cycle() && info.usedRatio() >= USED_RATIO_MIN) {
            return info.usedRatio();
        }
        return info.isCalled() ? -1 / (2.0 + info.drawnLastHour()) : -1;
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

package io.nextval.server.state.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The busiest sequences of a group, and those closest to exhaustion, for monitoring.
 *
 * @param busiest by numbers drawn in the last hour, descending; none without draws
 * @param fullest by the share of the range that is used, descending; none that cycles or is unused
 * @param open those with the oldest open numbers, the oldest first
 */
public record NotableSequences(
        List<SequenceInfo> busiest, List<SequenceInfo> fullest, List<OpenNumbers> open) {
    /** The maximum length of each list. */
    public static final int MAX = 10;

    public static final NotableSequences NONE =
            new NotableSequences(List.of(), List.of(), List.of());

    /** Merges the lists of several groups. */
    public static NotableSequences of(List<NotableSequences> groups) {
        Search search = new Search();
        for (NotableSequences group : groups) {
            group.busiest.forEach(search::offerBusy);
            group.fullest.forEach(search::offerFull);
        }
        return search.found(groups.stream().flatMap(group -> group.open.stream()).toList());
    }

    /** Scans sequences and keeps the top ones. One thread at a time. */
    public static final class Search {
        private final Best busiest = new Best();
        private final Best fullest = new Best();

        private void offerBusy(SequenceInfo info) {
            busiest.offer((double) info.drawnLastHour(), info);
        }

        private void offerFull(SequenceInfo info) {
            fullest.offer(info.definition().cycle() ? 0 : info.usedRatio(), info);
        }

        public void offer(SequenceInfo info) {
            offerBusy(info);
            offerFull(info);
        }

        /**
         * Returns the result, with the sequences whose open numbers are oldest.
         *
         * @param open the candidates, in any order
         */
        public NotableSequences found(List<OpenNumbers> open) {
            return new NotableSequences(
                    busiest.list(),
                    fullest.list(),
                    open.stream()
                            .sorted(
                                    Comparator.comparingLong(
                                            one ->
                                                    one.oldestMillis() == 0
                                                            ? Long.MAX_VALUE
                                                            : one.oldestMillis()))
                            .limit(MAX)
                            .toList());
        }
    }

    /** A sequence and the value by which it is ranked. */
    private record Found(double measure, SequenceInfo info) {}

    /** The top sequences so far. */
    private static final class Best {
        private static final Comparator<Found> FIRST =
                Comparator.comparingDouble(Found::measure)
                        .reversed()
                        .thenComparing(f -> f.info().schema())
                        .thenComparing(f -> f.info().name());

        private final PriorityQueue<Found> found = new PriorityQueue<>(FIRST.reversed());

        void offer(double measure, SequenceInfo info) {
            if (measure <= 0 || (found.size() == MAX && measure < found.element().measure())) {
                return;
            }
            found.add(new Found(measure, info));
            if (found.size() > MAX) {
                found.remove();
            }
        }

        List<SequenceInfo> list() {
            List<Found> sorted = new ArrayList<>(found);
            sorted.sort(FIRST);
            return sorted.stream().map(Found::info).toList();
        }
    }
}

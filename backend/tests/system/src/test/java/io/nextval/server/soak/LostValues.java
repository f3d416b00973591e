package io.nextval.server.soak;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.workloads.OrderedLoad;
import io.nextval.testkit.history.Gap;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values that the ordered sequences have lost in each episode, and their table by kind of
 * fault. A gap belongs to the episode in which a client first saw it.
 */
record LostValues(List<Episode> episodes) {
    static final String CAPTION =
            "values lost by the ordered sequences (CACHE %d ORDER); a pair of faults counts in the rows of both"
                    .formatted(OrderedLoad.CACHE);

    static final List<String> COLUMNS =
            List.of(
                    "fault",
                    "episodes alone",
                    "values lost",
                    "largest gap",
                    "episodes in a pair",
                    "values lost",
                    "largest gap");

    /**
     * @param faults all that were injected, because one without evidence may still kill a node
     * @param gaps the size of each
     */
    record Episode(Set<FaultKind> faults, List<Long> gaps) {}

    /** The gaps after the last episode form one without a fault. */
    static LostValues of(List<Schedule.Period> periods, List<Gap> gaps) {
        List<Episode> episodes = new ArrayList<>();
        long from = Long.MIN_VALUE;
        for (Schedule.Period period : periods) {
            Set<FaultKind> faults =
                    period.faults().stream().map(Schedule.Event::kind).collect(Collectors.toSet());
            episodes.add(new Episode(faults, sizes(gaps, from, period.untilNanos())));
            from = period.untilNanos();
        }
        episodes.add(new Episode(Set.of(), sizes(gaps, from, Long.MAX_VALUE)));
        return new LostValues(episodes);
    }

    private static List<Long> sizes(List<Gap> gaps, long afterNanos, long untilNanos) {
        return gaps.stream()
                .filter(gap -> afterNanos < gap.seenNanos() && gap.seenNanos() <= untilNanos)
                .map(Gap::values)
                .toList();
    }

    LostValues plus(LostValues other) {
        return new LostValues(Stream.concat(episodes.stream(), other.episodes.stream()).toList());
    }

    /** One row for each kind that was injected, and one for the times without a fault. */
    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        for (FaultKind kind : FaultKind.values()) {
            if (episodes.stream().anyMatch(episode -> episode.faults().contains(kind))) {
                rows.add(row(kind.label(), faults -> faults.contains(kind)));
            }
        }
        rows.add(row("no fault", Set::isEmpty));
        return rows;
    }

    private List<String> row(String label, Predicate<Set<FaultKind>> matches) {
        List<String> cells = new ArrayList<>(List.of(label));
        cells.addAll(cells(matches.and(faults -> faults.size() <= 1)));
        cells.addAll(cells(matches.and(faults -> faults.size() > 1)));
        return cells;
    }

    private List<String> cells(Predicate<Set<FaultKind>> matches) {
        List<Episode> some =
                episodes.stream().filter(episode -> matches.test(episode.faults())).toList();
        LongSummaryStatistics gaps =
                some.stream()
                        .flatMap(episode -> episode.gaps().stream())
                        .mapToLong(size -> size)
                        .summaryStatistics();
        return some.isEmpty()
                ? List.of("0", "-", "-")
                : Stream.of(some.size(), gaps.getSum(), Math.max(0, gaps.getMax()))
                        .map(String::valueOf)
                        .toList();
    }

    @Override
    public String toString() {
        return Stream.concat(Stream.of(COLUMNS), rows().stream())
                .map(row -> "  %-22s %14s %12s %12s %19s %12s %12s%n".formatted(row.toArray()))
                .collect(Collectors.joining("", CAPTION + ":\n", ""));
    }
}

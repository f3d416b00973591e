package io.nextval.server.soak;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.Scale;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Faults that a run has named, and that must fire in one episode. They begin in this order.
 *
 * @param faults one kind, or two that overlap
 */
record Situation(List<FaultKind> faults) {
    /** Reads a list such as {@code hung_disk,kill+join}. */
    static List<Situation> parseAll(String text) {
        return Stream.of(text.split(",", -1))
                .filter(item -> !item.isBlank())
                .map(item -> Stream.of(item.split("\\+", -1)).map(Situation::kind).toList())
                .map(Situation::new)
                .toList();
    }

    private static FaultKind kind(String name) {
        return FaultKind.valueOf(name.strip().toUpperCase(Locale.ROOT));
    }

    /** Throws unless a cluster of this size can meet the situations one after the other. */
    static void requireDealable(List<Situation> situations, int firstNodes, Scale scale) {
        Deck deck = new Deck(List.of(), firstNodes, scale, 0);
        int nodes = firstNodes;
        for (Situation situation : situations) {
            List<FaultKind> faults = situation.faults();
            int size = nodes;
            if (faults.size() > 2
                    || !faults.stream().allMatch(kind -> deck.fits(kind, size))
                    || (faults.size() == 2 && !faults.get(1).canFollow(faults.get(0), scale))) {
                throw new IllegalArgumentException(
                        "%s cannot happen to %d nodes on %s; change its order, faults.nodes or faults.cores"
                                .formatted(situation, size, scale));
            }
            nodes += faults.stream().mapToInt(FaultKind::growth).sum();
        }
    }

    @Override
    public String toString() {
        return faults.stream().map(FaultKind::label).collect(Collectors.joining(" with "));
    }
}

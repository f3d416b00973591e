package io.nextval.testkit.history;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The positions of one sequence that its {@link Position.Advance}s may have skipped. */
final class Skips {
    /** For the target of each advance, the first position that it can have skipped. */
    private final NavigableMap<Long, Long> firsts = new TreeMap<>();

    Skips(SequenceRule rule, List<Position> positions) {
        for (Position position : positions) {
            if (position instanceof Position.Advance advance) {
                firsts.merge(
                        rule.position(advance.target()),
                        rule.position(advance.after()) + 1,
                        Math::min);
            }
        }
    }

    /**
     * How many positions of a gap were not skipped. An advance whose target was issued has skipped
     * nothing, so only those count whose target lies in the gap.
     */
    long unexplained(long first, long last) {
        long left = last - first + 1;
        long skippedFrom = last + 1;
        for (var skip : firsts.subMap(first, true, last, true).descendingMap().entrySet()) {
            long from = Math.max(first, skip.getValue());
            left -= Math.max(0, Math.min(skip.getKey() + 1, skippedFrom) - from);
            skippedFrom = Math.min(skippedFrom, from);
        }
        return left;
    }
}

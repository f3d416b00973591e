package io.nextval.testkit.history;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reads and advances take their place in the order of the draws. A read shows no position before
 * one that a draw, a read or an advance had returned. A draw that begins after a read or an advance
 * gets a later value.
 */
final class PositionCheck {
    private PositionCheck() {}

    /** Takes the answered requests and the positions of one epoch, in any order. */
    static void run(
            SequenceRule rule, List<Request> draws, List<Position> positions, Findings findings) {
        if (positions.isEmpty()) {
            return;
        }
        Progress known = new Progress();
        positions.stream()
                .sorted(Comparator.comparingLong(Position::returnNanos))
                .forEach(each -> known.add(each.returnNanos(), rule.position(reached(each))));
        Progress drawn = new Progress();
        draws.stream()
                .sorted(Comparator.comparingLong(Request::answerNanos))
                .forEach(each -> drawn.add(each.answerNanos(), each.lastPosition()));

        for (Request draw : draws) {
            long passed = known.before(draw.invokeNanos());
            if (draw.firstPosition() <= passed) {
                findings.add(
                        Violation.Kind.ORDER,
                        "a read or an advance had shown %s at %d, and a later call got no later value"
                                .formatted(rule.sequence(), rule.value(passed)),
                        draw.operation());
            }
        }
        for (Position position : positions) {
            long since = position.invokeNanos();
            long passed = Math.max(known.before(since), drawn.before(since));
            if (position instanceof Position.Read read
                    && rule.position(read.lastValue()) < passed) {
                findings.add(
                        Violation.Kind.ORDER,
                        "last_value of %s was read as %d after a call had returned %d"
                                .formatted(rule.sequence(), read.lastValue(), rule.value(passed)));
            }
        }
    }

    private static long reached(Position position) {
        return position instanceof Position.Read read
                ? read.lastValue()
                : ((Position.Advance) position).target();
    }

    /** The greatest position that had been returned by each time. */
    private static final class Progress {
        private final NavigableMap<Long, Long> greatest = new TreeMap<>();

        /** Call it in the order of time. */
        void add(long nanos, long position) {
            if (position > before(Long.MAX_VALUE)) {
                greatest.put(nanos, position);
            }
        }

        /** Returns -1 if there is none. */
        long before(long nanos) {
            Map.Entry<Long, Long> last = greatest.lowerEntry(nanos);
            return last == null ? -1 : last.getValue();
        }
    }
}

package io.nextval.server.statuspage;

import io.nextval.server.state.estimate.TimeLeft;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.statuspage.SequenceIndex.Row;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Selects the sequences that are in use and will soon be exhausted, for the web page. Stateless.
 */
final class ExhaustionList {
    private static final int ROWS_MAX = 5;

    /** Below this used fraction, a single busy day could distort the estimate. */
    private static final double USED_RATIO_MIN = 0.5;

    /** A counter has no rate of its own, so its used fraction alone decides. */
    private static final double COUNTER_RATIO_MIN = 0.9;

    /** Enough notice to widen a database column. */
    private static final long WARNING_SECONDS = TimeUnit.DAYS.toSeconds(30);

    private ExhaustionList() {}

    /** Returns the sequences closest to exhaustion, the closest first. */
    static List<Row> of(List<Row> all) {
        return all.stream()
                .filter(row -> isNear(row.info()))
                .sorted(Comparator.comparingLong(row -> secondsLeft(row.info())))
                .limit(ROWS_MAX)
                .toList();
    }

    /** Ignores idle sequences, such as one that was exhausted on purpose. */
    private static boolean isNear(SequenceInfo info) {
        return info.drawnLastDay() > 0
                && (info.counters() != null
                        ? info.usedRatio() >= COUNTER_RATIO_MIN
                        : info.usedRatio() >= USED_RATIO_MIN
                                && secondsLeft(info) < WARNING_SECONDS);
    }

    private static long secondsLeft(SequenceInfo info) {
        Long byHour = info.secondsLeftByHour();
        Long byDay = info.secondsLeftByDay();
        return Math.min(
                byHour == null ? Long.MAX_VALUE : byHour, byDay == null ? Long.MAX_VALUE : byDay);
    }

    /** Returns the warning to display. */
    static String text(SequenceInfo info) {
        String name = "sequence " + info.schema() + '.' + info.name();
        if (info.counters() != null) {
            return "a counter of "
                    + name
                    + (info.numbersLeft().signum() == 0
                            ? " is exhausted"
                            : " has used " + (int) (info.usedRatio() * 100) + " % of its numbers");
        }
        return info.numbersLeft().signum() == 0
                ? name + " is exhausted"
                : name + " will be exhausted in " + TimeLeft.text(info) + " at this rate";
    }
}

package io.nextval.server.monitoring.page;

import io.nextval.server.monitoring.page.SequenceIndex.Row;
import io.nextval.server.state.estimate.TimeLeft;
import io.nextval.server.state.view.SequenceInfo;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The sequences that somebody should do something about: in use, and soon without numbers. */
final class ExhaustionList {
    private static final int ROWS_MAX = 5;

    /** Before, a busy day may be all there is to go by. */
    private static final double USED = 0.5;

    /** Time enough to change a column in a database. */
    private static final long SECONDS = TimeUnit.DAYS.toSeconds(30);

    private ExhaustionList() {}

    /** Those that end first, the next one first. */
    static List<Row> of(List<Row> all) {
        return all.stream()
                .filter(row -> isNear(row.info()))
                .sorted(Comparator.comparingLong(row -> secondsLeft(row.info())))
                .limit(ROWS_MAX)
                .toList();
    }

    /** One that was meant to end, and did, is not drawn from any more. */
    private static boolean isNear(SequenceInfo info) {
        return info.drawnLastDay() > 0 && info.usedRatio() >= USED && secondsLeft(info) < SECONDS;
    }

    private static long secondsLeft(SequenceInfo info) {
        Long byHour = info.secondsLeftByHour();
        Long byDay = info.secondsLeftByDay();
        return Math.min(
                byHour == null ? Long.MAX_VALUE : byHour, byDay == null ? Long.MAX_VALUE : byDay);
    }

    /** What is the matter, in words for people. */
    static String text(SequenceInfo info) {
        String name = "sequence " + info.schema() + '.' + info.name();
        return info.numbersLeft().signum() == 0
                ? name + " is exhausted"
                : name + " will be exhausted in " + TimeLeft.text(info) + " at this rate";
    }
}

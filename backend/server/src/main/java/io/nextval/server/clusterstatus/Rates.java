package io.nextval.server.clusterstatus;

import java.util.List;

/**
 * What a node, or all of them, do for callers at the moment.
 *
 * @param numbers handed out in a second
 * @param calls for numbers that are answered in a second
 * @param medianNanos what half of these calls do not exceed, -1 if there are none
 * @param p99Nanos what 99 of 100 do not exceed, -1 if there are none
 */
public record Rates(double numbers, double calls, long medianNanos, long p99Nanos) {

    /** Of the newest of these seconds. */
    static Rates of(List<ActivitySecond> seconds) {
        int over = Math.min(ActivityRecorder.NOW_SECONDS, seconds.size());
        ActivitySecond all = ActivitySecond.IDLE;
        for (ActivitySecond second : seconds.subList(0, over)) {
            all = all.plus(second);
        }
        double length = Math.max(1, over);
        return new Rates(
                all.numbers() / length, all.calls() / length, all.medianNanos(), all.p99Nanos());
    }
}

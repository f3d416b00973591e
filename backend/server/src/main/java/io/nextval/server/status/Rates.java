package io.nextval.server.status;

import java.util.List;

/**
 * The current throughput and latency of a node or of the cluster.
 *
 * @param numbers the numbers issued per second
 * @param calls the calls for numbers answered per second
 * @param medianNanos the median latency, or -1 if there are no calls
 * @param p99Nanos the 99th percentile latency, or -1 if there are no calls
 */
public record Rates(double numbers, double calls, long medianNanos, long p99Nanos) {

    /** Computes the rates over the most recent of these seconds. */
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

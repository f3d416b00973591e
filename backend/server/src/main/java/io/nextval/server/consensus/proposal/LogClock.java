package io.nextval.server.consensus.proposal;

import java.util.concurrent.TimeUnit;

/**
 * The leader's source of log time: the log time of the replicated state when this node became the
 * leader, plus the time elapsed since on the monotonic clock. It ignores the wall clock, so that a
 * clock jump cannot expire request ids. The apply thread starts it, and the proposer's thread reads
 * it.
 */
final class LogClock {
    private record Origin(long stateMillis, long nanos) {}

    private volatile Origin origin = new Origin(0, System.nanoTime());

    void start(long stateMillis) {
        origin = new Origin(stateMillis, System.nanoTime());
    }

    long millis() {
        Origin o = origin;
        return o.stateMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - o.nanos);
    }
}

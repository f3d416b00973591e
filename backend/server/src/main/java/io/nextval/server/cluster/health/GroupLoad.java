package io.nextval.server.cluster.health;

/**
 * Measures the commands per second of one group. Every node applies every group's log, so all nodes
 * measure about the same. Not thread-safe.
 */
final class GroupLoad {
    private static final long SAMPLE_NANOS = 1_000_000_000;

    /** The time constant of the moving average. */
    private static final double SMOOTHING_SECONDS = 20;

    private boolean sampling;
    private long sampleNanos;
    private long sampleCommands;
    private double measuredSeconds;
    private double latest;
    private double smoothed;

    /**
     * @param commands how many this node has applied so far
     * @param current false while this node catches up, which is faster than the real load
     */
    void observe(long commands, boolean current, long nowNanos) {
        if (sampling && current) {
            if (nowNanos - sampleNanos < SAMPLE_NANOS) {
                return;
            }
            double seconds = (nowNanos - sampleNanos) / 1e9;
            latest = (commands - sampleCommands) / seconds;
            // A plain mean at first, so that a node that has just started does not underestimate.
            measuredSeconds = Math.min(measuredSeconds + seconds, SMOOTHING_SECONDS);
            smoothed += (latest - smoothed) * Math.min(1, seconds / measuredSeconds);
        }
        sampling = current;
        sampleNanos = nowNanos;
        sampleCommands = commands;
    }

    /** The rate in the last second. */
    double latest() {
        return latest;
    }

    /** The moving average of the rate. */
    double smoothed() {
        return smoothed;
    }
}

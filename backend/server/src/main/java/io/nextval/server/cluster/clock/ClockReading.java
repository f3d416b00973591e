package io.nextval.server.cluster.clock;

/**
 * A node's wall clock, relative to this node's monotonic clock. A reading therefore stays valid as
 * time passes, whatever happens to this node's wall clock.
 *
 * @param originMillis the wall-clock time minus the monotonic time
 * @param errorMillis how far the origin may be off, through message delays and drift
 * @param current false if the node has stopped answering
 */
record ClockReading(String node, long originMillis, long errorMillis, boolean current) {
    /** Clocks that differ by more than this disagree. NTP keeps them within milliseconds. */
    static final long TOLERANCE_MILLIS = 5_000;

    boolean agreesWith(ClockReading other) {
        return Math.abs(aheadOf(other)) <= TOLERANCE_MILLIS + errorMillis + other.errorMillis;
    }

    /** Returns the difference in milliseconds, which is negative if this clock is behind. */
    long aheadOf(ClockReading other) {
        return originMillis - other.originMillis;
    }
}

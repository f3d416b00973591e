package io.nextval.server.instruments;

/**
 * The {@link System#nanoTime} at which a log entry reached each stage, shared by all calls in the
 * entry. The thread that applies the entry sets the later times before any of its calls is
 * answered.
 */
public final class EntryTimes {
    private final long handedOver;
    private long onDisk;
    private long committed;
    private long applied;

    /** Records when the entry is submitted to the log. */
    public EntryTimes(long handedOver) {
        this.handedOver = handedOver;
    }

    /** Records that the entry is applied now, and when it was fsynced and committed. */
    public void applied(long wasOnDisk, long wasCommitted, long now) {
        applied = now;
        committed = within(handedOver, wasCommitted, now);
        onDisk = within(handedOver, wasOnDisk, committed);
    }

    /**
     * Records that this node lost leadership and will not learn the entry's outcome. The time until
     * now counts as waiting for the followers.
     */
    public void left(long wasOnDisk, long now) {
        applied(wasOnDisk, now, now);
    }

    private static long within(long earliest, long time, long latest) {
        return time - earliest < 0 ? earliest : latest - time < 0 ? latest : time;
    }

    /** Returns when the entry was submitted to the log. */
    public long handedOver() {
        return handedOver;
    }

    /** Returns the time from submission until the entry was on this node's disk. */
    public long logNanos() {
        return onDisk - handedOver;
    }

    /** Returns the time from the local fsync until a quorum had fsynced the entry. */
    public long followersNanos() {
        return committed - onDisk;
    }

    /** Returns the time from the commit until the entry was applied. */
    public long applyNanos() {
        return applied - committed;
    }

    /** Returns when the entry was applied. */
    public long applied() {
        return applied;
    }
}

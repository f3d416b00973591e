package io.nextval.server.instruments;

/**
 * When one entry of a log passed its stations, by {@link System#nanoTime}: what all calls in it
 * have in common. The thread that applies the entry sets the later times, before any of its calls
 * is answered.
 */
public final class EntryTimes {
    private final long handedOver;
    private long onDisk;
    private long committed;
    private long applied;

    /** The entry is handed to the log now. */
    public EntryTimes(long handedOver) {
        this.handedOver = handedOver;
    }

    /** The entry is in the state now, and passed the stations before at these times. */
    public void applied(long wasOnDisk, long wasCommitted, long now) {
        applied = now;
        committed = within(handedOver, wasCommitted, now);
        onDisk = within(handedOver, wasOnDisk, committed);
    }

    /**
     * This node does not lead any more, and will not learn what becomes of the entry: it waited for
     * the followers until now.
     */
    public void left(long wasOnDisk, long now) {
        applied(wasOnDisk, now, now);
    }

    private static long within(long earliest, long time, long latest) {
        return time - earliest < 0 ? earliest : latest - time < 0 ? latest : time;
    }

    /** When the entry was handed to the log. */
    public long handedOver() {
        return handedOver;
    }

    /** How long it took until the entry was on this node's disk. */
    public long logNanos() {
        return onDisk - handedOver;
    }

    /** How long it took from there until a majority of the group had it on their disks. */
    public long followersNanos() {
        return committed - onDisk;
    }

    /** How long it took from there until it was in the state. */
    public long applyNanos() {
        return applied - committed;
    }

    /** When the entry was in the state. */
    public long applied() {
        return applied;
    }
}

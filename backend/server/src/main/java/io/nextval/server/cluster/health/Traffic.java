package io.nextval.server.cluster.health;

/**
 * The draws and settles of a group in the last seconds.
 *
 * @param bySlot calls per second
 * @param callsPerEntry how many shared a log entry
 */
public record Traffic(SlotWeights bySlot, double callsPerEntry) {
    /** That of a group with too few calls to matter. */
    public static final Traffic NONE = new Traffic(SlotWeights.NONE, 0);
}

package io.nextval.server.cluster.health;

import io.nextval.server.config.TimingProfile;

/** The durations of the control plane, in nanoseconds. */
public final class Timing {
    private static final long MILLIS = 1_000_000;
    private static final long SECONDS = 1_000 * MILLIS;

    /** How often a node plans. */
    public static final long TICK = 250 * MILLIS;

    /** How often a node asks each peer for its heartbeat. */
    public static final long HEARTBEAT = 500 * MILLIS;

    /** The most that one tick counts for: a node that was paused has observed nothing. */
    public static final long STEP_MAX = SECONDS;

    /**
     * How long a peer may be silent, or a fault last, before it counts. It outlasts the time in
     * which all nodes learn of a change from each other's heartbeats.
     */
    public static final long PATIENCE = 2 * SECONDS;

    /** How long after a late heartbeat a node takes silence for overload, and waits longer. */
    public static final long STRAIN = 10 * SECONDS;

    /** How long a node waits for the answer of a group or a peer. */
    public static final long ANSWER = 3 * SECONDS;

    /** How long a new leader keeps its group, unless a transfer is urgent. */
    public static final long TENURE = TimingProfile.shortened(3 * SECONDS);

    /** How long a node gets no group back after its first fault as a leader. */
    public static final long HOLD_OFF = TimingProfile.shortened(20 * SECONDS);

    /** The first pause after a failed transfer, which stops its group for seconds. */
    public static final long TRANSFER_RETRY = TimingProfile.shortened(10 * SECONDS);

    /** The first pause after an aborted slot move. */
    public static final long MOVE_RETRY = SECONDS;

    /** How long a transfer must have been worthwhile by load. */
    public static final long LOAD_PATIENCE = 15 * SECONDS;

    /** How long a group stays away from its preferred leader after the load has last held it. */
    public static final long LOAD_HOLD = 300 * SECONDS;

    private Timing() {}

    /** A pause that doubles with each failure after the first, at most {@code doublings} times. */
    public static long backOff(long firstNanos, int failures, int doublings) {
        return firstNanos << Math.min(Math.max(0, failures - 1), doublings);
    }
}

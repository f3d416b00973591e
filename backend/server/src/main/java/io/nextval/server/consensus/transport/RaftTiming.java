package io.nextval.server.consensus.transport;

/**
 * Scales the timeouts of elections and heartbeats. The system property {@code nextval.raft.speedup}
 * divides them all by one factor, so that a test can run many elections in a few seconds. It is not
 * meant for production, where short timeouts cause spurious elections.
 */
public final class RaftTiming {
    private static final int SPEEDUP = Math.max(1, Integer.getInteger("nextval.raft.speedup", 1));

    private RaftTiming() {}

    /** The duration to use in place of this regular one. */
    public static long millis(long regularMillis) {
        return Math.max(1, regularMillis / SPEEDUP);
    }
}

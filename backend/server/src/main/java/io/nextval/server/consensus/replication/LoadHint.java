package io.nextval.server.consensus.replication;

/** Implemented by a state machine that tells its leader's appenders how busy the group is. */
public interface LoadHint {
    /** Whether many callers have just shared a log entry, so that more entries will follow soon. */
    boolean isBusy();
}

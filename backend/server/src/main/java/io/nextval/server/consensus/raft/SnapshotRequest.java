package io.nextval.server.consensus.raft;

/** What {@link RaftNode#snapshot} asks of a group. */
public enum SnapshotRequest {
    /** Writes a snapshot, whatever it costs. */
    ALWAYS,
    /** Writes a snapshot if {@code SnapshotPolicy} says so. */
    IF_DUE,
    /** Only lets Ratis purge the log up to the newest snapshot. The other requests do that too. */
    PURGE
}

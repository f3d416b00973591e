package io.nextval.wire.program;

/** How a client runs a plan. Encoded by position: new kinds are added at the end. */
public enum PlanKind {
    /** With {@code Next} frames, one run of values for each sequence. */
    SEQUENCE,
    /** As text with a request id, at the leader of the group that owns the plan's slot. */
    COMMAND,
    /** As text without a request id, at any node. */
    QUERY
}

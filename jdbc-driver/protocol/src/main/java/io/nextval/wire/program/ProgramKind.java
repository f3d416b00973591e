package io.nextval.wire.program;

/** How a client runs a program. Encoded by position: new kinds are added at the end. */
public enum ProgramKind {
    /** By itself, row by row; sequences answer {@code Next} and {@code SetValue}. */
    ROWS,
    /** As text with a request id, at the leader of the group that owns the program's slot. */
    COMMAND,
    /** As text without a request id, at any node. */
    QUERY,
    /** By itself: the actions change its session. */
    SESSION
}

package io.nextval.server.state.snapshot;

/** A snapshot is malformed or has an unknown version. The message says what is wrong, and where. */
public final class SnapshotFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SnapshotFormatException(String message) {
        super(message);
    }
}

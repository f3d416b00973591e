package io.nextval.server.endpoint.postgres;

import io.nextval.sql.error.SqlState;

/** Thrown if a client violates the protocol or exceeds a limit; its connection is closed. */
final class MalformedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Invalid text. In a parameter value, this fails only the statement. */
    static final String BAD_TEXT = SqlState.INVALID_CHARACTER;

    private final String sqlState;

    MalformedException(String message) {
        this(SqlState.PROTOCOL_VIOLATION, message);
    }

    MalformedException(String sqlState, String message) {
        super(message, null, false, false);
        this.sqlState = sqlState;
    }

    String sqlState() {
        return sqlState;
    }
}

package io.nextval.server.endpoint.postgres;

import io.nextval.sql.SqlState;

/** A client does not speak the protocol, or takes more than it may: its connection ends. */
final class MalformedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Bytes that are no text: as a parameter's value an error of one statement only. */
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

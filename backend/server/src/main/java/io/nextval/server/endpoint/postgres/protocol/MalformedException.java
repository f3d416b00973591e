package io.nextval.server.endpoint.postgres.protocol;

import io.nextval.sql.error.SqlState;

/** Thrown if a client violates the protocol or exceeds a limit; its connection is closed. */
public final class MalformedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Invalid text. In a parameter value, this fails only the statement. */
    public static final String BAD_TEXT = SqlState.INVALID_CHARACTER;

    private final String sqlState;

    public MalformedException(String message) {
        this(SqlState.PROTOCOL_VIOLATION, message);
    }

    public MalformedException(String sqlState, String message) {
        super(message, null, false, false);
        this.sqlState = sqlState;
    }

    public String sqlState() {
        return sqlState;
    }
}

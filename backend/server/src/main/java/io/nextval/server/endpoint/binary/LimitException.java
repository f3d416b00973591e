package io.nextval.server.endpoint.binary;

/** Thrown if a client exceeds a limit; its connection closes with this SQLSTATE and message. */
final class LimitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String sqlState;

    LimitException(String sqlState, String message) {
        super(message, null, false, false);
        this.sqlState = sqlState;
    }

    String sqlState() {
        return sqlState;
    }
}

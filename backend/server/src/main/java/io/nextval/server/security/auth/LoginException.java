package io.nextval.server.security.auth;

import io.nextval.sql.SqlState;

/**
 * Why a login ended: the SQLSTATE and the words for the client, and the reason for the operator.
 */
public final class LoginException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String sqlState;
    private final String reason;

    private LoginException(String sqlState, String message, String reason) {
        super(message, null, false, false);
        this.sqlState = sqlState;
        this.reason = reason;
    }

    /**
     * The one answer to a wrong password, a user that does not exist, or one without a password.
     */
    static LoginException wrong(String user, String reason) {
        return new LoginException(
                SqlState.INVALID_PASSWORD,
                "password authentication failed for user \"" + user + "\"",
                reason);
    }

    /** What the client sent is no login. */
    static LoginException malformed(String message) {
        return new LoginException(SqlState.PROTOCOL_VIOLATION, message, message);
    }

    /** This client cannot log in here, whatever its password. */
    static LoginException refused(String message) {
        return refused(message, message);
    }

    /** The same, with a different wording for the audit log, whose lines are stable. */
    static LoginException refused(String message, String reason) {
        return new LoginException(SqlState.INVALID_AUTHORIZATION, message, reason);
    }

    /** Nobody can log in yet. */
    static LoginException starting(String message) {
        return new LoginException(SqlState.CANNOT_CONNECT_NOW, message, message);
    }

    /** The SQLSTATE for the client. */
    public String sqlState() {
        return sqlState;
    }

    /** True if the password was wrong, or there is no such user, or none with a password. */
    public boolean wrongPassword() {
        return sqlState.equals(SqlState.INVALID_PASSWORD);
    }

    /** True if nobody looked at who it is, and the client may come again soon. */
    public boolean undecided() {
        return sqlState.equals(SqlState.CANNOT_CONNECT_NOW);
    }

    /** The words for the client. */
    public String text() {
        return String.valueOf(getMessage());
    }

    /** What happened, for the audit log; it may say more than {@link #text}. */
    public String reason() {
        return reason;
    }
}

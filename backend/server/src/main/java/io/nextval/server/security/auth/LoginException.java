package io.nextval.server.security.auth;

import io.nextval.sql.error.SqlState;

/** A failed login: the SQLSTATE and message for the client, and the reason for the operator. */
public final class LoginException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String sqlState;
    private final String reason;
    private final boolean passwordMismatch;

    private LoginException(String sqlState, String message, String reason) {
        this(sqlState, message, reason, false);
    }

    private LoginException(
            String sqlState, String message, String reason, boolean passwordMismatch) {
        super(message, null, false, false);
        this.passwordMismatch = passwordMismatch;
        this.sqlState = sqlState;
        this.reason = reason;
    }

    /** The same error for a wrong password, an unknown user, and a user without a password. */
    static LoginException wrong(String user, String reason) {
        return new LoginException(
                SqlState.INVALID_PASSWORD,
                "password authentication failed for user \"" + user + "\"",
                reason,
                true);
    }

    /** The password does not match this node's local copy of the users, which may be stale. */
    static LoginException unconfirmed(String user) {
        return new LoginException(
                SqlState.CANNOT_CONNECT_NOW,
                cannotLookUp(user),
                "the password does not match the local copy of the users",
                true);
    }

    /** The user is not in this node's local copy of the users, which may be stale. */
    static LoginException unsure(String user) {
        return starting(cannotLookUp(user));
    }

    private static String cannotLookUp(String user) {
        return "the cluster cannot currently look up user \""
                + user
                + "\": this node reaches no quorum of the catalog; connect to another node, or try again soon";
    }

    static LoginException noUsers() {
        return starting("the cluster has no users yet: it has not finished bootstrapping");
    }

    static LoginException catchingUp() {
        return starting(
                "the node is starting or catching up, and has not loaded the current users yet;"
                        + " connect to another node, or try again soon");
    }

    /** The client sent a malformed login message. */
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

    /** The node cannot authenticate clients yet. */
    static LoginException starting(String message) {
        return new LoginException(SqlState.CANNOT_CONNECT_NOW, message, message);
    }

    /** The SQLSTATE for the client. */
    public String sqlState() {
        return sqlState;
    }

    /** True if a password was tested and did not match. The answer must then be delayed. */
    public boolean passwordMismatch() {
        return passwordMismatch;
    }

    /** True if this node cannot decide the login, so the client may retry here or elsewhere. */
    public boolean undecided() {
        return sqlState.equals(SqlState.CANNOT_CONNECT_NOW);
    }

    /** The message for the client. */
    public String text() {
        return String.valueOf(getMessage());
    }

    /** The reason for the audit log; it may reveal more than {@link #text}. */
    public String reason() {
        return reason;
    }
}

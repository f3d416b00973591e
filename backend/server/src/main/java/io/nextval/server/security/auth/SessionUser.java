package io.nextval.server.security.auth;

/**
 * The result of a login on any port: the identity that a connection keeps for its lifetime. It
 * holds no credentials and no privileges. A {@link LoginUser} is the input of a login, and {@code
 * Actor} adds the user's current privileges for one request.
 *
 * @param userId the user's id in the catalog, or {@link #NOBODY} without a login, in which case
 *     everything is allowed
 * @param userName the user's name, or the unverified name given by a client that did not log in;
 *     may be empty
 */
public record SessionUser(long userId, String userName) {
    /** The user id of a connection that acts as no user of the catalog. */
    public static final long NOBODY = 0;

    /** Returns the identity of a connection without a login. */
    public static SessionUser nobody(String claimedName) {
        return new SessionUser(NOBODY, claimedName);
    }

    /** Returns false if the client did not log in, in which case everything is allowed. */
    public boolean loggedIn() {
        return userId != NOBODY;
    }
}

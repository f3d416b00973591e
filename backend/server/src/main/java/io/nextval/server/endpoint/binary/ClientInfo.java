package io.nextval.server.endpoint.binary;

import io.nextval.server.security.auth.SessionUser;

/**
 * The result of a connection's handshake.
 *
 * @param version the protocol version that both sides speak on it
 * @param sessionUser the connection's user
 * @param applicationName what the client calls its program, empty if it does not; unchecked
 * @param address the client's address, {@code HOST:PORT}
 */
public record ClientInfo(
        int version, SessionUser sessionUser, String applicationName, String address) {

    /** The user's name, or what a client that did not log in calls itself; may be empty. */
    public String user() {
        return sessionUser.userName();
    }
}

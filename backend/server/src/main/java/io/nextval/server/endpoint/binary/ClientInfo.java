package io.nextval.server.endpoint.binary;

import io.nextval.server.security.auth.SessionUser;

/**
 * The result of a connection's handshake.
 *
 * @param version the protocol version that both sides speak on it
 * @param sessionUser the connection's user
 * @param applicationName the unverified application name from the client; may be empty
 * @param address the client's address, {@code HOST:PORT}
 */
public record ClientInfo(
        int version, SessionUser sessionUser, String applicationName, String address) {

    /** The user's name, or the unverified name of an anonymous client; may be empty. */
    public String user() {
        return sessionUser.userName();
    }
}

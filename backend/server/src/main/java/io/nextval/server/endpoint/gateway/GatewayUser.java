package io.nextval.server.endpoint.gateway;

import io.nextval.client.settings.Password;
import io.nextval.server.security.auth.SessionUser;

/**
 * A {@link SessionUser} authenticated on the HTTP or PostgreSQL port, with the credentials that the
 * {@link Gateway} forwards to the cluster. The client port needs no such type, because it never
 * logs in on a user's behalf.
 *
 * @param user the result of the login
 * @param password under {@code auth=scram}, the password that the client sent or the keys that its
 *     SCRAM proof revealed; otherwise {@link Password#NONE}
 */
public record GatewayUser(SessionUser user, Password password) {}

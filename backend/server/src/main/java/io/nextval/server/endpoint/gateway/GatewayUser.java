package io.nextval.server.endpoint.gateway;

import io.nextval.client.settings.Password;
import io.nextval.server.security.auth.SessionUser;

/**
 * Who came by a door, and by what the nodes believe that it is he.
 *
 * @param user as the login found out
 * @param password for {@code auth=scram}: what he sent, or what {@link
 *     io.nextval.server.security.auth.Login.Success} has of it; else {@link Password#NONE}
 */
public record GatewayUser(SessionUser user, Password password) {}

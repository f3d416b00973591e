/**
 * This node as a client of its own cluster, for those who come by another door than the client
 * port, such as PostgreSQL's protocol or HTTP.
 *
 * <p>A door finds out who somebody is, by {@link io.nextval.server.security.auth.Authenticator},
 * and makes a {@link io.nextval.server.endpoint.gateway.GatewayUser} of it. {@link
 * io.nextval.server.endpoint.gateway.Gateway} opens connections for him: those of the driver, with
 * its tickets, its retry on other nodes and its session. All of a visitor's connections share one
 * client, so that their calls are combined.
 *
 * <p>These connections block, so they are used inside {@link
 * io.nextval.server.endpoint.gateway.Gateway#run} and never on an event loop. What a visitor may do
 * is decided where the calls arrive: a door that makes a visitor of somebody who has not logged in
 * opens everything to him.
 */
@NullMarked
package io.nextval.server.endpoint.gateway;

import org.jspecify.annotations.NullMarked;

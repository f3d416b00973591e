/**
 * Makes this node a client of its own cluster, on behalf of the users of the PostgreSQL and HTTP
 * ports.
 *
 * <p>A port authenticates its client with the {@code Authenticator} and creates a {@link
 * GatewayUser}. {@link Gateway} opens the JDBC driver's connections for that user, with the
 * driver's request ids, failover and session state. All connections of a user share one client, so
 * that their calls are batched.
 *
 * <p>These connections block: use them inside {@link Gateway#run}, never on an event loop.
 * Privileges are checked by the node that receives a call, using the forwarded identity. A port
 * must therefore never create a {@code GatewayUser} for a client that has not passed the required
 * login, which could give that client every privilege.
 */
@NullMarked
package io.nextval.server.endpoint.gateway;

import org.jspecify.annotations.NullMarked;

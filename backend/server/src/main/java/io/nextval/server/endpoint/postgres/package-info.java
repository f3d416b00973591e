/**
 * PostgreSQL's protocol, version 3, for clients that have no driver of ours. {@code PostgresPort}
 * listens; {@code StartupHandshake} takes a connection from its first bytes to the end of the
 * login, by the same rules as the client port; then a {@code Conversation} answers one message
 * after the other.
 *
 * <p>Behind it stands the driver's own session, got from {@link
 * io.nextval.server.endpoint.gateway.Gateway}: SQL means the same here as there. A single number is
 * asked for from the event loop, as most statements want one; whatever else may wait runs on a
 * thread of the gateway, and meanwhile nothing more of that client is looked at.
 *
 * <p>Whoever reaches the port can send anything, so a length is checked before anything is kept,
 * and what a client may keep here or leave unread is limited. Names follow PostgreSQL's
 * documentation of its messages.
 */
@NullMarked
package io.nextval.server.endpoint.postgres;

import org.jspecify.annotations.NullMarked;

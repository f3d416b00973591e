/**
 * The PostgreSQL port, which serves version 3 of PostgreSQL's wire protocol to clients that do not
 * use Nextval's driver. {@code PostgresPort} listens, {@code StartupHandshake} logs a client in by
 * the same rules as the client port, and a {@code Conversation} then handles its messages in order.
 *
 * <p>Each connection is backed by a session of the JDBC driver, opened through the {@code Gateway},
 * so SQL behaves the same on both ports. A request for a single number, the most common statement,
 * is submitted from the event loop. Anything else that may block runs on a gateway thread, and the
 * client's next message waits until it completes.
 *
 * <p>All input is untrusted. A length is checked before memory is allocated, and what a client may
 * retain or leave unread is limited. Names follow PostgreSQL's protocol documentation.
 */
@NullMarked
package io.nextval.server.endpoint.postgres;

import org.jspecify.annotations.NullMarked;

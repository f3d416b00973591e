/**
 * The client port. {@code ClientListener} opens it and gives each connection its handlers: bytes
 * become frames, a {@code Handshake} lets the client in, then {@code ClientConnection} hands each
 * request to the {@code RequestHandler} with the {@code Replies} to answer by. It never parses SQL.
 *
 * <p>All of it runs on a few event loops that serve every client, so nothing here may block, not
 * even for a moment. An answer may come from any thread and in any order: the {@code Outbox} takes
 * it to the event loop.
 *
 * <p>Whoever reaches the port can send anything. So a length is checked before there is memory for
 * it, a handshake has a deadline, and connections, large requests, and replies that nobody reads
 * are counted: {@code ServerLimits} says how many there may be. A new frame that makes the server
 * keep something needs a limit there too.
 */
@NullMarked
package io.nextval.server.endpoint.binary;

import org.jspecify.annotations.NullMarked;

/**
 * The client port, which serves Nextval's binary protocol. {@code ClientListener} binds it and
 * builds each connection's pipeline: {@code FrameDecoder} turns bytes into frames, {@code
 * Handshake} logs the client in, and {@code ClientConnection} passes each request to the {@code
 * RequestHandler}, with the {@code Replies} to answer through. For a client that asks for another
 * node, {@code Forwarder} connects to it and {@code Relay} copies the bytes. This package never
 * parses SQL.
 *
 * <p>A few event loops serve all clients, so nothing here may block, even briefly. Replies may come
 * from any thread and in any order; the {@code Outbox} moves them to the event loop.
 *
 * <p>All input is untrusted. A length is checked before memory is allocated, and the handshake has
 * a deadline. {@code endpoint.listener} limits connections, large requests and unread replies. A
 * new frame that makes the server retain something needs a limit in {@code ServerLimits}.
 */
@NullMarked
package io.nextval.server.endpoint.binary;

import org.jspecify.annotations.NullMarked;

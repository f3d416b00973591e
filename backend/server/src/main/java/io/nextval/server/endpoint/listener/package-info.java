/**
 * What the client port and the PostgreSQL port share. {@code ListeningPort} binds an address and
 * gives the port its own event loops, so that one port cannot slow another. {@code LoginFlow} runs
 * a login.
 *
 * <p>Anyone who reaches a port can send anything, so everything that a client can make the node
 * retain is counted: {@code Admission} limits connections and pending logins, {@code LargeFrames}
 * and {@code MemoryPool} limit requests in progress, and {@code UnreadReplies} disconnects clients
 * that do not read. The limits are in {@code ServerLimits} and {@code HeapPlan}.
 */
@NullMarked
package io.nextval.server.endpoint.listener;

import org.jspecify.annotations.NullMarked;

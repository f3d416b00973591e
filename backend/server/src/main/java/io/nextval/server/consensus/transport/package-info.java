/**
 * The connections between nodes: Ratis' messages in length-prefixed frames, over one TCP connection
 * per pair of nodes and direction. All connections share one event loop, so blocking it stops every
 * group of the node, including elections.
 *
 * <p><b>Why Ratis' transports are not used.</b> With gRPC, each message passes through several
 * threads and each entry costs a second request. That gives three quarters of this transport's
 * throughput, and accounts for most JIT compilation in the first 30 seconds. Ratis' Netty transport
 * has no TLS, listens on all interfaces whatever address it is given, blocks its event loop while
 * an entry is written, and deserializes Java objects from peers. Both expose Ratis' administrative
 * calls, such as removing a group, to anyone who reaches the port; this transport does not.
 */
@NullMarked
package io.nextval.server.consensus.transport;

import org.jspecify.annotations.NullMarked;

/**
 * The other nodes as Ratis sees them: their ids, addresses, roles and versions, and the client
 * requests that nodes send each other. Elsewhere a node has its node id, which {@code PeerIds} maps
 * to a peer id.
 */
@NullMarked
package io.nextval.server.consensus.peers;

import org.jspecify.annotations.NullMarked;

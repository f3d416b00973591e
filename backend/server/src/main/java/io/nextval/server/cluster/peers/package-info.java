/**
 * Requests between nodes outside the Raft log. {@code PeerStatusExchange} asks the other nodes for
 * their status. A peer may be down or run an older version, so callers must accept missing and
 * empty answers.
 */
@NullMarked
package io.nextval.server.cluster.peers;

import org.jspecify.annotations.NullMarked;

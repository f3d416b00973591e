/**
 * Requests between nodes outside the Raft log. {@code PeerStatusExchange} polls the status of the
 * other nodes, and {@code FeatureDiscovery} learns which log features they support. A peer may be
 * down or run an older version, so callers must accept missing and empty answers.
 */
@NullMarked
package io.nextval.server.cluster.peers;

import org.jspecify.annotations.NullMarked;

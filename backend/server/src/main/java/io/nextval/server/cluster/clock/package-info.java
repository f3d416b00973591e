/**
 * The wall-clock time on which the nodes agree.
 *
 * <p>{@code ClusterClock} collects the times that the peers send with their heartbeats, and {@code
 * ClockVote} compares them with this node's. The result dates documents and accounts. It is no part
 * of the argument for uniqueness and order, and it expires nothing.
 */
@NullMarked
package io.nextval.server.cluster.clock;

import org.jspecify.annotations.NullMarked;

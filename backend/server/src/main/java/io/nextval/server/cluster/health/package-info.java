/**
 * What one node knows about the health of all nodes and groups.
 *
 * <p>Nodes poll each other for a {@code Heartbeat}. {@code HealthTracker} combines the heartbeats
 * with what this node's replicas show, and returns an immutable {@code ClusterHealth}. It is the
 * only place that decides when a node is silent, slow, partitioned or recovered. Nothing here reads
 * a clock, starts a thread or does I/O.
 */
@NullMarked
package io.nextval.server.cluster.health;

import org.jspecify.annotations.NullMarked;

/**
 * The client's view of the cluster, and the delivery of a frame to a group's leader.
 *
 * <p>{@link Cluster} tracks the nodes, the groups and their leaders, and {@link Discovery} fetches
 * that topology. Each group has a {@link GroupRoute} with its session and the queues of its calls.
 * {@link RetryingCall} sends a frame until a node gives a definite response. {@link SharedBlocks},
 * {@code ClusterComparison} and {@link ClusterIdentity} decide which clients may share reserved
 * values.
 */
@NullMarked
package io.nextval.client.cluster;

import org.jspecify.annotations.NullMarked;

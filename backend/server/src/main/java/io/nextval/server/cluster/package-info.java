/**
 * The cluster as one node sees it. {@code NodeGroups} locks the data directory, bootstraps or joins
 * a cluster, opens the groups and starts the background work: {@code ControlPlane}, which moves
 * leaders, voters and slots, {@code TwoPhaseCommitCoordinator}, {@code MaintenanceLoop} and {@code
 * ConsistencyCheck}. The rest of the server reads the topology and the health of the groups from
 * {@code ClusterView}.
 *
 * <p>{@code ClusterView} may be stale. That is harmless, because a group rejects requests for slots
 * that it does not own.
 *
 * <p>The sub-packages have no cyclic dependencies. Start with {@code bootstrap}, which explains how
 * a node proves that its data is safe to use. The control plane consists of {@code health}, {@code
 * planner} and {@code control}.
 */
@NullMarked
package io.nextval.server.cluster;

import org.jspecify.annotations.NullMarked;

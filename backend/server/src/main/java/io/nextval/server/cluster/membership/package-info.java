/**
 * Which nodes vote in which group. The catalog lists the nodes of the cluster, and every node has a
 * replica of every group, as voter or learner.
 *
 * <p>{@code GroupLayout} and {@code VoterReplacement} are pure functions that return the next Raft
 * configuration. The planner calls them on the group's leader, and {@code NodeRemovalPlan} runs
 * their steps to check a removal in advance. {@code NodeTracker} keeps the addresses of the nodes,
 * and stops this node once it has been removed.
 */
@NullMarked
package io.nextval.server.cluster.membership;

import org.jspecify.annotations.NullMarked;
